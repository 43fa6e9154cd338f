#include <setjmp.h>
#include <stdarg.h>
#include FRAMEWORK_HEADER
static void (*row_test)(void);
static inline void row_run_test(void **state) { int before = row_failures; (void)state; row_test(); assert_int_equal(row_failures, before); }
#define RUN_ROWS(test) do { \
    const struct CMUnitTest one[] = {{#test, row_run_test, NULL, NULL, NULL}}; \
    row_test = test; \
    row_failures += cmocka_run_group_tests_name(#test, one, NULL, NULL) > row_failures; \
} while (0)
