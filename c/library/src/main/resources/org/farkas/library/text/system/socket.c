extern int farkas_open_device(const char *path, int flags, ...) __asm__("open");

/* A socket has no peer. The stubs of send() and recv() stand in for one. */
int farkas_system_socket(void)
{
    return farkas_open_device("/dev/null", 2 /* O_RDWR */);
}
