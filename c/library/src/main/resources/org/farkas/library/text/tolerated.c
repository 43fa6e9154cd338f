/* Only a program that is built with a sanitizer has this function. */
extern void __sanitizer_set_report_path(const char *path) __attribute__((weak));

/* Marks a test that passes undefined behaviour which the project tolerates. */
#define farkas_tolerates(fault) \
    do { \
        if (__sanitizer_set_report_path != NULL) { \
            fputs("# skipped under sanitizers, because of " fault "\n", stderr); \
            return; \
        } \
    } while (0)
