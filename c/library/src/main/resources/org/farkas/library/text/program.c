#include <stdarg.h>

extern int farkas_other_main(int count, char **words, char **variables);
extern int farkas_start_child(void) __asm__("fork");
extern int farkas_await_child(int process, int *status, int options) __asm__("waitpid");
extern unsigned farkas_set_alarm(unsigned seconds) __asm__("alarm");
extern int farkas_descriptor_of(FILE *stream) __asm__("fileno");
extern int farkas_copy_descriptor(int from, int to) __asm__("dup2");
extern void __lsan_disable(void) __attribute__((weak));

/* The file that the next program reads as its standard input. */
static const char *farkas_standard_file;

static __attribute__((unused)) void farkas_redirect_input(const char *name)
{
    farkas_standard_file = name;
}

/* The program must not find its own output in its folder. */
static FILE *farkas_hidden_file(const char *name)
{
    FILE *file = fopen(name, "w+");

    farkas_require(file != NULL && remove(name) == 0, name);
    return file;
}

static void farkas_show_file(FILE *hidden, const char *name)
{
    FILE *file = fopen(name, "w");
    int each;

    farkas_require(file != NULL, name);
    rewind(hidden);
    while ((each = getc(hidden)) != EOF) {
        putc(each, file);
    }
    fclose(file);
    fclose(hidden);
}

/*
 * Runs main() in a process of its own, with the words up to NULL as its arguments. Its output goes
 * to the files "stdout" and "stderr". Returns its exit code, or the negative number of a signal.
 */
static __attribute__((unused)) int farkas_program(const char *word, ...)
{
    static char texts[16][2048] = {"program"};
    char *words[16] = {texts[0]};
    char *variables[1] = {NULL};
    const char *input = farkas_standard_file == NULL ? "/dev/null" : farkas_standard_file;
    unsigned seconds = farkas_set_alarm(0);
    FILE *output = farkas_hidden_file("stdout");
    FILE *errors = farkas_hidden_file("stderr");
    int count = 1;
    int status = 0;
    int child;
    va_list rest;

    va_start(rest, word);
    for (; word != NULL; word = va_arg(rest, const char *), count++) {
        words[count] = strcpy(texts[count], word);
    }
    va_end(rest);
    farkas_standard_file = NULL;
    farkas_set_alarm(seconds);
    fflush(NULL);
    child = farkas_start_child();
    if (child == 0) {
        farkas_set_alarm(seconds > 0 ? seconds : 60);
        farkas_require(freopen(input, "r", stdin) != NULL
                && farkas_copy_descriptor(farkas_descriptor_of(output), 1) == 1
                && farkas_copy_descriptor(farkas_descriptor_of(errors), 2) == 2, input);
        if (__lsan_disable != NULL) {
            __lsan_disable(); /* A program need not free its memory. */
        }
        errno = 0;
        exit(farkas_other_main(count, words, variables));
    }
    farkas_require(child > 0 && farkas_await_child(child, &status, 0) == child, "the program");
    farkas_show_file(output, "stdout");
    farkas_show_file(errors, "stderr");
    return (status & 0x7f) == 0 ? status >> 8 & 0xff : -(status & 0x7f);
}
