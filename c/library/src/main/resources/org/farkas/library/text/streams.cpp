/* An unbuffered stream on memory. */
inline FILE *farkas_open_memory(void *data, std::size_t size, const char *mode) {
  FILE *stream = fmemopen(data, size, mode);
  std::setbuf(stream, nullptr);
  return stream;
}
