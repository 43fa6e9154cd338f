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

/* Cortex-M3 on the MPS2 board (AN385), with newlib. */

#define REGISTER(address) (*(volatile uint32_t *)(address))
#define SYSTICK_CONTROL REGISTER(0xe000e010)
#define SYSTICK_RELOAD REGISTER(0xe000e014)
#define SYSTICK_VALUE REGISTER(0xe000e018)
#define FAULT_STATUS REGISTER(0xe000ed28)
#define FAULT_ADDRESS REGISTER(0xe000ed34)
#define MPU_CONTROL REGISTER(0xe000ed94)
#define MPU_BASE REGISTER(0xe000ed9c)
#define MPU_ATTRIBUTES REGISTER(0xe000eda0)

enum { NO_ACCESS = 0, READ_WRITE = 3, READ_ONLY = 6, TICKS_PER_MILLISECOND = 25000 };

extern char farkas_board_stack[];

static volatile unsigned milliseconds_left;
static void (*volatile on_timeout)(void);

static long semihost(int operation, const void *argument)
{
    register long r0 __asm__("r0") = operation;
    register const void *r1 __asm__("r1") = argument;

    __asm__ volatile("bkpt 0xab" : "+r"(r0) : "r"(r1) : "memory");
    return r0;
}

static void region(uint32_t number, uint32_t base, uint32_t address_bits, uint32_t access)
{
    MPU_BASE = base | 0x10 | number;
    MPU_ATTRIBUTES = access << 24 | (address_bits - 1) << 1 | 1;
}

/* Null pointers, writes to constants, devices and a stack overflow all cause faults. */
static void protect_code(void)
{
    region(0, 0x00000000, 22, READ_ONLY);
    region(1, 0x00000000, 10, NO_ACCESS);
    region(2, 0x20000000, 22, READ_WRITE);
    region(3, 0x21000000, 24, READ_WRITE);
    MPU_CONTROL = 1;
    __asm__ volatile("dsb\n isb" : : : "memory");
}

static void prepare_library(void)
{
    setvbuf(stdin, NULL, _IONBF, 0);
    setvbuf(stdout, NULL, _IONBF, 0);
}

__attribute__((weak)) int _write(int file, const char *bytes, int count)
{
    int i;

    for (i = 0; i < count; i++) {
        (file == 1 ? farkas_stdout_char : farkas_putchar)((unsigned char)bytes[i]);
    }
    return count;
}

__attribute__((weak)) int _read(int file, char *bytes, int count)
{
    int c = file == 0 && count > 0 ? farkas_stdin_char() : -1;

    if (c >= 0) {
        bytes[0] = (char)c;
    }
    return c >= 0;
}

__attribute__((weak)) void *_sbrk(ptrdiff_t bytes)
{
    return grow_heap(bytes);
}

__attribute__((weak)) void _fini(void)
{
}

int farkas_set_timer(unsigned milliseconds, void (*stop)(void))
{
    SYSTICK_CONTROL = 0;
    milliseconds_left = milliseconds;
    on_timeout = stop;
    if (milliseconds > 0) {
        SYSTICK_RELOAD = TICKS_PER_MILLISECOND - 1;
        SYSTICK_VALUE = 0;
        SYSTICK_CONTROL = 7;
    }
    return 1;
}

/* When the time is over, the interrupt returns to on_timeout. */
__attribute__((used)) void farkas_board_tick(uint32_t *frame)
{
    if (milliseconds_left > 0 && --milliseconds_left == 0) {
        SYSTICK_CONTROL = 0;
        frame[6] = (uint32_t)on_timeout & ~1u;
        frame[7] = (frame[7] & 0x200) | 0x01000000; /* keeps the alignment bit; Thumb state */
    }
}

__attribute__((used, noreturn)) void farkas_board_fault(void)
{
    uint32_t status = FAULT_STATUS;
    uint32_t address = FAULT_ADDRESS;

    if (status & 0x1010) {
        fault("stack overflow", NULL);
    }
    if (status & 0x80) {
        fault("invalid memory access", &address);
    }
    fault(status & 0x01000000   ? "unaligned memory access"
          : status & 0x00020101 ? "jump to an invalid address"
          : status & 0x00090000 ? "undefined instruction"
                                : "unexpected exception",
          NULL);
}

__attribute__((naked)) void farkas_restart(__attribute__((unused)) int next)
{
    __asm__("ldr r1, =farkas_board_stack\n mov sp, r1\n b farkas_board_start");
}

__attribute__((naked)) void farkas_board_reset(void)
{
    __asm__("movs r0, #0\n b farkas_restart");
}

__attribute__((naked)) static void on_tick(void)
{
    __asm__("mov r0, sp\n b farkas_board_tick");
}

__attribute__((naked)) static void on_fault(void)
{
    __asm__("ldr r0, =farkas_board_stack\n mov sp, r0\n b farkas_board_fault");
}

__attribute__((used, section(".farkas_start"))) static const struct {
    char *stack;
    void (*handlers[15])(void);
} vectors = {
    farkas_board_stack,
    {farkas_board_reset, on_fault, on_fault, on_fault, on_fault, on_fault, on_fault, on_fault,
     on_fault, on_fault, on_fault, on_fault, on_fault, on_fault, on_tick}};
