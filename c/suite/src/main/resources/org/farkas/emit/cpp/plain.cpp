/* What the tests need of a framework. Each test runs in a process of its own; the output is TAP. */
static bool farkas_failed;

inline void farkas_check(bool holds, int line, const char *text) {
  if (!holds) {
    std::printf("# line %d: expected %s\n", line, text);
    farkas_failed = true;
  }
}

inline bool farkas_same_text(const char *actual, const char *expected) {
  return actual && std::strcmp(actual, expected) == 0;
}

#define EXPECT_TRUE(condition) farkas_check((condition), __LINE__, #condition)
#define EXPECT_FALSE(condition) farkas_check(!(condition), __LINE__, "not " #condition)
#define EXPECT_EQ(actual, expected) \
  farkas_check((actual) == (expected), __LINE__, #actual " == " #expected)
#define EXPECT_NEAR(actual, expected, tolerance) \
  farkas_check(std::fabs((actual) - (expected)) <= (tolerance), __LINE__, #actual " near " #expected)
#define EXPECT_STREQ(actual, expected) \
  farkas_check(farkas_same_text(actual, expected), __LINE__, #actual " == " #expected)
#define ASSERT_TRUE(condition) EXPECT_TRUE(condition); if (farkas_failed) return
#define ASSERT_FALSE(condition) EXPECT_FALSE(condition); if (farkas_failed) return
#define ASSERT_EQ(actual, expected) EXPECT_EQ(actual, expected); if (farkas_failed) return
#define EXPECT_THROW(statement, type)                            \
  try {                                                          \
    statement;                                                   \
    farkas_check(false, __LINE__, "an exception");               \
  } catch (type const &) {                                       \
  } catch (...) {                                                \
    farkas_check(false, __LINE__, "an exception of type " #type); \
  }
#define EXPECT_ANY_THROW(statement)                \
  try {                                            \
    statement;                                     \
    farkas_check(false, __LINE__, "an exception"); \
  } catch (...) {                                  \
  }

inline int farkas_run(int number, const char *name, void (*test)()) {
  std::fflush(nullptr);
  pid_t child = fork();
  if (child == 0) {
    alarm(10);
    test();
    std::exit(farkas_failed ? 1 : 0);
  }
  int status = 1;
  bool passed = child > 0 && waitpid(child, &status, 0) == child && status == 0;
  if ((status & 0x7f) == 14) std::printf("\n# killed by signal 14: timed out");
  std::printf("\n%s %d - %s\n", passed ? "ok" : "not ok", number, name);
  return passed ? 0 : 1;
}
