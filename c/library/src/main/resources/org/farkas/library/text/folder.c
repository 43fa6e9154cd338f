/* The root of the project. The sandbox of Farkas gives real files to a suite that defines this. */
#ifndef FARKAS_FOLDER
#define FARKAS_FOLDER "" /* The folder of this file, if the suite runs in another. */
#endif
#ifndef FARKAS_PROJECT
#define FARKAS_PROJECT FARKAS_FOLDER PROJECT_PATH
#endif
extern const char farkas_project[];
const char farkas_project[] = FARKAS_PROJECT;

extern int farkas_open_at(int folder, const char *path, int flags, ...) __asm__("openat");
extern int farkas_make_folder(const char *path, unsigned mode) __asm__("mkdir");
extern int farkas_change_folder(const char *path) __asm__("chdir");
extern int farkas_change_to(int folder) __asm__("fchdir");
extern int farkas_process_number(void) __asm__("getpid");

enum { FARKAS_HERE = -100 /* AT_FDCWD */ };

/* The folder in which the suite runs. */
static int farkas_home = FARKAS_HERE;

static __attribute__((unused)) void farkas_require(int holds, const char *path)
{
    if (!holds) {
        perror(path);
        abort();
    }
}

static __attribute__((unused)) int farkas_enter_folder(void)
{
    static unsigned count;
    char name[48];

    if (farkas_home == FARKAS_HERE) {
        farkas_home = farkas_open_at(FARKAS_HERE, ".", 0);
    }
    sprintf(name, "farkas-test-%d-%u", farkas_process_number(), ++count);
    farkas_require(farkas_change_to(farkas_home) == 0 && farkas_make_folder(name, 0700) == 0
            && farkas_change_folder(name) == 0, name);
    errno = 0;
    return 0;
}

static __attribute__((unused)) void farkas_leave_folder(int *scope)
{
    (void)scope;
    farkas_change_to(farkas_home);
}

/* Runs the rest of a test in a new, empty folder. */
#ifdef FARKAS_FREESTANDING
#define farkas_use_folder() farkas_skip("the board has no files")
#else
#define farkas_use_folder() \
    int farkas_folder __attribute__((cleanup(farkas_leave_folder), unused)) = farkas_enter_folder()
#endif
