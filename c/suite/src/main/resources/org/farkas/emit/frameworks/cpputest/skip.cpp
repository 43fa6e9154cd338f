/* Tests that need their own process are ignored where fork() is not available. */
#if FARKAS_PROCESSES
#define farkas_test(group, name) TEST(group, name)
#define farkas_test_c_wrapper(group, name) TEST_C_WRAPPER(group, name)
#else
#define farkas_test(group, name) IGNORE_TEST(group, name)
#define farkas_test_c_wrapper(group, name) IGNORE_TEST(group, name) {}
#endif
