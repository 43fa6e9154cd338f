// What comparisons of returned pointers decide stays open. The function may have been given that
// pointer, or have it from elsewhere.
// options: --budget 10s --criterion branch
// tier: all

struct face { int id; struct face *next; };
struct packet { struct face *face; int length; };
struct face *first, loopback;
int receive(struct packet *to);
struct face *find(int id);
// infeasible in route: in.length == 3 && in.length == 4 true
// open in route: in.face == &loopback true
int route(void)
{
    struct packet in;
    if (receive(&in)) return -1;
    if (in.length == 3 && in.length == 4) return 0;
    if (in.face == &loopback) return 1;
    return 2;
}
// open in same: one == given true
// open in same: one == two true
int same(struct face *given)
{
    struct face *one = find(1), *two = find(2);
    if (!one || !two) return -1;
    if (one == given) return 1;
    if (one == two) return 2;
    return one->next == one;
}
