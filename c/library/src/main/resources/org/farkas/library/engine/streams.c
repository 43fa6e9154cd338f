#include "streams.h"

#include "faults.h"
#include "interceptors.h"
#include "shadow.h"

/* glibc keeps a list of the open streams, and can close a stream without freeing it. */
FILE *_IO_iter_begin(void);
int _IO_file_close_it(FILE *stream);

/* glibc has a version of scanf for each edition of C. Older releases lack the last. */
int scan_as_c89(FILE *, const char *, va_list) __asm__("vfscanf");
int scan_as_c99(FILE *, const char *, va_list) __asm__("__isoc99_vfscanf");
int scan_as_c23(FILE *, const char *, va_list) __asm__("__isoc23_vfscanf") __attribute__((weak));

/* These are bits of the flags of a stream in glibc. */
enum { STREAM_MAGIC = 0xfbad, HAS_FILE_BUFFER = 0x2000, NO_READS_OR_WRITES = 0xc };

enum { MAX_CLOSED = 64 };

static struct {
  int count;
  FILE *all[MAX_CLOSED];
} closed;

int is_open_stream(const FILE *stream) {
  return (!in_heap(stream) || is_valid(stream)) && (unsigned)stream->_flags >> 16 == STREAM_MAGIC
         && (stream->_flags & NO_READS_OR_WRITES) != NO_READS_OR_WRITES;
}

/* Ends the run unless the stream is open. */
static FILE *open_stream(FILE *stream) {
  if (!stream || !is_open_stream(stream)) {
    fail(stream ? UNDEFINED : NULL_POINTER, 0);
  }
  return stream;
}

/* The stream keeps its memory, so that no later one gets its address and hides a stale pointer. */
EXPORTED int __wrap_fclose(FILE *stream) {
  if (in_heap(open_stream(stream)) || !(stream->_flags & HAS_FILE_BUFFER)
      || closed.count == MAX_CLOSED || stream == stdin || stream == stdout || stream == stderr) {
    return fclose(stream);
  }
  closed.all[closed.count++] = stream;
  return _IO_file_close_it(stream);
}

void free_all_streams(void) {
  for (FILE *each = _IO_iter_begin(), *next; each; each = next) {
    next = each->_chain;
    if (each != stdin && each != stdout && each != stderr) {
      fclose(each);
    }
  }
  while (closed.count > 0) {
    free(closed.all[--closed.count]);
  }
}

/* C requires a valid pointer even for no bytes. */
static void check_buffer(const void *start, size_t size) {
  if ((const byte *)start < __executable_start) {
    fail(size ? NULL_POINTER : UNDEFINED, 0);
  }
  check(start, size);
}

/* Texts that the C library has allocated have no shadow memory. */
static void check_printed_text(const char *text, size_t limit) {
  if (!text) {
    fail(UNDEFINED, 0);
  }
  if (in_heap(text) || in_program(text) || (size_t)(stack_top - (byte *)text) < STACK_BYTES) {
    text_length(text, limit);
  }
}

/* Checks the texts that a format prints, up to the first conversion that standard C lacks. */
static void check_format(const char *format, va_list arguments) {
  static const char digits[] = "0123456789";
  va_list rest;
  va_copy(rest, arguments);
  for (const char *at = strchr(format, '%'); at; at = strchr(at + 1, '%')) {
    int precision = -1;
    at += 1 + strspn(at + 1, "-+ #0");
    if (*at == '*') {
      va_arg(rest, int);
    }
    at += *at == '*' ? 1 : strspn(at, digits);
    if (*at == '.') {
      at++;
      precision = *at == '*' ? va_arg(rest, int) : atoi(at);
      at += *at == '*' ? 1 : strspn(at, digits);
    }
    const char *modifier = at;
    at += strspn(at, "hljztL");
    if (!*at) {
      break;
    }
    if (*at == 's' && at == modifier) {
      check_printed_text(va_arg(rest, const char *), precision < 0 ? HEAP_BYTES : precision);
    } else if (strchr("diouxXcspn", *at)) {
      va_arg(rest, long);
    } else if (strchr("aAeEfFgG", *at) && *modifier == 'L') {
      va_arg(rest, long double);
    } else if (strchr("aAeEfFgG", *at)) {
      va_arg(rest, double);
    } else if (*at != '%') {
      break;
    }
  }
  va_end(rest);
}

EXPORTED size_t __wrap_fread(void *to, size_t size, size_t count, FILE *stream) {
  check_buffer(to, size * count);
  return fread(to, size, count, open_stream(stream));
}

