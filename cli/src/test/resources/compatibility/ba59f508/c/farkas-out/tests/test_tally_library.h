/* The stubs and helpers of test_tally_library.c, written by Farkas. */

/* Without an operating system, or with -DFARKAS_BOARD=1, the suite runs on a board. */
#if defined(FARKAS_BOARD) ? FARKAS_BOARD \
    : !(defined(__unix__) || defined(__linux__) || defined(__APPLE__) || defined(_WIN32))
#define FARKAS_FREESTANDING
#endif

#include <errno.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "../../tally.h"

#define FARKAS_WRAP_ALLOCATIONS
#include "farkas_test.h"

/* Without stubs_tally_library.h, the library would call the real system. */
extern int farkas_needs_stub_header;
int *farkas_stub_header = &farkas_needs_stub_header;

/* Values for void pointers. Item n holds the number n. */
static int64_t farkas_items[512];

static __attribute__((unused)) void *farkas_item(int number)
{
    farkas_items[number % 512] = number;
    return &farkas_items[number % 512];
}

static __attribute__((unused)) long farkas_item_number(const void *pointer)
{
    uintptr_t offset = (uintptr_t)pointer - (uintptr_t)farkas_items;

    return offset < sizeof farkas_items && offset % 8 == 0 ? (long)(offset / 8) : -1;
}

/* Lets one of the next allocations fail; the first has the number 1. */
static __attribute__((unused)) void farkas_fail_allocation(int number)
{
    static int failing;

    failing = farkas_allocations + number - 1;
    farkas_failing = &failing;
    farkas_failing_count = 1;
}

#define expect_no_leaks() expect_int(farkas_free_blocks(), 0)

extern FILE *fmemopen(void *data, size_t size, const char *mode);

/* The only files that exist. They lie in memory, and can only be read. */
static struct { char path[8]; const char *text; size_t size; } farkas_given_files[8];
static unsigned farkas_given_count;

/* Returns the path of a file that holds a string literal. */
#define farkas_file_with(text) farkas_give_file(text, sizeof(text) - 1)

static __attribute__((unused)) const char *farkas_give_file(const char *text, size_t size)
{
    unsigned i = farkas_given_count++ % 8;

    sprintf(farkas_given_files[i].path, "file%u", i + 1);
    farkas_given_files[i].text = text;
    farkas_given_files[i].size = size;
    return farkas_given_files[i].path;
}

FILE *farkas_system_open(const char *path, const char *mode)
{
    unsigned i;

    for (i = 0; i < farkas_given_count && i < 8; i++) {
        if (mode[0] == 'r' && strchr(mode, '+') == NULL && strcmp(path, farkas_given_files[i].path) == 0) {
            return fmemopen((char *)(uintptr_t)farkas_given_files[i].text, farkas_given_files[i].size, "r");
        }
    }
    errno = ENOENT;
    return NULL;
}

int farkas_system_close(FILE *stream)
{
    return fclose(stream);
}

/* FNV-1a, for outputs that are too long to list. */
static __attribute__((unused)) unsigned long farkas_checksum(const void *data, size_t size)
{
    const unsigned char *next = data;
    uint32_t sum = 2166136261u;

    while (next != NULL && size-- > 0) {
        sum = (sum ^ *next++) * 16777619u;
    }
    return sum;
}

/* Stubs for the operating system: there are no files or variables, and time and chance repeat. */
#include <time.h>

static uint32_t farkas_chance;

long farkas_system_error(void)
{
    errno = ENOENT;
    return -1;
}

void *farkas_system_null(void)
{
    errno = ENOENT;
    return NULL;
}

long farkas_system_zero(void)
{
    return 0;
}

/* Descriptors are always ready. */
int farkas_system_ready(void)
{
    return 1;
}

struct farkas_descriptor { int number; short asked, ready; };

int farkas_system_poll(struct farkas_descriptor *all, unsigned long count)
{
    unsigned long i;

    for (i = 0; i < count; i++) {
        all[i].ready = all[i].asked & 5; /* POLLIN and POLLOUT */
    }
    return (int)count;
}

long farkas_system_random(void)
{
    farkas_chance = farkas_chance * 1103515245u + 12345;
    return (long)(farkas_chance >> 1);
}

long farkas_system_entropy(void *data, size_t size)
{
    memset(data, 0x5a, size);
    return (long)size;
}

time_t farkas_system_time(time_t *now)
{
    return now == NULL ? 1700000000 : (*now = 1700000000);
}

int farkas_system_day(time_t *now)
{
    *(long *)(now + 1) = 0;
    return farkas_system_time(now) < 0;
}

int farkas_system_clock(int which, time_t *now)
{
    (void)which;
    return farkas_system_day(now);
}

/* No generated test reaches the functions that this one replaces. */
void farkas_system_unexpected(void)
{
    abort();
}

static void farkas_reset(void)
{
    farkas_differences = 0;
    farkas_index = -1;
    errno = 0;
    farkas_chance = 0;
    farkas_given_count = 0;
    farkas_failing_count = 0;
    farkas_input_count = 0;
}
