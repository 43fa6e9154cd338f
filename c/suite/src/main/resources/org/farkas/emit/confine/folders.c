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
