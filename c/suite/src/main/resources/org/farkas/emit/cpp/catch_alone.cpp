/* Runs a test in its own process, so that it finds the variables as the program starts. Only an
   exception reports a failure from there, so use REQUIRE, and not CHECK. */
inline void farkas_alone(void (*test)()) {
  std::fflush(nullptr);
  pid_t child = fork();
  if (child == 0) {
    for (int each : {SIGABRT, SIGFPE, SIGILL, SIGSEGV}) signal(each, SIG_DFL);
    std::set_terminate([] { std::fflush(nullptr), _exit(1); });
    [&]() noexcept { test(); }();
    std::exit(0);
  }
  int status = 1;
  waitpid(child, &status, 0);
  CHECK(status == 0);
}
