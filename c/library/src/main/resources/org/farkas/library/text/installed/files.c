#include <dirent.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

static char row_folder[40];

static inline void row_enter_folder(void)
{
    snprintf(row_folder, sizeof row_folder, "rows-%ld.tmp", (long)getpid());
    if (mkdir(row_folder, 0700) != 0 || chdir(row_folder) != 0) perror(row_folder), abort();
}

static inline void row_remove(const char *path)
{
    DIR *folder = remove(path) == 0 ? NULL : opendir(path);
    struct dirent *each;
    char inner[600];
    while (folder && (each = readdir(folder)) != NULL) {
        int fits = snprintf(inner, sizeof inner, "%s/%s", path, each->d_name) < (int)sizeof inner;
        if (fits && strcmp(each->d_name, ".") != 0 && strcmp(each->d_name, "..") != 0) row_remove(inner);
    }
    if (folder) closedir(folder), remove(path);
}

/* Makes some calls in a new, empty folder. */
#define IN_FOLDER(...) do { row_enter_folder(); TRY(__VA_ARGS__); if (chdir("..") == 0) row_remove(row_folder); } while (0)

static inline char *farkas_write_file(const char *name, const void *bytes, size_t size)
{
    FILE *stream = fopen(name, "wb");
    if (!stream || fwrite(bytes, 1, size, stream) != size || fclose(stream) != 0) perror(name), abort();
    return (char *)(uintptr_t)name;
}

#define farkas_new_file(name, text) farkas_write_file(name, text, sizeof(text) - 1)
#define farkas_open_descriptor(name) open(name, O_RDWR)

static inline void show_file(const char *name)
{
    static char bytes[1 << 16];
    FILE *stream = fopen(name, "rb");
    size_t size = stream ? fread(bytes, 1, sizeof bytes, stream) : 0;
    if (stream) fclose(stream);
    if (size > 0) show_word(name), row_put('='), show_bytes(bytes, size);
}
