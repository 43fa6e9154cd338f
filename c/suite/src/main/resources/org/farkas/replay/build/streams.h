/*
 * Streams among the inputs. The unit knows such a stream by the address of what can be read from it;
 * for the C library, a stream of its own is made that gives just that.
 */
enum { farkas_character = 0x100 };

struct farkas_source {
  const uint16_t *contents;
  int64_t position;
  void *stream;
};

struct farkas_source_functions {
  long (*read)(void *source, char *to, size_t size);
  long (*write)(void *source, const char *from, size_t size);
  int (*seek)(void *source, int64_t *offset, int from);
  int (*close)(void *source);
};

extern void *fopencookie(void *source, const char *mode, struct farkas_source_functions functions);

/* One for each stream of the inputs, mapped at the first use. */
static struct farkas_source *farkas_sources;
static uint64_t farkas_source_count;

static int64_t farkas_source_length(const struct farkas_source *source) {
  int64_t length = 0;
  while (source->contents[length] & farkas_character) {
    length++;
  }
  return length;
}

static long farkas_source_read(void *which, char *to, size_t size) {
  struct farkas_source *source = which;
  size_t done = 0;
  while (done < size && (source->contents[source->position] & farkas_character)) {
    to[done] = (char)source->contents[source->position];
    source->position++;
    done++;
  }
  return (long)done;
}

static int farkas_source_seek(void *which, int64_t *offset, int from) {
  struct farkas_source *source = which;
  int64_t length = farkas_source_length(source);
  int64_t to = *offset + (from == 1 ? source->position : from == 2 ? length : 0);
  if (to < 0 || to > length) {
    return -1;
  }
  source->position = to;
  *offset = to;
  return 0;
}

static int farkas_source_close(void *which) {
  ((struct farkas_source *)which)->stream = 0;
  return 0;
}

/* Called by the harness: the library's stream for one of the inputs'; 0 for all others. */
void *__farkas_stream(const void *stream) {
  for (uint64_t i = 0; i < farkas_stream_count; i++) {
    if (farkas_streams[i] != (uint64_t)stream) {
      continue;
    }
    if (farkas_source_count < farkas_stream_count) {
      farkas_sources = farkas_map(0, farkas_stream_count * sizeof *farkas_sources, farkas_map_private);
      if (farkas_sources == 0) {
        farkas_die(farkas_end_memory);
      }
      farkas_source_count = farkas_stream_count;
    }
    struct farkas_source *source = &farkas_sources[i];
    if (source->stream == 0) {
      struct farkas_source_functions functions = {
          farkas_source_read, 0, farkas_source_seek, farkas_source_close};
      source->contents = stream;
      source->stream = fopencookie(source, "r", functions);
    }
    return source->stream;
  }
  return 0;
}

#ifdef FARKAS_SEARCH
extern void *stdin;
extern void __fpurge(void *stream);
extern void clearerr_unlocked(void *stream);
extern int _IO_fclose(void *stream); /* fclose may be a stub */

static void farkas_close_streams(void) {
  for (uint64_t i = 0; i < farkas_source_count; i++) {
    if (farkas_sources[i].stream != 0) {
      _IO_fclose(farkas_sources[i].stream);
      farkas_work += 1000;
    }
    farkas_sources[i].position = 0;
  }
}

/* In a batch, standard input is a stream over its object, so that each run reads it anew. */
static void farkas_rewind_input(void) {
  static struct farkas_source source;
  if (farkas_text == 0) {
    return;
  }
  if (source.stream == 0) {
    struct farkas_source_functions functions = {farkas_source_read, 0, 0, 0};
    source.contents = farkas_text;
    source.stream = fopencookie(&source, "r", functions);
  }
  source.position = 0;
  stdin = source.stream;
  __fpurge(stdin);
  clearerr_unlocked(stdin);
}
#endif
