#include "printed.h"

#include <fcntl.h>

#include "descriptors.h"
#include "files.h"
#include "hash.h"
#include "language.h"
#include "model.h"
#include "observations.h"
#include "program.h"
#include "scenario.h"

enum { BUFFER_BYTES = 1 << 14 };

static struct printed {
  size_t size;
  uint32_t sum;
  byte start[MAX_TEXT];
} printed[STREAM_COUNT];

void take_printed(int stream, const char *text, size_t size) {
  struct printed *each = &printed[stream];
  /* The streams of a C++ program write to those of C. */
  if (stream >= COUT && is_in_program()) {
    fwrite(text, 1, size, stream == COUT ? stdout : stderr);
    return;
  }
  if (!observer.current) {
    return;
  }
  if (each->size < MAX_TEXT) {
    memcpy(each->start + each->size, text, MIN(size, MAX_TEXT - each->size));
  }
  each->sum = continued_checksum(each->size ? each->sum : FNV_OFFSET, (const byte *)text, size);
  each->size += size;
}

void prepare_streams(void) {
  static char buffers[2][BUFFER_BYTES];
  setvbuf(stdout, buffers[STDOUT], _IOFBF, BUFFER_BYTES);
  setvbuf(stderr, buffers[STDERR], _IOFBF, BUFFER_BYTES);
  clearerr(stdin);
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
  for (int i = 0; i < STREAM_COUNT; i++) {
    printed[i].size = 0;
  }
}

/* Returns the stream that has had text, or -1 unless there is exactly one. */
static int only_stream(void) {
  int count = 0;
  int found = 0;
  for (int i = 0; i < STREAM_COUNT; i++) {
    count += printed[i].size > 0;
    found = printed[i].size > 0 ? i : found;
  }
  return count == 1 ? found : -1;
}

void observe_printed(const struct step *step) {
  static const char *const names[] = {
      [STDOUT] = "stdout",  [STDERR] = "stderr",  [COUT] = "std::cout",
      [CERR] = "std::cerr", [CLOG] = "std::clog",
  };
  fflush(stdout);
  fflush(stderr);
  int stream = only_stream();
  if (stream < 0) {
    return;
  }
  const struct printed *all = &printed[stream];
  size_t size = MIN(all->size, MAX_TEXT);
  const byte *slash = memchr(all->start, '/', size);
  if (slash) {
    size = slash - all->start;
  }
  const byte *line_end = size < all->size ? memrchr(all->start, '\n', size) : 0;
  if (line_end) {
    size = line_end + 1 - all->start;
  }
  start_showing();
  show_bytes(all->start, size);
  struct observation *made =
      size > 0 && !step->quiet ? observe(step->id, PRINTS_PART, SHOWS_PRINTS, names[stream]) : 0;
  if (made) {
    made->number = size < all->size ? size : 0;
  }
}

void give_standard_input(const char *path) {
  redirect_stream(open(path, O_RDONLY), STDIN_FILENO);
}

void observe_program_output(int id) {
  for (int i = STDOUT; i <= STDERR && observer.current; i++) {
    if (i == STDOUT || printed[i].size > 0) {
      observe_file(id, i == STDOUT ? "stdout" : "stderr",
                   (text){printed[i].start, MIN(printed[i].size, MAX_TEXT)}, printed[i].size,
                   printed[i].sum);
    }
  }
}
