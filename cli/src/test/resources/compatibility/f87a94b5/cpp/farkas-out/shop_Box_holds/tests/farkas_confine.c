/*
 * Keeps the suites in this folder from harming your files. Written by Farkas.
 *
 * Link this file into a suite. Before any constructor runs, the suite then moves to a new temporary
 * folder, which is removed at the end. Where the kernel has Landlock (Linux 5.13), the suite can
 * write only in that folder.
 *
 * Relative paths still find your data files. Coverage data and test reports keep their places.
 * FARKAS_WRITABLE=FOLDER:FOLDER lets your own tests write in more folders, by absolute paths.
 *
 * The file is valid C89 and C++. It does nothing on a board, or on other systems than Linux.
 */
typedef int farkas_confine_is_not_empty;

#ifdef __linux__
#include <errno.h>
#include <fcntl.h>
#include <sys/syscall.h>

/* System calls. The code under test and its stubs may replace any function of the C library. */

enum {
    CURRENT_FOLDER = -100, /* AT_FDCWD */
    PATH_BYTES = 4096,
    PRIVATE_MODE = 0700,
    FILE_MODE = 0666,
    FOLDER_MODE = 0777,
    SETUP_FAILED = 99
};

static long system_call(long number, long a, long b, long c, long d, long e)
{
    long result;
#if defined(__x86_64__)
    register long fourth __asm__("r10") = d;
    register long fifth __asm__("r8") = e;

    __asm__ volatile("syscall"
                     : "=a"(result)
                     : "a"(number), "D"(a), "S"(b), "d"(c), "r"(fourth), "r"(fifth)
                     : "rcx", "r11", "memory");
#elif defined(__i386__)
    __asm__ volatile("int {$}0x80"
                     : "=a"(result)
                     : "a"(number), "b"(a), "c"(b), "d"(c), "S"(d), "D"(e)
                     : "memory");
#else
    extern long library_system_call(long, ...) __asm__("syscall");

    result = library_system_call(number, a, b, c, d, e);
    result = result < 0 ? -errno : result;
#endif
    return result;
}

/* Each returns the negative error number if the call fails. */
#define CALL4(name, a, b, c, d) system_call(name, (long)(a), (long)(b), (long)(c), (long)(d), 0)
#define CALL3(name, a, b, c) CALL4(name, a, b, c, 0)
#define CALL2(name, a, b) CALL4(name, a, b, 0, 0)
#define CALL1(name, a) CALL4(name, a, 0, 0, 0)

/* O_NONBLOCK keeps a named pipe from stopping the suite. */
static long open_in(long folder, const char *name, int flags)
{
    return CALL4(__NR_openat, folder, name, flags | O_NONBLOCK, FILE_MODE);
}

static void close_file(long file)
{
    CALL1(__NR_close, file);
}

static long length_of(const char *text)
{
    /* Without volatile, the compiler would turn this loop into a call of strlen. */
    const volatile char *end = text;

    while (*end != 0) {
        end++;
    }
    return end - text;
}

/* Returns the rest of the text, or NULL if it has another start. */
static const char *after(const char *text, const char *start)
{
    for (; *start != 0; start++) {
        if (*text++ != *start) {
            return 0;
        }
    }
    return text;
}

static int equals(const char *text, const char *other)
{
    const char *rest = after(text, other);

    return rest != 0 && *rest == 0;
}

static int ends_with(const char *text, const char *end)
{
    long start = length_of(text) - length_of(end);

    return start >= 0 && equals(text + start, end);
}

static void give_up(const char *reason)
{
    static const char start[] = "farkas_confine.c: no test was run, because ";

    CALL3(__NR_write, 2, start, sizeof start - 1);
    CALL3(__NR_write, 2, reason, length_of(reason));
    CALL1(__NR_exit_group, SETUP_FAILED);
}

/* A text that is built piece by piece. */
struct path {
    long length;
    char text[PATH_BYTES];
};

static void append_part(struct path *path, const char *text, long count)
{
    const volatile char *next = text;

    if (path->length + count >= PATH_BYTES) {
        give_up("a path is too long; use a shorter folder\n");
    }
    for (; count > 0; count--) {
        path->text[path->length++] = *next++;
    }
    path->text[path->length] = 0;
}

static void append(struct path *path, const char *text)
{
    append_part(path, text, length_of(text));
}

static void append_number(struct path *path, unsigned long number)
{
    if (number >= 10) {
        append_number(path, number / 10);
    }
    append_part(path, &"0123456789"[number % 10], 1);
}

