static void farkas_show_finding(int number, const char *name, void (*calls)()) {
  std::printf("finding %d - %s\n", number, name);
  std::fflush(nullptr);
  pid_t child = fork();
  if (child == 0) {
    alarm(10);
    calls();
    _exit(0);
  }
  waitpid(child, nullptr, 0);
}
