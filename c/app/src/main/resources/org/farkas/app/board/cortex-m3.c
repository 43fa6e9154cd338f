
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
