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
