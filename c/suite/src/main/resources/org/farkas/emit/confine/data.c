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