extern char **environ;

/* Returns the value of an environment variable, or an empty text. The name ends with '='. */
static const char *variable(const char *name)
{
    char **each;

    for (each = environ; *each != 0; each++) {
        if (after(*each, name) != 0) {
            return after(*each, name);
        }
    }
    return "";
}

/* Folders. */

enum {
    TYPE_UNKNOWN = 0,
    TYPE_FOLDER = 4,
    TYPE_FILE = 8,
    TYPE_LINK = 10,
    REMOVE_FOLDER = 0x200 /* AT_REMOVEDIR */
};

/* An entry of a folder. Some actions put it into the folder "target". */
struct entry {
    long folder;
    const char *name;
    int type;
    long target;
};

static void for_each_entry(long folder, long target, void (*action)(const struct entry *))
{
    /* The offsets are those of struct linux_dirent64. */
    enum { SIZE_OFFSET = 16, TYPE_OFFSET = 18, NAME_OFFSET = 19 };
    long words[256];
    const char *records = (const char *)words;
    struct entry entry;
    long size;
    long at;

    entry.folder = folder;
    entry.target = target;
    while ((size = CALL3(__NR_getdents64, folder, words, sizeof words)) > 0) {
        for (at = 0; at < size; at += *(const unsigned short *)(records + at + SIZE_OFFSET)) {
            entry.name = records + at + NAME_OFFSET;
            entry.type = records[at + TYPE_OFFSET];
            if (!equals(entry.name, ".") && !equals(entry.name, "..")) {
                action(&entry);
            }
        }
    }
}

/* Opens a folder, after making it if it is missing. */
static long folder_in(long parent, const char *name)
{
    CALL3(__NR_mkdirat, parent, name, FOLDER_MODE);
    return open_in(parent, name, O_RDONLY);
}

/* Makes a folder and its parents. */
static void make_folders(struct path *path)
{
    long i;

    for (i = 1; i < path->length; i++) {
        if (path->text[i] == '/') {
            path->text[i] = 0;
            CALL3(__NR_mkdirat, CURRENT_FOLDER, path->text, FOLDER_MODE);
            path->text[i] = '/';
        }
    }
    CALL3(__NR_mkdirat, CURRENT_FOLDER, path->text, FOLDER_MODE);
}

/* It never follows a link, because unlinkat() removes the link itself. */
static void remove_entry(const struct entry *entry)
{
    if (CALL3(__NR_unlinkat, entry->folder, entry->name, 0) == -EISDIR) {
        long folder;

        CALL3(__NR_fchmodat, entry->folder, entry->name, PRIVATE_MODE);
        folder = open_in(entry->folder, entry->name, O_RDONLY);
        for_each_entry(folder, -1, remove_entry);
        close_file(folder);
        CALL3(__NR_unlinkat, entry->folder, entry->name, REMOVE_FOLDER);
    }
}

static char block[1 << 16];

/*
 * Copies an open file to the target of its entry, and returns the number of bytes. The first
 * "size" of them are in the block already. It gives up on a file that has more than "limit".
 */
static long copy_file(const struct entry *entry, long file, long size, int flags, long limit)
{
    long copy = open_in(entry->target, entry->name, O_WRONLY | O_CREAT | flags);
    long total = 0;

    while (copy >= 0 && size > 0 && total <= limit) {
        CALL3(__NR_write, copy, block, size);
        total += size;
        size = CALL3(__NR_read, file, block, sizeof block);
    }
    if (total > limit) {
        CALL3(__NR_unlinkat, entry->target, entry->name, 0);
    }
    close_file(copy);
    return total;
}

/* Applies an action to the entries of an open folder, with its namesake in the target. */
static void copy_folder(const struct entry *entry, long folder, void (*action)(const struct entry *))
{
    long target = folder_in(entry->target, entry->name);

    for_each_entry(folder, target, action);
    close_file(target);
}

/* The folder in which the suite was started, the temporary one, and its copy of the first. */
static struct path start, root, work;

