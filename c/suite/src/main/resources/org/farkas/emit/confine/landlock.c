/* Landlock. The numbers are those of linux/landlock.h, which older systems lack. */

enum {
    CREATE_RULESET = 444,
    ADD_RULE = 445,
    RESTRICT_SELF = 446,
    ASK_VERSION = 1,
    RULE_FOR_PATH = 1,
    NO_NEW_PRIVILEGES = 38, /* PR_SET_NO_NEW_PRIVS */
    ONLY_PATH = 010000000,  /* O_PATH */

    WRITE_FILE = 1 << 1,
    REMOVE_AND_MAKE = 0x1ff << 4,
    MOVE = 1 << 13,    /* from version 2 */
    TRUNCATE = 1 << 14 /* from version 3 */
};

static long ruleset = -1;
static unsigned long handled_rights;

static void prepare_landlock(void)
{
    long version = CALL3(CREATE_RULESET, 0, 0, ASK_VERSION);

    /* A kernel with backports may reject the rights of the version that it claims. */
    for (version = version > 3 ? 3 : version; version >= 1 && ruleset < 0; version--) {
        __UINT64_TYPE__ rights =
            WRITE_FILE | REMOVE_AND_MAKE | (version >= 2 ? MOVE : 0) | (version >= 3 ? TRUNCATE : 0);

        ruleset = CALL3(CREATE_RULESET, &rights, sizeof rights, 0);
        handled_rights = ruleset < 0 ? 0 : (unsigned long)rights;
    }
}

static void allow(const char *path, unsigned long rights)
{
    struct __attribute__((packed)) {
        __UINT64_TYPE__ rights;
        int file;
    } rule;

    rule.rights = rights & handled_rights;
    rule.file = (int)open_in(CURRENT_FOLDER, path, ONLY_PATH);
    CALL3(ADD_RULE, ruleset, RULE_FOR_PATH, &rule);
    close_file(rule.file);
}

static void allow_folders_of_user(void)
{
    static struct path folder;
    const char *next = variable("FARKAS_WRITABLE=");

    for (; *next != 0; next++) {
        if (*next != ':') {
            append_part(&folder, next, 1);
        }
        if (*next == ':' || next[1] == 0) {
            allow(folder.text, handled_rights);
            folder.length = 0;
        }
    }
}

/* One of these is linked if the program was built with --coverage. */
extern void gcov_of_gcc(void) __asm__("__gcov_init") __attribute__((weak));
extern void gcov_of_llvm(void) __asm__("llvm_gcov_init") __attribute__((weak));

/* gcov adds each run to its files. Their absolute paths are strings in the program. */
static void for_each_coverage_file(void (*action)(const char *path))
{
    static struct path found;
    long program = gcov_of_gcc || gcov_of_llvm ? open_in(CURRENT_FOLDER, "/proc/self/exe", 0) : -1;
    long size;
    long i;

    while ((size = CALL3(__NR_read, program, block, sizeof block)) > 0) {
        for (i = 0; i < size; i++) {
            if (block[i] == 0 && found.length > 0 && ends_with(found.text, ".gcda")) {
                action(found.text);
            }
            if ((unsigned char)block[i] < ' ' || found.length + 1 == PATH_BYTES) {
                found.length = 0;
            } else if (found.length > 0 || block[i] == '/') {
                append_part(&found, &block[i], 1);
            }
        }
    }
    close_file(program);
}

/* A rule needs a file that exists. */
static void allow_coverage_file(const char *path)
{
    static struct path folder;
    long length = length_of(path);

    while (path[length] != '/') {
        length--;
    }
    folder.length = 0;
    append_part(&folder, path, length);
    make_folders(&folder);
    close_file(open_in(CURRENT_FOLDER, path, O_RDONLY | O_CREAT));
    allow(path, WRITE_FILE | TRUNCATE);
}

/* gcov would reject the empty file that is left after a crash. */
static void remove_if_empty(const char *path)
{
    long file = open_in(CURRENT_FOLDER, path, O_RDONLY);
    char first;

    if (CALL3(__NR_read, file, &first, 1) == 0) {
        CALL3(__NR_unlinkat, CURRENT_FOLDER, path, 0);
    }
    close_file(file);
}

static void enter_landlock(void)
{
    static const char *const devices[] = {
        "/dev/null", "/dev/zero", "/dev/full", "/dev/tty", "/dev/stdout", "/dev/stderr", 0};
    const char *const *device;

    allow(root.text, handled_rights);
    for (device = devices; *device != 0; device++) {
        allow(*device, WRITE_FILE | TRUNCATE);
    }
    allow_folders_of_user();
    if (*variable("GCOV_PREFIX=") == 0) {
        for_each_coverage_file(allow_coverage_file);
    }
    if (CALL2(__NR_prctl, NO_NEW_PRIVILEGES, 1) != 0 || CALL2(RESTRICT_SELF, ruleset, 0) != 0) {
        give_up("the kernel has Landlock, but does not apply it\n");
    }
    close_file(ruleset);
}

/* GoogleTest and the C library make temporary files in /tmp, whatever TMPDIR says. */
extern int make_unique_file(char *pattern, int flags) __asm__("mkostemp");
extern void *open_stream(int file, const char *mode) __asm__("fdopen");

#define IN_PLACE_OF(name) __asm__(name) __attribute__((weak, used))
int farkas_mkstemp(char *pattern) IN_PLACE_OF("mkstemp");
int farkas_mkstemp64(char *pattern) IN_PLACE_OF("mkstemp64");
void *farkas_tmpfile(void) IN_PLACE_OF("tmpfile");
void *farkas_tmpfile64(void) IN_PLACE_OF("tmpfile64");

/* A pattern in /tmp becomes one of the same length in the current folder. */
int farkas_mkstemp(char *pattern)
{
    const char *name = after(pattern, "/tmp/");

    if (ruleset >= 0 && name != 0 && after_part(name, "/") == 0) {
        pattern[0] = '.';
        pattern[name - pattern - 1] = '-';
    }
    return make_unique_file(pattern, 0);
}

int farkas_mkstemp64(char *pattern)
{
    return farkas_mkstemp(pattern);
}

void *farkas_tmpfile(void)
{
    struct path pattern;
    int file;

    pattern.length = 0;
    append(&pattern, root.length > 0 ? root.text : "/tmp");
    append(&pattern, "/tmpfile-XXXXXX");
    file = make_unique_file(pattern.text, 0);
    if (file < 0) {
        return 0;
    }
    CALL3(__NR_unlinkat, CURRENT_FOLDER, pattern.text, 0);
    return open_stream(file, "w+");
}

void *farkas_tmpfile64(void)
{
    return farkas_tmpfile();
}
