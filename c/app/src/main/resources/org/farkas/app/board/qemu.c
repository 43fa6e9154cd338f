/* Start-up code for test suites under QEMU. Written by Farkas. */
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

/* Of the suite. */
extern int main(void);
extern void farkas_report_char(int c);
extern void farkas_stdout_char(int c);
extern int farkas_stdin_char(void);

/* Of the linker script. */
extern uint32_t farkas_board_data[], farkas_board_bss[], farkas_board_copy[];
extern char farkas_board_heap[], farkas_board_heap_end[];
extern void (*farkas_board_init[])(void), (*farkas_board_init_end[])(void);

/* Of the processor; see below. */
static long semihost(int operation, const void *argument);
static void protect_code(void);
static void prepare_library(void);
int farkas_set_timer(unsigned milliseconds, void (*stop)(void));

enum { SYS_WRITE0 = 0x04, SYS_GET_CMDLINE = 0x15, SYS_EXIT_EXTENDED = 0x20 };

static int first_test;
static char line[128];
static unsigned line_length;

static void flush(void)
{
    line[line_length] = 0;
    line_length = 0;
    semihost(SYS_WRITE0, line);
}

void farkas_putchar(int c)
{
    line[line_length++] = c == 0 ? ' ' : (char)c;
    if (c == '\n' || line_length >= sizeof line - 1) {
        flush();
    }
}

int farkas_first_test(void)
{
    return first_test;
}

__attribute__((noreturn)) static void quit(int status)
{
    long block[2];

    block[0] = 0x20026; /* the application has ended */
    block[1] = status;
    flush();
    for (;;) {
        semihost(SYS_EXIT_EXTENDED, block);
    }
}

__attribute__((weak, noreturn)) void _exit(int status)
{
    quit(status);
}

static void *grow_heap(ptrdiff_t bytes)
{
    static char *end = farkas_board_heap;

    if (bytes > farkas_board_heap_end - end) {
        return (void *)-1;
    }
    end += bytes;
    return end - bytes;
}

static void report(const char *text)
{
    while (*text != 0) {
        farkas_report_char(*text++);
    }
}

/* Reports a fault and ends the run. `address` is NULL if the fault has none. */
__attribute__((noreturn)) static void fault(const char *what, const uint32_t *address)
{
    int shift;

    line_length = 0;
    farkas_report_char(0);
    report("# fault: ");
    report(what);
    if (address != NULL) {
        report(" at 0x");
        for (shift = 28; shift >= 0; shift -= 4) {
            farkas_report_char("0123456789abcdef"[*address >> shift & 15]);
        }
    }
    report("\n");
    quit(1);
}

/* The number on the semihosting command line, or 0. */
static int requested_test(void)
{
    char text[8];
    long block[2];
    int number = 0;
    int i;

    block[0] = (long)text;
    block[1] = sizeof text;
    if (semihost(SYS_GET_CMDLINE, block) != 0) {
        return 0;
    }
    for (i = 0; text[i] >= '0' && text[i] <= '9'; i++) {
        number = number * 10 + (text[i] - '0');
    }
    return text[i] == 0 ? number : 0;
}

/*
 * Runs the suite from test `next`, which is 0 after a reset. QEMU loads the variables into RAM.
 * The first start copies them into the protected code area, and a restart copies them back.
 */
__attribute__((used, noreturn)) void farkas_board_start(int next)
{
    volatile uint32_t *word = farkas_board_data;
    volatile uint32_t *copy = farkas_board_copy;
    void (**constructor)(void);

    for (; word < farkas_board_bss; word++, copy++) {
        if (next == 0) {
            *copy = *word;
        } else {
            *word = *copy;
        }
    }
    for (; word < (uint32_t *)farkas_board_heap; word++) {
        *word = 0;
    }
    first_test = next == 0 ? requested_test() : next;
    protect_code();
    farkas_set_timer(0, NULL);
    prepare_library();
    for (constructor = farkas_board_init; constructor < farkas_board_init_end; constructor++) {
        (*constructor)();
    }
    quit(main());
}
