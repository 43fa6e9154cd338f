#include <iostream>

extern "C" int farkas_other_main(int count, char **words, char **variables);

/* A framework may redirect the standard streams, and an earlier test may change their format. */
static std::ios *const farkas_streams[] = {&std::cin, &std::cout, &std::cerr, &std::clog};
static std::streambuf *const farkas_buffers[] = {std::cin.rdbuf(), std::cout.rdbuf(), std::cerr.rdbuf(), std::clog.rdbuf()};

/* An exception that leaves main() ends the program, and does not return to the test. */
static int farkas_start_main(int count, char **words, char **variables) noexcept {
  for (int i = 0; i < 4; i++) {
    std::ios &stream = *farkas_streams[i];
    stream.rdbuf(farkas_buffers[i]);
    stream.flags(std::ios::dec | std::ios::skipws | (stream.flags() & std::ios::unitbuf));
    stream.precision(6);
    stream.fill(' ');
  }
  return farkas_other_main(count, words, variables);
}
