/* What the library prints. A test checks it only if a call does nothing else, and uses one stream. */

/* As EngineOutput.STREAMS. */
enum { STDOUT, STDERR, COUT, CERR, CLOG };

static struct {
  unsigned streams; /* a bit for each that has had text */
  size_t size;
  byte start[MAX_TEXT];
} printed;

static void take_printed(int stream, const char *text, size_t size) {
  if (printed.size < MAX_TEXT) memcpy(printed.start + printed.size, text, MIN(size, MAX_TEXT - printed.size));
  printed.streams |= 1 << stream, printed.size += size;
}

static ssize_t write_printed(void *stream, const char *text, size_t size) { return take_printed((long)stream, text, size), size; }

static void redirect_output(void) {
  stdout = fopencookie((void *)STDOUT, "w", (cookie_io_functions_t){0, write_printed});
  stderr = fopencookie((void *)STDERR, "w", (cookie_io_functions_t){0, write_printed});
  farkas_reset_streams(take_printed);
}

/* In C, direct tests check printed text. */
static int only_prints(const struct step *step) {
  return SUITE_CHECKS_PRINTING && step->times == 1 && parameter_of(step, RESULT)->role == NOTHING && is_pure(operation_of(step));
}

static void forget_printed(void) {
  fflush(stdout), fflush(stderr), farkas_reset_streams(take_printed);
  printed.streams = printed.size = 0;
}

/* A long text is cut after a line. So is one with a path, which depends on the build. */
static void observe_printed(const struct step *step) {
  fflush(stdout), fflush(stderr);
  size_t size = MIN(printed.size, MAX_TEXT);
  const byte *slash = memchr(printed.start, '/', size);
  if (slash) size = slash - printed.start;
  const byte *line_end = size < printed.size ? memrchr(printed.start, '\n', size) : 0;
  if (line_end) size = line_end + 1 - printed.start;
  if (size == 0 || __builtin_popcount(printed.streams) != 1) return;
  observe(step->id, RESULT + 3, WHOLE, PRINTS, 2 * __builtin_ctz(printed.streams) + (size < printed.size), printed.start, size);
}
