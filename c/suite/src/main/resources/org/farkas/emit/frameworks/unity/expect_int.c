#ifdef UNITY_SUPPORT_64
#define expect_int(actual, expected) \
    TEST_ASSERT_EQUAL_INT64_MESSAGE(expected, actual, farkas_where(#actual))
#else /* on most 32-bit targets */
#define expect_int(actual, expected) \
    TEST_ASSERT_TRUE_MESSAGE((long long)(actual) == (long long)(expected), \
                             farkas_where(#actual " is not " #expected))
#endif
