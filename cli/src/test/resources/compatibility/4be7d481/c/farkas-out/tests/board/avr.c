/* Start-up code for test suites on an ATmega1284P under simavr. Written by Farkas. */
#include <avr/interrupt.h>
#include <avr/io.h>
#include <avr/sleep.h>
#include <stdio.h>

/* Of the suite. */
extern void farkas_stdout_char(int c);
extern int farkas_stdin_char(void);

/* Tells simavr to print what is written to GPIOR0: tag, length and address. */
__attribute__((used, section(".mmcu"))) const unsigned char farkas_board_console[] = {11, 2, 0x3e, 0};

/* Survives a restart; simavr clears it at the first start. */
__attribute__((section(".noinit"))) static int first_test;

static volatile unsigned milliseconds_left;
static void (*volatile on_timeout)(void);

void farkas_putchar(int c)
{
    GPIOR0 = c == '\n' ? '\r' : c == '\r' ? ' ' : c; /* simavr ends a line at a carriage return */
}

int farkas_first_test(void)
{
    return first_test;
}

int farkas_set_timer(unsigned milliseconds, void (*stop)(void))
{
    TIMSK1 = 0;
    TCCR1B = 0;
    milliseconds_left = milliseconds;
    on_timeout = stop;
    if (milliseconds > 0) {
        TCCR1B = _BV(WGM12) | _BV(CS10);
        OCR1A = 16000 - 1;
        TIMSK1 = _BV(OCIE1A);
        sei();
    }
    return 1;
}

ISR(TIMER1_COMPA_vect)
{
    if (--milliseconds_left == 0) {
        TIMSK1 = 0;
        on_timeout();
    }
}

void farkas_restart(int next)
{
    cli();
    farkas_set_timer(0, NULL);
    first_test = next;
    __asm__ volatile("jmp 0" : : : "memory");
}

/* simavr has no exit status, so avr.sh reads it from the output. */
__attribute__((noreturn)) void _exit(int status)
{
    const char *text = status == 0 ? "\nfarkas: exit 0\n" : "\n";

    while (*text != 0) {
        farkas_putchar(*text++);
    }
    for (;;) {
        cli();
        sleep_mode();
    }
}

static int put(char c, FILE *file)
{
    (file == stdout ? farkas_stdout_char : farkas_putchar)((unsigned char)c);
    return 0;
}

static int get(__attribute__((unused)) FILE *file)
{
    int c = farkas_stdin_char();

    return c < 0 ? _FDEV_EOF : c;
}

__attribute__((constructor)) static void open_streams(void)
{
    static FILE console = FDEV_SETUP_STREAM(put, get, _FDEV_SETUP_RW);
    static FILE errors = FDEV_SETUP_STREAM(put, NULL, _FDEV_SETUP_WRITE);

    stdin = stdout = &console;
    stderr = &errors;
}