static void make_root(void)
{
    enum { MOST_ATTEMPTS = 1000 };
    const char *parent = *variable("TMPDIR=") == '/' ? variable("TMPDIR=") : "/tmp";
    long status = -EEXIST;
    unsigned long attempt;

    for (attempt = 0; status == -EEXIST && attempt < MOST_ATTEMPTS; attempt++) {
        root.length = 0;
        append(&root, parent);
        append(&root, "/farkas-suite-");
        append_number(&root, (unsigned long)CALL1(__NR_getpid, 0));
        append(&root, "-");
        append_number(&root, attempt);
        status = CALL3(__NR_mkdirat, CURRENT_FOLDER, root.text, PRIVATE_MODE);
    }
    if (status != 0) {
        give_up("it cannot make a temporary folder; set TMPDIR to a folder that you can write\n");
    }
    CALL2(__NR_getcwd, start.text, sizeof start.text);
    start.length = length_of(start.text);
    append(&work, root.text);
    append(&work, "/work");
    append(&work, start.text);
    make_folders(&work);
}

static void remove_root(void)
{
    struct entry entry;

    entry.folder = CURRENT_FOLDER;
    entry.name = root.text;
    remove_entry(&entry);
}

/* Lets code that asks for a temporary folder find one in which it can write. */
static void set_temporary_folder(void)
{
    enum { MOST_VARIABLES = 4096 };
    static char *variables[MOST_VARIABLES + 1];
    static struct path setting;
    int count = 0;
    char **each;

    append(&setting, "TMPDIR=");
    append(&setting, root.text);
    variables[count++] = setting.text;
    for (each = environ; *each != 0 && count < MOST_VARIABLES; each++) {
        if (after(*each, "TMPDIR=") == 0) {
            variables[count++] = *each;
        }
    }
    environ = variables;
}

/* Reports and profiles. The suite writes them in its own folder, and they are moved at the end. */

enum { MOST_REPORTS = 16 };

static struct report {
    struct path setting;     /* the argument or variable, with the temporary path */
    struct path temporary;   /* the folder in that path */
    struct path destination; /* the folder that the user has named */
} reports[MOST_REPORTS];
static int report_count;

/* The starts of the arguments and variables with which test frameworks and compilers name files. */
static const char *const report_settings[] = {
    "--gtest_output=xml:", "--gtest_output=json:", "GTEST_OUTPUT=xml:", "GTEST_OUTPUT=json:",
    "XML_OUTPUT_FILE=", "CMOCKA_XML_FILE=",
    "CK_LOG_FILE_NAME=", "CK_TAP_LOG_FILE_NAME=", "CK_XML_LOG_FILE_NAME=",
    "--out=", "-o=", "--dt-out=", "-dt-o=",
    "LLVM_PROFILE_FILE=", "GMON_OUT_PREFIX=", 0};

/* Whether they write such a file into the current folder if nothing names another. */
static int is_default_report(const char *name)
{
    return ends_with(name, ".profraw") || equals(name, "gmon.out")
        || after(name, "test_detail.") != 0
        || (after(name, "cpputest_") != 0 && ends_with(name, ".xml"));
}

/* Leads a path, which is the end of a word, into the temporary folder. */
static void redirect(char **word, const char *path, int is_folder)
{
    struct report *report = &reports[report_count];
    const char *name = path + length_of(path);

    if (*path == 0 || equals(path, "-") || after(path, "%std") != 0 || after(path, "/dev/") != 0
        || report_count == MOST_REPORTS) {
        return;
    }
    while (!is_folder && name > path && name[-1] != '/') {
        name--;
    }
    append(&report->destination, *path == '/' ? "" : "./");
    append_part(&report->destination, path, name - path);
    append(&report->temporary, root.text);
    append(&report->temporary, "/report");
    append_number(&report->temporary, (unsigned long)report_count++);
    make_folders(&report->temporary);
    append_part(&report->setting, *word, path - *word);
    append(&report->setting, report->temporary.text);
    append(&report->setting, "/");
    append(&report->setting, name);
    *word = report->setting.text;
}

/* Returns what follows the first occurrence of a part, or NULL. */
static const char *after_part(const char *text, const char *part)
{
    while (*text != 0 && after(text, part) == 0) {
        text++;
    }
    return after(text, part);
}

static void redirect_reports(char **words)
{
    const char *previous = "";

    for (; *words != 0; previous = *words++) {
        const char *const *setting = report_settings;

        while (*setting != 0 && after(*words, *setting) == 0) {
            setting++;
        }
        if (*setting != 0) {
            redirect(words, after(*words, *setting), 0);
        } else if (after(*words, "GCOV_PREFIX=") != 0) {
            redirect(words, after(*words, "GCOV_PREFIX="), 1);
        } else if (after_part(*words, "::out=") != 0) {
            redirect(words, after_part(*words, "::out="), 0);
        } else if (equals(previous, "--out")
                   || (equals(previous, "-o") && after_part(*words, ".") != 0)) {
            /* CppUTest's -o names a format, which has no dot. */
            redirect(words, *words, 0);
        }
    }
}

