/*
 * Linked to a suite whose source has the marks of the trace; see SuiteCoverage.java. It prints each
 * new evaluation of a decision as one line: the number of the test, and then the trace words.
 *
 * The source may define functions of the C library, so this file calls the kernel directly.
 */
#include <asm/unistd.h>

extern long syscall(long number, ...);

enum { most_words = 400, most_switches = 20000, table_size = 1 << 16, kind_shift = 29 };

/* For each condition, whether its decision has others. */
static const char compound[] = "@COMPOUND@";

static long output;
static unsigned test, switches;
static unsigned long long printed[table_size];

/* The words of the decisions that are under way. */
static __thread unsigned words[most_words];
static __thread int count;

static void print(const unsigned *from, int size)
{
    static const char head[] = "\n@farkas";
    char line[sizeof head + 9 * (most_words + 1)], *at = line;
    unsigned long long hash = test + 1;
    for (int i = 0; i < size; i++) {
        hash = (hash * 0x9e3779b97f4a7c15ull ^ from[i]) * 0xff51afd7ed558ccdull;
    }
    if (printed[hash >> 48] == hash || (*from >> kind_shift == 3 && ++switches > most_switches)) {
        return;
    }
    printed[hash >> 48] = hash;
    for (const char *each = head; *each != 0; each++) {
        *at++ = *each;
    }
    for (int i = -1; i < size; i++) {
        *at++ = ' ';
        for (int shift = 28; shift >= 0; shift -= 4) {
            *at++ = "0123456789abcdef"[(i < 0 ? test : from[i]) >> shift & 15];
        }
    }
    *at++ = '\n';
    syscall(__NR_write, output, line, at - line);
}

/* When the stack is full, the evaluations on it earn nothing. */
static void push(unsigned word)
{
    count %= most_words;
    words[count++] = word;
}

void __farkas_test(int number)
{
    test = number;
    switches = count = 0;
}

int __farkas_condition(int mark)
{
    unsigned word = mark;
    if (compound[mark >> 1] == '1') {
        push(word);
    } else {
        print(&word, 1);
    }
    return mark & 1;
}

int __farkas_begin(int decision)
{
    push(1u << kind_shift | decision);
    return 0;
}

int __farkas_end(int mark)
{
    push(2u << kind_shift | mark);
    int end = count;
    while (count > 0) {
        if (words[--count] == (1u << kind_shift | mark >> 1)) {
            print(words + count, end - count);
            break;
        }
    }
    return mark & 1;
}

void __farkas_switch(int id, long long value)
{
    unsigned all[] = {3u << kind_shift | id, (unsigned)value, (unsigned)(value >> 32)};
    print(all, 3);
}

/* Tests and frameworks may redirect standard error. */
static void start(void)
{
    output = syscall(__NR_dup, 2);
}

__attribute__((section(".preinit_array"), used)) static void (*const entry)(void) = start;
