/* Each branch needs one key of farkas.yaml: calls, wrap, volatile-reads. */
volatile int port;

int stateful(int x)
{
    static int calls;
    if (++calls == 2) return 1;
    if (x + 1 < x) return 2;
    if (port != port) return 3;
    return 0;
}
