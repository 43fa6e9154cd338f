/* A test's stdin comes from a pipe. Each test has a process of its own, so nothing is buffered. */
template <std::size_t size> void farkas_standard_input(const char (&text)[size]) {
  int ends[2];
  if (pipe(ends) != 0 || write(ends[1], text, size - 1) != ssize_t(size - 1) ||
      dup2(ends[0], 0) != 0) {
    std::abort();
  }
  close(ends[0]);
  close(ends[1]);
}
