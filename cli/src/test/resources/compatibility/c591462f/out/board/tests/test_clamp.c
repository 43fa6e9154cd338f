/*
 * Tests of ../../../board/clamp.c, written by Farkas.
 *
 * The expected values record what the code did when this file was generated.
 * A failing test means that the behaviour has changed, not that it is wrong.
 *
 * Build and run in this folder; clang takes the same flags as gcc:
 *     gcc -D__APCS_32__ -D__ARMEL__ -D__ARM_32BIT_STATE -D__ARM_ARCH=7 -D__ARM_ARCH_7M__ -D__ARM_ARCH_EXT_IDIV__ -D__ARM_ARCH_ISA_THUMB=2 -D__ARM_ARCH_PROFILE=77 -D__ARM_EABI__ -D__ARM_FEATURE_CLZ -D__ARM_FEATURE_COPROC=0xf -D__ARM_FEATURE_IDIV -D__ARM_FEATURE_LDREX=0x7 -D__ARM_FEATURE_QBIT -D__ARM_FEATURE_SAT -D__ARM_FEATURE_UNALIGNED -D__ARM_PCS -D__ARM_SIZEOF_MINIMAL_ENUM -D__ARM_SIZEOF_WCHAR_T=4 -D__SOFTFP__ -D__THUMBEL__ -D__THUMB_INTERWORK__ -D__VFP_FP__ -D__arm -D__arm__ -D__thumb2__ -D__thumb__ -m32 -funsigned-char -fshort-enums -Ulinux -Uunix -Ui386 -msse2 -mfpmath=sse -O0 -ffp-contract=off -o test_clamp test_clamp.c -lm
 *     ./test_clamp      runs all tests, each in its own process
 *     ./test_clamp 3    runs only test 3, without fork(), for debugging
 *
 * Where fork() is available, tests are isolated and may exit, abort or hang.
 * Without fork(), or with -DFARKAS_ONE_PROCESS, all tests run in one process. Tests
 * that end it are then skipped, and so are tests that need the initial value of a
 * variable that an earlier test uses. -DFARKAS_ONLY=3 runs only test 3.
 *
 * A cross-compiler builds this file for a board: see 'farkas run --help'.
 */

/* Without an operating system, or with -DFARKAS_BOARD=1, the suite runs on a board. */
#if defined(FARKAS_BOARD) ? FARKAS_BOARD \
    : !(defined(__unix__) || defined(__linux__) || defined(__APPLE__) || defined(_WIN32))
#define FARKAS_FREESTANDING
#endif

/* The source under test. */
#include "../../../board/clamp.c"

#include "farkas_test.h"

/* Resets the state of the previous test. Each test sets the file-scope variables itself. */
static void farkas_reset(void)
{
    farkas_differences = 0;
    farkas_index = -1;
}

static void test_clamp_returns_LIMIT_when_value_gt_LIMIT(void)
{
    int result = clamp(LIMIT + 1);

    expect_int(result, LIMIT);
}

static void test_clamp_returns_3_when_value_le_LIMIT(void)
{
    int result = clamp(3);

    expect_int(result, 3);
}

#define FARKAS_TEST_THAT(test, end, code) FARKAS_ROW(#test, test, end, code)
#define FARKAS_TEST(test) FARKAS_ROW(#test, test, FARKAS_RETURNS, 0)
static const struct farkas_test farkas_tests[] = {
    FARKAS_TEST(test_clamp_returns_LIMIT_when_value_gt_LIMIT),
    FARKAS_TEST(test_clamp_returns_3_when_value_le_LIMIT),
};

int main(int argc, char **argv)
{
    return farkas_main(farkas_tests, sizeof farkas_tests / sizeof farkas_tests[0], argc, argv);
}
