#include "printed.h"

#include "language.h"
#include "model.h"
#include "observations.h"
#include "scenario.h"

static struct {
  unsigned streams; /* Each stream that has had text has a bit. */
  size_t size;
  byte start[MAX_TEXT];
} printed;

static void take_printed(int stream, const char *text, size_t size) {
  if (printed.size < MAX_TEXT) {
    memcpy(printed.start + printed.size, text, MIN(size, MAX_TEXT - printed.size));
  }
  printed.streams |= 1 << stream;
  printed.size += size;
}

static ssize_t write_printed(void *stream, const char *text, size_t size) {
  take_printed((long)stream, text, size);
  return size;
}

void redirect_output(void) {
  stdout = fopencookie((void *)STDOUT, "w", (cookie_io_functions_t){.write = write_printed});
  stderr = fopencookie((void *)STDERR, "w", (cookie_io_functions_t){.write = write_printed});
  farkas_reset_streams(take_printed);
}

int only_prints(const struct step *step) {
  return language.suite_checks_printing && step->times == 1
         && parameter_of(step, RESULT)->role == NOTHING && is_pure(operation_of(step));
}

void forget_printed(void) {
  fflush(stdout);
  fflush(stderr);
  farkas_reset_streams(take_printed);
  printed.streams = 0;
  printed.size = 0;
}

void observe_printed(const struct step *step) {
  fflush(stdout);
  fflush(stderr);
  size_t size = MIN(printed.size, MAX_TEXT);
  const byte *slash = memchr(printed.start, '/', size);
  if (slash) {
    size = slash - printed.start;
  }
  const byte *line_end = size < printed.size ? memrchr(printed.start, '\n', size) : 0;
  if (line_end) {
    size = line_end + 1 - printed.start;
  }
  if (size == 0 || __builtin_popcount(printed.streams) != 1) {
    return;
  }
  observe(step->id, PRINTS_PART, WHOLE, PRINTS,
          2 * __builtin_ctz(printed.streams) + (size < printed.size), printed.start, size);
}
