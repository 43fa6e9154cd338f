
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
