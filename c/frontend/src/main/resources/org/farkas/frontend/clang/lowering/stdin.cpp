/* What precedes the calls that read C's streams. */
FARKAS_UNSUPPORTED(__farkas_other_file, "input from a FILE other than stdin")
extern "C" void __farkas_cxx_require_stdin(const void *stream, const void *input) {
  if (stream != input) {
    __farkas_other_file(stream);
  }
}

#ifdef _GLIBCXX_IOSTREAM
/* Tests give std::cin a text of its own, but a program's is shared with stdin. */
extern "C" void __farkas_presume(const char *) noexcept;
extern "C" void __farkas_cxx_after_cin() {
  if (__farkas_cxx_extractions != 0) {
    __farkas_presume("std::cin does not consume what stdin holds");
  }
}
#endif
