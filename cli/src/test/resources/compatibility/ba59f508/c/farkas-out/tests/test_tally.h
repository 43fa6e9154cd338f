/* The stubs and helpers of test_tally.c, written by Farkas. */

#define FARKAS_SOURCE_PRINTS
#define FARKAS_WRAP_ALLOCATIONS
#include "farkas_test.h"

/* Opens a temporary stream. It is discarded after the test. */
static FILE *farkas_stream(void)
{
#ifdef FARKAS_FREESTANDING
    return stderr;
#else
    FILE *stream = tmpfile();

    return stream != NULL ? stream : stderr;
#endif
}

#define malloc farkas_malloc
#define realloc farkas_realloc
#define free farkas_free
#define fclose farkas_stub_fclose
#define fopen farkas_stub_fopen
/*
 * Stubs for functions that have no source here. Each counts its calls, and records the arguments
 * of the first 16. A call returns and writes what its row in the test's plan says.
 * Calls beyond the plan return zero and write nothing.
 */

/* Stub for fclose(). */
struct fclose_call {
    int returns;
};
static const struct fclose_call *fclose_plan;
static int fclose_planned, fclose_calls;
static struct { const void *stream; } fclose_arguments[16];

int fclose(FILE *stream)
{
    static const struct fclose_call nothing;
    const struct fclose_call *farkas_call = &nothing;

    if (fclose_calls < fclose_planned) {
        farkas_call = &fclose_plan[fclose_calls];
    }
    if (fclose_calls < 16) {
        fclose_arguments[fclose_calls].stream = (const void *)stream;
    }
    fclose_calls++;
    return farkas_call->returns;
}

/* Stub for fopen(). */
struct fopen_call {
    FILE *returns;
};
static const struct fopen_call *fopen_plan;
static int fopen_planned, fopen_calls;
static struct {
    const void *filename;
    char filename_text[60];
    const void *modes;
    char modes_text[60];
} fopen_arguments[16];

FILE *fopen(const char *filename, const char *modes)
{
    static const struct fopen_call nothing;
    const struct fopen_call *farkas_call = &nothing;

    if (fopen_calls < fopen_planned) {
        farkas_call = &fopen_plan[fopen_calls];
    }
    if (fopen_calls < 16) {
        fopen_arguments[fopen_calls].filename = (const void *)filename;
        farkas_keep_text(
                fopen_arguments[fopen_calls].filename_text,
                sizeof fopen_arguments[fopen_calls].filename_text, (const char *)filename);
        fopen_arguments[fopen_calls].modes = (const void *)modes;
        farkas_keep_text(
                fopen_arguments[fopen_calls].modes_text,
                sizeof fopen_arguments[fopen_calls].modes_text, (const char *)modes);
    }
    fopen_calls++;
    return farkas_call->returns;
}

/* Resets the state of the previous test. Each test sets the file-scope variables itself. */
static void farkas_reset(void)
{
    farkas_differences = 0;
    farkas_index = -1;
    fclose_calls = fclose_planned = 0;
    fopen_calls = fopen_planned = 0;
    farkas_failing_count = 0;
    farkas_allocations = 0;
    farkas_input_count = 0;
}