static void deliver(const struct entry *entry)
{
    /* With %m, LLVM adds each run to the profile. It also reads profiles that follow each other. */
    int adds = ends_with(entry->name, ".profraw")
        && after_part(variable("LLVM_PROFILE_FILE="), "m.") != 0;
    long file = entry->type == TYPE_LINK ? -1 : open_in(entry->folder, entry->name, O_RDONLY);
    long size = CALL3(__NR_read, file, block, sizeof block);

    if (size == -EISDIR) {
        copy_folder(entry, file, deliver);
    } else if (size >= 0) {
        copy_file(entry, file, size, adds ? O_APPEND : O_TRUNC, __LONG_MAX__);
    }
    close_file(file);
}

static void deliver_if_report(const struct entry *entry)
{
    if (is_default_report(entry->name)) {
        deliver(entry);
    }
}

static void deliver_reports(void)
{
    int i;

    for_each_entry(open_in(CURRENT_FOLDER, work.text, O_RDONLY), CURRENT_FOLDER, deliver_if_report);
    for (i = 0; i < report_count; i++) {
        make_folders(&reports[i].destination);
        for_each_entry(
            open_in(CURRENT_FOLDER, reports[i].temporary.text, O_RDONLY),
            open_in(CURRENT_FOLDER, reports[i].destination.text, O_RDONLY),
            deliver);
    }
}

/* Data files. The temporary folder has the path of the first folder, with the same neighbours. */

/* These limits keep the start quick. The nearest files come first. */
enum { MOST_ENTRIES = 4000, MOST_COPIED_BYTES = 32 << 20, MOST_FILE_BYTES = 4 << 20 };

/* Without Landlock, only the files up to the project's root are copied. It is two levels up. */
enum { COPIED_PARENTS = 2 };

static long entries_left = MOST_ENTRIES;
static long bytes_left = MOST_COPIED_BYTES;
static struct path original_folder;

/* Landlock refuses to write through the link. */
static void link_to_original(const struct entry *entry)
{
    long length = original_folder.length;

    if (!is_default_report(entry->name) && entries_left-- > 0) {
        append(&original_folder, "/");
        append(&original_folder, entry->name);
        CALL3(__NR_symlinkat, original_folder.text, entry->target, entry->name);
        original_folder.length = length;
    }
}

/* It leaves out hidden files, programs and objects, and what a nearer level has copied. */
static void copy_original(const struct entry *entry)
{
    int is_plain = entry->type == TYPE_FILE || entry->type == TYPE_FOLDER
        || entry->type == TYPE_LINK || entry->type == TYPE_UNKNOWN;
    long file;
    long size;

    if (!is_plain || *entry->name == '.' || is_default_report(entry->name)
        || after(entry->name, "farkas-suite-") != 0
        || CALL3(__NR_faccessat, entry->target, entry->name, 0) == 0
        || bytes_left <= 0 || entries_left-- <= 0) {
        return;
    }
    file = open_in(entry->folder, entry->name, O_RDONLY);
    size = CALL3(__NR_read, file, block, sizeof block);
    if (size == -EISDIR && entry->type != TYPE_LINK) {
        copy_folder(entry, file, copy_original);
    } else if (size == 0 || (size > 0 && after(block, "\177ELF") == 0)) {
        bytes_left -= copy_file(entry, file, size, O_EXCL, MOST_FILE_BYTES);
    }
    close_file(file);
}

static void provide_data_files(int links_are_safe)
{
    long length = start.length;
    long target = open_in(CURRENT_FOLDER, work.text, O_RDONLY);
    int level;

    for (level = 0; length > 1 && (links_are_safe || level <= COPIED_PARENTS); level++) {
        long folder;
        long parent = open_in(target, "..", O_RDONLY);

        original_folder.length = 0;
        append_part(&original_folder, start.text, length);
        folder = open_in(CURRENT_FOLDER, original_folder.text, O_RDONLY);
        for_each_entry(folder, target, links_are_safe ? link_to_original : copy_original);
        close_file(folder);
        close_file(target);
        target = parent;
        do {
            length--;
        } while (length > 0 && start.text[length] != '/');
    }
    close_file(target);
}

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

/* The start. The suite runs in a child, and its parent cleans up however the suite ends. */

