#include "files.h"

#include "faults.h"
#include "feedback.h"
#include "heap.h"
#include "interceptors.h"
#include "language.h"
#include "model.h"
#include "scenario.h"
#include "streams.h"
#include "switches.h"
#include "thunks.h"

enum { MAX_FILES = 8, MAX_STREAMS = 256, MAX_PATH = 32 };

struct file {
  char path[MAX_PATH];
  text contents;
};

static struct file files[MAX_FILES];
static int file_count;

/* The run has opened these streams. */
static FILE *streams[MAX_STREAMS];
static int stream_count;

char *make_file(struct step *step, int k) {
  struct argument *argument = &step->arguments[k];
  if (file_count == MAX_FILES) {
    fail(UNUSABLE, 0);
  }
  struct file *file = &files[file_count++];
  int size = sprintf(file->path, path_format, file_count + 3 * layout.spacing);
  file->contents = (text){argument->bytes, argument->size};
  argument->value = 0;
  step->times = 1;
  farkas_lengths[k] = size;
  return memcpy(allocate(size + 1, MALLOC_ALIGNMENT, 1), file->path, size + 1);
}

/* A parameter is a path if the library opens its text, and no other argument has that text. */
static void learn_path(const char *path) {
  struct parameter *found = 0;
  int size = strlen(path);
  int count = 0;
  for (const struct step *step = run.scenario->steps;
       step <= run.scenario->steps + MIN(run.step, run.scenario->count - 1); step++) {
    FOR_PARAMETERS(step) {
      const struct argument *each = &step->arguments[k];
      struct parameter *parameter = parameter_of(step, k);
      if (parameter->role != DATA || each->mode != VALUE || each->size != size
          || memcmp(each->bytes, path, size)) {
        continue;
      }
      count++;
      found = operation_of(step)->sets_up ? 0 : parameter;
    }
  }
  if (size > 0 && count == 1 && found && found->type == TEXT_TYPE && found->constant
      && found->partner < 0 && !farkas_mutating) {
    found->is_path = 1;
  }
}

EXPORTED FILE *farkas_system_open(const char *path, const char *mode) {
  if (!run.active) {
    errno = ENOENT;
    return NULL;
  }
  __wrap_strlen(path);
  __wrap_strlen(mode);
  int reads = *mode == 'r' && !strchr(mode, '+');
  for (struct file *each = files; reads && each < files + file_count; each++) {
    if (strcmp(each->path, path)) {
      continue;
    }
    if (stream_count == MAX_STREAMS) {
      fail(UNUSABLE, 0);
    }
    FILE *stream = open_contents(each->contents);
    if (stream) {
      streams[stream_count++] = stream;
    }
    return stream;
  }
  if (reads) {
    learn_path(path);
  }
  /* A C++ suite has the real system, where only the empty path is sure to be missing. */
  if (language.is_cpp && *path) {
    fail(UNUSABLE, 0);
  }
  errno = ENOENT;
  return NULL;
}

EXPORTED int farkas_system_close(FILE *stream) {
  for (int i = 0; i < stream_count; i++) {
    if (streams[i] == stream) {
      return close_stream(stream);
    }
  }
  if (run.active) {
    fail(UNUSABLE, 0);
  }
  return _IO_fclose(stream);
}

void reset_files(void) {
  while (stream_count > 0) {
    _IO_fclose(streams[--stream_count]);
  }
  file_count = 0;
}
