/*
 * The files that a test passes by their paths. They lie in memory, and can only be read. files.c
 * and files.cpp do the same in a suite.
 */
enum { MAX_FILES = 8, MAX_STREAMS = 256, WORK_PER_FILE = 1500 };

static struct file {
  char path[32];
  text contents;
} files[MAX_FILES];
static int file_count;
static FILE *streams[MAX_STREAMS]; /* all that the run has opened */
static int stream_count;
static const struct scenario *running;

#ifdef FARKAS_CPP
#define PATH_FORMAT "/proc/self/fd/%d"

/* The streams of C++ need a descriptor. */
static FILE *open_contents(text contents) {
  int file = memfd_create("farkas", 0);
  if (file < 0 || write(file, contents.bytes, contents.size) != contents.size) _exit(3);
  lseek(file, 0, SEEK_SET);
  run.work += WORK_PER_FILE;
  return fdopen(file, "r");
}
#else
#define PATH_FORMAT "file%d"

static FILE *open_contents(text contents) { return fmemopen((void *)(contents.bytes ?: (byte *)""), contents.size, "r"); }
#endif

/* The path varies with the layout, so no test depends on it. */
static char *make_file(struct step *step, int k) {
  struct argument *argument = &step->arguments[k];
  if (file_count == MAX_FILES) fail(UNUSABLE, 0);
  struct file *file = &files[file_count++];
  int size = sprintf(file->path, PATH_FORMAT, file_count + 3 * layout.spacing);
  file->contents = (text){argument->bytes, argument->size};
  argument->value = 0, step->times = 1, farkas_lengths[k] = size;
  return memcpy(allocate(size + 1, 16, 1), file->path, size + 1);
}

/* A parameter is a path if the library opens its text, and no other argument has that text. */
static void learn_path(const char *path) {
  struct parameter *found = 0;
  int size = strlen(path), count = 0;
  for (const struct step *step = running->steps; step <= running->steps + MIN(run.step, running->count - 1); step++) {
    FOR_PARAMETERS(step) {
      const struct argument *each = &step->arguments[k];
      struct parameter *parameter = parameter_of(step, k);
      if (parameter->role != DATA || each->mode != VALUE || each->size != size || memcmp(each->bytes, path, size)) continue;
      count++, found = operation_of(step)->sets_up ? 0 : parameter;
    }
  }
  if (size > 0 && count == 1 && found && found->type == TEXT_TYPE && found->constant && found->partner < 0 && !farkas_mutating) found->is_path = 1;
}

FILE *farkas_system_open(const char *path, const char *mode) {
  if (!run.active) return errno = ENOENT, NULL;
  __wrap_strlen(path), __wrap_strlen(mode);
  int reads = *mode == 'r' && !strchr(mode, '+');
  for (struct file *each = files; reads && each < files + file_count; each++) {
    if (strcmp(each->path, path)) continue;
    if (stream_count == MAX_STREAMS) fail(UNUSABLE, 0);
    FILE *stream = open_contents(each->contents);
    if (stream) streams[stream_count++] = stream;
    return stream;
  }
  if (reads) learn_path(path);
#ifdef FARKAS_CPP
  /* The suite has the real system, where only the empty path is sure to be missing. */
  if (*path) fail(UNUSABLE, 0);
#endif
  return errno = ENOENT, NULL;
}

int farkas_system_close(FILE *stream) {
  for (int i = 0; i < stream_count; i++) {
    if (streams[i] == stream) return close_stream(stream);
  }
  if (run.active) fail(UNUSABLE, 0);
  return _IO_fclose(stream);
}

static void reset_files(void) {
  while (stream_count > 0) _IO_fclose(streams[--stream_count]);
  file_count = 0;
}

#ifdef FARKAS_CPP
FILE *fopen(const char *path, const char *mode) __attribute__((alias("farkas_system_open")));
FILE *fopen64(const char *path, const char *mode) __attribute__((alias("farkas_system_open")));
int fclose(FILE *stream) __attribute__((alias("farkas_system_close")));

/* A file stream asks this for the bytes that are left. The sandbox would refuse, but a real run does not. */
int ioctl(int file, unsigned long request, ...) {
  if (run.active) fail(UNUSABLE, 0);
  return errno = EPERM, -1;
}
#endif
