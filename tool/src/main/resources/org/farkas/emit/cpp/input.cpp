/* Makes a text the standard input of this process. */
inline void farkas_input(const char *text, std::size_t size) {
  int ends[2];
  if (pipe(ends) != 0 || write(ends[1], text, size) < 0 || dup2(ends[0], 0) < 0) {
    std::abort();
  }
  close(ends[1]);
}
