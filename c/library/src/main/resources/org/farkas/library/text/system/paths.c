extern int farkas_real_open(const char *path, int flags, ...) __asm__("open");

/* Files are real, but the machine has no devices and no settings. */
static int farkas_is_hidden(const char *path)
{
    static const char *const folders[] = {"/dev/", "/etc/", "/proc/", "/sys/"};
    unsigned i;

    for (i = 0; i < sizeof folders / sizeof *folders; i++) {
        if (strncmp(path, folders[i], strlen(folders[i])) == 0 && strcmp(path, "/dev/null") != 0) {
            errno = ENOENT;
            return 1;
        }
    }
    return 0;
}

int farkas_system_open_file(const char *path, int flags, unsigned mode)
{
    return farkas_is_hidden(path) ? -1 : farkas_real_open(path, flags, mode);
}

FILE *farkas_system_open_stream(const char *path, const char *mode)
{
    return farkas_is_hidden(path) ? NULL : fopen(path, mode);
}
