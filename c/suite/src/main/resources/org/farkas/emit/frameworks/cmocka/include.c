#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <cmocka.h>
#undef expect_double /* cmocka 2.0 has a macro of this name for mocks */
