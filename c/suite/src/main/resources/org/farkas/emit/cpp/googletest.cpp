#if GTEST_HAS_DEATH_TEST && !defined(FARKAS_ONE_PROCESS)
/* Runs a test in a process of its own, so that it finds the variables as the program starts. */
inline void farkas_child(void (*test)()) {
  test();
  const auto *result = ::testing::UnitTest::GetInstance()->current_test_info()->result();
  for (int i = 0; i < result->total_part_count(); i++) {
    const auto &part = result->GetTestPartResult(i);
    std::fprintf(stderr, "line %d: %s\n", part.line_number(), part.message());
  }
  std::exit(result->Failed() ? 1 : 0);
}

inline void farkas_alone(void (*test)()) {
  EXPECT_EXIT(farkas_child(test), ::testing::ExitedWithCode(0), "");
}
#else
/* In one process, only the first test finds the variables as the program starts. */
static void farkas_alone(void (*test)()) {
  static bool used;
  if (used) {
    GTEST_SKIP() << "needs its own process; run it with --gtest_filter";
  }
  used = true;
  test();
}
#endif
