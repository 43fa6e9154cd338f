/* Runs a test in a process of its own, so that it finds the variables as the program starts. */
inline void farkas_alone(void (*test)()) {
  EXPECT_EXIT(
      {
        test();
        std::fflush(nullptr);
        _exit(::testing::Test::HasFailure() ? 1 : 0);
      },
      ::testing::ExitedWithCode(0), "");
}
