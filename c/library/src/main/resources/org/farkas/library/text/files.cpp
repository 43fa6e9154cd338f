#include <sys/mman.h>
#include <unistd.h>

inline const char *farkas_give_file(const char *text, std::size_t size) {
  static struct { int descriptor; char path[32]; } files[8];
  static unsigned count;
  auto &file = files[count % 8];
  if (count++ >= 8) close(file.descriptor);
  file.descriptor = memfd_create("farkas", 0);
  if (write(file.descriptor, text, size) != static_cast<ssize_t>(size)) std::abort();
  std::snprintf(file.path, sizeof file.path, "/proc/self/fd/%d", file.descriptor);
  return file.path;
}

/* Returns the path of a file in memory that holds a string literal. The last eight files exist. */
template <std::size_t size> const char *farkas_file_with(const char (&text)[size]) { return farkas_give_file(text, size - 1); }
