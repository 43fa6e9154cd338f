#ifdef UNITY_SUPPORT_64
#define expect_unsigned(actual, expected) \
    TEST_ASSERT_EQUAL_HEX64_MESSAGE(expected, actual, farkas_where(#actual))
#else /* on most 32-bit targets */
#define expect_unsigned(actual, expected) \
    TEST_ASSERT_TRUE_MESSAGE((unsigned long long)(actual) == (unsigned long long)(expected), \
                             farkas_where(#actual " is not " #expected))
#endif
