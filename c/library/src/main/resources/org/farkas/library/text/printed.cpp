#include <fcntl.h>
#include <iostream>
#include <unistd.h>

/* Returns what a call writes to a stream, which starts with its default format. */
template <typename Call> std::string farkas_printed(std::ostream &stream, Call call) {
  std::ostringstream text;
  struct Restore {
    std::ostream &stream;
    std::streambuf *buffer;
    ~Restore() { stream.rdbuf(buffer); }
  } restore = {stream, stream.rdbuf(text.rdbuf())};
  stream.flags(text.flags());
  stream.precision(text.precision());
  stream.fill(text.fill());
  call();
  return text.str();
}

/* The same for stdout or stderr, up to 4096 bytes. */
template <typename Call> std::string farkas_printed(FILE *stream, Call call) {
  struct Restore {
    FILE *stream;
    int descriptor, ends[2];
    ~Restore() { std::fflush(stream), dup2(descriptor, fileno(stream)), close(descriptor), close(ends[0]), close(ends[1]); }
  } restore = {stream, dup(fileno(stream)), {-1, -1}};
  if (pipe(restore.ends) != 0) return "(no pipe)";
  for (int end : restore.ends) fcntl(end, F_SETFL, O_NONBLOCK);
  std::fflush(stream);
  dup2(restore.ends[1], fileno(stream));
  call();
  std::fflush(stream);
  std::clearerr(stream);
  char text[4096];
  ssize_t size = read(restore.ends[0], text, sizeof text);
  return std::string(text, size > 0 ? size : 0);
}