enum {
    SIGNAL_HANGUP = 1,
    SIGNAL_INTERRUPT = 2,
    SIGNAL_QUIT = 3,
    SIGNAL_KILL = 9,
    SIGNAL_TERMINATE = 15,
    SIGNAL_CHILD = 17,
    SET_SIGNAL_MASK = 2,   /* SIG_SETMASK */
    DO_NOT_WAIT = 1,       /* WNOHANG */
    END_WITH_PARENT = 1,   /* PR_SET_PDEATHSIG */
    SET_DUMPABLE = 4,      /* PR_SET_DUMPABLE */
    SIGNAL_IN_STATUS = 0x7f
};

#define SIGNAL_BIT(signal) (1u << ((signal) - 1))

static const __UINT64_TYPE__ awaited_signals = SIGNAL_BIT(SIGNAL_HANGUP)
    | SIGNAL_BIT(SIGNAL_INTERRUPT) | SIGNAL_BIT(SIGNAL_QUIT) | SIGNAL_BIT(SIGNAL_TERMINATE)
    | SIGNAL_BIT(SIGNAL_CHILD);

/* This name of fork() is not one that a suite replaces. */
#ifdef __GLIBC__
extern int start_child(void) __asm__("__fork");
#else
extern int start_child(void) __asm__("fork");
#endif

static void use_default_action(int signal)
{
    static const long default_action[8] = {0};

    CALL4(__NR_rt_sigaction, signal, default_action, 0, sizeof awaited_signals);
}

static void set_signal_mask(const __UINT64_TYPE__ *mask, __UINT64_TYPE__ *previous)
{
    CALL4(__NR_rt_sigprocmask, SET_SIGNAL_MASK, mask, previous, sizeof *mask);
}

/* Waits for the suite, cleans up, and ends as the suite did. */
static void supervise(long suite)
{
    static const __UINT64_TYPE__ no_signals = 0;
    static int status;
    int signal;

    while (CALL3(__NR_wait4, suite, &status, DO_NOT_WAIT) == 0) {
        signal = (int)CALL4(__NR_rt_sigtimedwait, &awaited_signals, 0, 0, sizeof awaited_signals);
        if (signal > 0 && signal != SIGNAL_CHILD) {
            CALL2(__NR_kill, suite, signal);
        }
    }
    deliver_reports();
    for_each_coverage_file(remove_if_empty);
    remove_root();
    signal = status & SIGNAL_IN_STATUS;
    if (signal != 0) {
        CALL2(__NR_prctl, SET_DUMPABLE, 0);
        use_default_action(signal);
        set_signal_mask(&no_signals, 0);
        CALL2(__NR_kill, CALL1(__NR_getpid, 0), signal);
    }
    CALL1(__NR_exit_group, signal != 0 ? 128 + signal : status >> 8);
}

/* Returns only in the child. */
static void leave_supervisor(void)
{
    static __UINT64_TYPE__ previous_mask;
    long suite;

    use_default_action(SIGNAL_CHILD);
    set_signal_mask(&awaited_signals, &previous_mask);
    suite = start_child();
    if (suite < 0) {
        remove_root();
        give_up("it cannot start a process; end some others\n");
    }
    if (suite > 0) {
        supervise(suite);
    }
    CALL2(__NR_prctl, END_WITH_PARENT, SIGNAL_KILL);
    set_signal_mask(&previous_mask, 0);
}

static int is_debugged(void)
{
    long file = open_in(CURRENT_FOLDER, "/proc/self/status", O_RDONLY);
    long size = CALL3(__NR_read, file, block, sizeof block - 1);
    const char *tracer;

    close_file(file);
    block[size < 0 ? 0 : size] = 0;
    tracer = after_part(block, "TracerPid:\t");
    return tracer != 0 && *tracer != '0';
}

static void confine(int count, char **arguments)
{
    make_root();
    set_temporary_folder();
    redirect_reports(environ);
#ifdef __GLIBC__ /* Other C libraries pass no arguments to a constructor. */
    redirect_reports(arguments + (count > 0));
#endif
    /* A debugger stays with the first process. The temporary folder then remains, with any report. */
    if (!is_debugged()) {
        leave_supervisor();
    }
    prepare_landlock();
    provide_data_files((handled_rights & TRUNCATE) != 0);
    if (CALL1(__NR_chdir, work.text) != 0) {
        give_up("it cannot enter its temporary folder; free some disk space, or set TMPDIR\n");
    }
    if (ruleset >= 0) {
        enter_landlock();
    }
}

/* The priority 0 comes before those of all constructors. */
static void (*first_constructor)(int, char **)
    __attribute__((section(".init_array.00000"), used)) = confine;
#endif
