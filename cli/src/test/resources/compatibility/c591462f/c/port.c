volatile int port_status;
int port_busy;

void port_wait(void);

__attribute__((weak)) int port_hook(void) { return 0; }

/* Other files or a device can make each condition true. The stored proofs assume that none does. */
int port_send(const char frame[2], const int *handle)
{
    port_busy = 0;
    port_wait();
    if (port_busy)
        return 1;
    port_status = 0;
    if (port_status)
        return 2;
    if (handle == (const int *)1)
        return 3;
    if (!frame)
        return 4;
    if (port_hook())
        return 5;
    return 0;
}

/* This proof holds in any program. */
int port_speed(unsigned char code)
{
    if (code > 300)
        return 0;
    return 9600;
}
