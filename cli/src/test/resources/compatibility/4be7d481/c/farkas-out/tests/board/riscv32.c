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

/* RV32 in machine mode on QEMU's board "virt", with picolibc. */

#define TIME (*(volatile uint64_t *)0x0200bff8)
#define ALARM_TIME (*(volatile uint64_t *)0x02004000)
#define WITH_CSR(code) ".option push\n .option arch, +zicsr\n" code "\n .option pop"

enum { TIMER_INTERRUPT = 0x80, TICKS_PER_MILLISECOND = 10000 };

static void (*volatile on_timeout)(void);

static long semihost(int operation, const void *argument)
{
    register long a0 __asm__("a0") = operation;
    register const void *a1 __asm__("a1") = argument;

    __asm__ volatile(".balign 16\n .option push\n .option norvc\n"
                     "slli zero, zero, 0x1f\n ebreak\n srai zero, zero, 7\n .option pop"
                     : "+r"(a0)
                     : "r"(a1)
                     : "memory");
    return a0;
}

/*
 * Locks the 16 MiB of code against writing. The stack lies above them, so its overflow is a fault.
 * The 32 MiB from address 0 allow no access.
 */
static void protect_code(void)
{
    __asm__ volatile(WITH_CSR("csrw pmpaddr0, %0\n csrw pmpaddr1, %1\n csrw pmpcfg0, %2")
                     :
                     : "r"((0x80000000u | 0x7fffff) >> 2), "r"(0xffffff >> 2), "r"(0x989d)
                     : "memory");
}

static void prepare_library(void)
{
    __asm__ volatile("la tp, farkas_board_data"); /* thread-local variables come first */
}

static int put(char c, FILE *file)
{
    (file == stdout ? farkas_stdout_char : farkas_putchar)((unsigned char)c);
    return (unsigned char)c;
}

static int get(__attribute__((unused)) FILE *file)
{
    int c = farkas_stdin_char();

    return c < 0 ? _FDEV_EOF : c;
}

static FILE console = FDEV_SETUP_STREAM(put, get, NULL, _FDEV_SETUP_RW);
static FILE errors = FDEV_SETUP_STREAM(put, NULL, NULL, _FDEV_SETUP_WRITE);
FILE *const stdin = &console;
FILE *const stdout = &console;
FILE *const stderr = &errors;

__attribute__((weak)) void *sbrk(ptrdiff_t bytes)
{
    return grow_heap(bytes);
}

int farkas_set_timer(unsigned milliseconds, void (*stop)(void))
{
    __asm__ volatile(WITH_CSR("csrw mie, zero"));
    on_timeout = stop;
    if (milliseconds > 0) {
        ALARM_TIME = TIME + (uint64_t)milliseconds * TICKS_PER_MILLISECOND;
        __asm__ volatile(WITH_CSR("csrw mie, %0\n csrsi mstatus, 8") : : "r"(TIMER_INTERRUPT));
    }
    return 1;
}

/* Never returns to the interrupted code: on_timeout jumps out of it. */
__attribute__((used, noreturn)) void farkas_board_trap(int32_t cause, uint32_t address)
{
    if (cause < 0) {
        on_timeout();
    }
    if (cause == 7 && address >> 16 == 0x80ff) {
        fault("stack overflow", NULL);
    }
    if (cause >= 4 && cause <= 7) {
        fault(cause % 2 == 0 ? "unaligned memory access" : "invalid memory access", &address);
    }
    fault(cause == 0 || cause == 1   ? "jump to an invalid address"
          : cause == 2 || cause == 3 ? "undefined instruction"
                                     : "unexpected exception",
          NULL);
}

__asm__(WITH_CSR(".pushsection .farkas_start, \"ax\"\n"
                 ".globl farkas_board_reset, farkas_restart\n"
                 "farkas_board_reset:\n la t0, 1f\n csrw mtvec, t0\n li a0, 0\n"
                 "farkas_restart:\n la sp, farkas_board_stack\n tail farkas_board_start\n"
                 ".balign 4\n"
                 "1: csrr a0, mcause\n csrr a1, mtval\n bltz a0, 2f\n la sp, farkas_board_stack\n"
                 "2: tail farkas_board_trap\n"
                 ".popsection"));