EXPORTED size_t __wrap_fwrite(const void *from, size_t size, size_t count, FILE *stream) {
  check_buffer(from, size * count);
  return fwrite(from, size, count, open_stream(stream));
}

EXPORTED char *__wrap_fgets(char *to, int size, FILE *stream) {
  check_buffer(to, MAX(size, 0));
  return fgets(to, size, open_stream(stream));
}

EXPORTED int __wrap_fputs(const char *text, FILE *stream) {
  __wrap_strlen(text);
  return fputs(text, open_stream(stream));
}

EXPORTED int __wrap_puts(const char *text) {
  check_buffer(text, 1);
  check_printed_text(text, HEAP_BYTES);
  return puts(text);
}

EXPORTED int __wrap_vfprintf(FILE *stream, const char *format, va_list arguments) {
  check_buffer(format, 1);
  check_format(format, arguments);
  return vfprintf(open_stream(stream), format, arguments);
}

EXPORTED int __wrap_vprintf(const char *format, va_list arguments) {
  return __wrap_vfprintf(stdout, format, arguments);
}

EXPORTED int __wrap_fprintf(FILE *stream, const char *format, ...) {
  WITH_ARGUMENTS(__wrap_vfprintf(stream, format, arguments));
}

EXPORTED int __wrap_printf(const char *format, ...) {
  WITH_ARGUMENTS(__wrap_vfprintf(stdout, format, arguments));
}

EXPORTED int __wrap_vfscanf(FILE *stream, const char *format, va_list arguments) {
  return scan_as_c89(open_stream(stream), format, arguments);
}

EXPORTED int __wrap___isoc99_vfscanf(FILE *stream, const char *format, va_list arguments) {
  return scan_as_c99(open_stream(stream), format, arguments);
}

EXPORTED int __wrap___isoc23_vfscanf(FILE *stream, const char *format, va_list arguments) {
  return scan_as_c23(open_stream(stream), format, arguments);
}

EXPORTED int __wrap_fscanf(FILE *stream, const char *format, ...) {
  WITH_ARGUMENTS(__wrap_vfscanf(stream, format, arguments));
}

EXPORTED int __wrap___isoc99_fscanf(FILE *stream, const char *format, ...) {
  WITH_ARGUMENTS(__wrap___isoc99_vfscanf(stream, format, arguments));
}

EXPORTED int __wrap___isoc23_fscanf(FILE *stream, const char *format, ...) {
  WITH_ARGUMENTS(__wrap___isoc23_vfscanf(stream, format, arguments));
}

EXPORTED int __wrap_fgetc(FILE *stream) {
  return fgetc(open_stream(stream));
}

EXPORTED int __wrap_getc(FILE *stream) {
  return getc(open_stream(stream));
}

EXPORTED int __wrap_ungetc(int character, FILE *stream) {
  return ungetc(character, open_stream(stream));
}

EXPORTED int __wrap_fputc(int character, FILE *stream) {
  return fputc(character, open_stream(stream));
}

EXPORTED int __wrap_putc(int character, FILE *stream) {
  return putc(character, open_stream(stream));
}

EXPORTED int __wrap_fflush(FILE *stream) {
  return fflush(stream ? open_stream(stream) : NULL);
}

EXPORTED int __wrap_feof(FILE *stream) {
  return feof(open_stream(stream));
}

EXPORTED int __wrap_ferror(FILE *stream) {
  return ferror(open_stream(stream));
}

EXPORTED void __wrap_clearerr(FILE *stream) {
  clearerr(open_stream(stream));
}

EXPORTED void __wrap_rewind(FILE *stream) {
  rewind(open_stream(stream));
}

EXPORTED int __wrap_fseek(FILE *stream, long offset, int from) {
  return fseek(open_stream(stream), offset, from);
}

EXPORTED int __wrap_fseeko(FILE *stream, off_t offset, int from) {
  return fseeko(open_stream(stream), offset, from);
}

EXPORTED int __wrap_fseeko64(FILE *stream, off64_t offset, int from) {
  return fseeko64(open_stream(stream), offset, from);
}

EXPORTED long __wrap_ftell(FILE *stream) {
  return ftell(open_stream(stream));
}

EXPORTED off_t __wrap_ftello(FILE *stream) {
  return ftello(open_stream(stream));
}

EXPORTED off64_t __wrap_ftello64(FILE *stream) {
  return ftello64(open_stream(stream));
}
