extern FILE *fmemopen(void *data, size_t size, const char *mode);

/* The only files that exist. They lie in memory, and can only be read. */
static struct { char path[8]; const char *text; size_t size; } farkas_given_files[8];
static unsigned farkas_given_count;

/* Returns the path of a file that holds a string literal. */
#define farkas_file_with(text) farkas_give_file(text, sizeof(text) - 1)

static __attribute__((unused)) const char *farkas_give_file(const char *text, size_t size)
{
    unsigned i = farkas_given_count++ % 8;

    sprintf(farkas_given_files[i].path, "file%u", i + 1);
    farkas_given_files[i].text = text;
    farkas_given_files[i].size = size;
    return farkas_given_files[i].path;
}

FILE *farkas_system_open(const char *path, const char *mode)
{
    unsigned i;

    for (i = 0; i < farkas_given_count && i < 8; i++) {
        if (mode[0] == 'r' && strchr(mode, '+') == NULL && strcmp(path, farkas_given_files[i].path) == 0) {
            return fmemopen((char *)(uintptr_t)farkas_given_files[i].text, farkas_given_files[i].size, "r");
        }
    }
    errno = ENOENT;
    return NULL;
}

int farkas_system_close(FILE *stream)
{
    return fclose(stream);
}
