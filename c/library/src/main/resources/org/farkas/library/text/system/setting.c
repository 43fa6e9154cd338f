extern long farkas_real_setting(int name) __asm__("sysconf");

/* The machine has one processor and 4 GiB of memory. The numbers are those of glibc. */
long farkas_system_setting(int name)
{
    enum { FARKAS_PROCESSORS = 83, FARKAS_ONLINE_PROCESSORS, FARKAS_PAGES, FARKAS_FREE };

    if (name == FARKAS_PROCESSORS || name == FARKAS_ONLINE_PROCESSORS) {
        return 1;
    }
    return name == FARKAS_PAGES || name == FARKAS_FREE ? 1L << 20 : farkas_real_setting(name);
}
