/*
 * The run-time for boards, written by Farkas. Define farkas_putchar() in another file to choose
 * where the results go. The other weak functions are optional.
 */

/* The source keeps its flags. What follows is made small, and left out if no test uses it. */
#if !defined(__clang__)
#pragma GCC optimize("Os", "toplevel-reorder", "no-strict-aliasing")
#endif
#pragma GCC diagnostic ignored "-Wunused-function"

#ifndef FARKAS_KEY
#define FARKAS_KEY 0
#endif

/* An AVR would copy string literals into RAM. The formats and all %s arguments stay in flash. */
#if defined(__AVR_ARCH__) && __SIZEOF_INT__ == 2
#define FARKAS_IN_FLASH __attribute__((__progmem__))
#define FARKAS_TEXT(text) \
    (__extension__({ static const char farkas_text[] FARKAS_IN_FLASH = text; &farkas_text[0]; }))

static char farkas_flash_byte(const char *address)
{
    char byte;

    __asm__("lpm\n\tmov %0, r0" : "=r"(byte) : "z"(address));
    return byte;
}
#else
#define FARKAS_TEXT(text) text
#define farkas_flash_byte(address) (*(address))
#endif

void farkas_putchar(int c);
void farkas_report_char(int c);

extern int farkas_c_putchar(int c) __asm__("putchar");
extern int farkas_c_fflush(void *stream) __asm__("fflush");

__attribute__((weak)) void farkas_putchar(int c)
{
    farkas_c_putchar(c);
#ifdef __unix__
    farkas_c_fflush(0);
#endif
}

static unsigned short farkas_check; /* CRC-16 of the current line */
static unsigned char farkas_in_line;
static unsigned char farkas_in_test;

static int farkas_digit(unsigned value)
{
    return (int)(value < 10 ? '0' + value : 'a' + value - 10);
}

/* Prints a character of a result. Each line ends with a check, which the source's own output
 * lacks. The character 0 abandons the current line. */
void farkas_report_char(int c)
{
    int i;

    if (!farkas_in_line) {
        farkas_check = FARKAS_KEY;
    }
    if (c == 0 || (farkas_in_test && !farkas_in_line)) {
        farkas_putchar('\n');
    }
    farkas_in_line = c != 0 && c != '\n';
    if (c == '\n') {
        farkas_putchar(' ');
        farkas_putchar('~');
        for (i = 12; i >= 0; i -= 4) {
            farkas_putchar(farkas_digit(farkas_check >> i & 15u));
        }
    }
    if (c != 0) {
        farkas_putchar(c);
    }
    farkas_check ^= (unsigned short)((unsigned)(c & 0xff) << 8);
    for (i = 0; i < 8; i++) {
        farkas_check = (unsigned short)(farkas_check * 2u ^ (farkas_check >> 15) * 0x1021u);
    }
}

static void farkas_report_text(const char *text)
{
    for (; farkas_flash_byte(text) != 0; text++) {
        farkas_report_char(farkas_flash_byte(text) & 0xff);
    }
}

/* Divides bit by bit, because the library's 64-bit division is large. */
static void farkas_report_number(unsigned long long value, unsigned base, int width)
{
    char digits[20];
    int count = 0;

    do {
        unsigned rest = 0;
        int i;

        for (i = 0; i < 64; i++) {
            rest = rest << 1 | (unsigned)(value >> 63);
            value <<= 1;
            if (rest >= base) {
                rest -= base;
                value |= 1;
            }
        }
        digits[count++] = (char)farkas_digit(rest);
    } while (value != 0 || count < width);
    while (count > 0) {
        farkas_report_char(digits[--count]);
    }
}

static void farkas_report_signed(long long value)
{
    if (value < 0) {
        farkas_report_char('-');
    }
    farkas_report_number(value < 0 ? -(unsigned long long)value : (unsigned long long)value, 10, 0);
}

/* Prints a hexadecimal floating constant: that is exact, and needs no floating-point code. */
static void farkas_report_double(double value)
{
    enum { FARKAS_BITS = __DBL_MANT_DIG__ - 1, FARKAS_BIAS = __DBL_MAX_EXP__ - 1 };
    __typeof__(__builtin_choose_expr(sizeof value == 8, 0ull, (__UINT32_TYPE__)0)) bits;
    unsigned long long fraction;
    int digits = (FARKAS_BITS + 3) / 4;
    int exponent;

    __builtin_memcpy(&bits, &value, sizeof bits);
    exponent = (int)(bits >> FARKAS_BITS) & (2 * FARKAS_BIAS + 1);
    fraction = (bits & ((1ull << FARKAS_BITS) - 1)) << (-FARKAS_BITS & 3);
    if (bits >> (8 * sizeof bits - 1)) {
        farkas_report_char('-');
    }
    if (exponent == 2 * FARKAS_BIAS + 1) {
        farkas_report_text(fraction != 0 ? FARKAS_TEXT("nan") : FARKAS_TEXT("inf"));
        return;
    }
    for (; digits > 1 && (fraction & 15) == 0; digits--) {
        fraction >>= 4;
    }
    farkas_report_text(exponent != 0 ? FARKAS_TEXT("0x1.") : FARKAS_TEXT("0x0."));
    farkas_report_number(fraction, 16, digits);
    farkas_report_char('p');
    farkas_report_signed(exponent == 0 && fraction == 0 ? 0 : exponent + !exponent - FARKAS_BIAS);
}

#define farkas_print(format, ...) farkas_report(FARKAS_TEXT(format), ##__VA_ARGS__)

/* Knows the conversions that the expectations use. A precision is ignored. */
static void farkas_report(const char *format, ...)
{
    __builtin_va_list list;
    char c;

    __builtin_va_start(list, format);
    while ((c = farkas_flash_byte(format++)) != 0) {
        int longs = 0;
        int width = 0;

        if (c != '%') {
            farkas_report_char(c);
            continue;
        }
        while ((c = farkas_flash_byte(format++)) < 'a' || c == 'l') {
            longs += c == 'l' || c == 'L';
            width = c == '2' ? 2 : width;
        }
        if (c == 's') {
            farkas_report_text(__builtin_va_arg(list, const char *));
        } else if (c == 'p') {
            farkas_report_text(FARKAS_TEXT("0x"));
            farkas_report_number((__UINTPTR_TYPE__)__builtin_va_arg(list, void *), 16, 0);
        } else if (c == 'g') {
            farkas_report_double(longs > 0 && sizeof(long double) > sizeof(double)
                                 ? (double)__builtin_va_arg(list, long double)
                                 : __builtin_va_arg(list, double));
        } else if (c == 'd') {
            farkas_report_signed(longs == 0 ? __builtin_va_arg(list, int)
                                 : longs == 1 ? __builtin_va_arg(list, long)
                                 : __builtin_va_arg(list, long long));
        } else {
            farkas_report_number(longs == 0 ? __builtin_va_arg(list, unsigned)
                                 : longs == 1 ? __builtin_va_arg(list, unsigned long)
                                 : __builtin_va_arg(list, unsigned long long),
                                 c == 'x' ? 16 : 10, width);
        }
    }
    __builtin_va_end(list);
}
