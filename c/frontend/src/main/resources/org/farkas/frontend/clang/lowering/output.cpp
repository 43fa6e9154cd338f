/* Output streams. A string stream collects text and integers in the default format; all other
   output is ignored. OutputStreams puts the calls of __farkas_cxx_insert_* into the program. */
#if defined(_GLIBCXX_ISTREAM) || defined(_GLIBCXX_OSTREAM)
/* Entries pass string streams to units. */
#pragma push_macro("min")
#pragma push_macro("max")
#undef min
#undef max
#include <sstream>
#pragma pop_macro("min")
#pragma pop_macro("max")

namespace __farkas_output {
FARKAS_UNSUPPORTED(unknown_text, "str() of a stream with a long text, a format or a floating-point number")

/* Inline code reads only the offset of the virtual base, and calls destructors. */
struct Table {
  long base, top, type;
  void (*destroy)(void *), (*release)(void *);
};
static const Table collecting = {sizeof(void *), 0, 0, __farkas_cxx_nothing, __farkas_cxx__ZdlPv};
static const Table ignoring = {sizeof(void *), 0, 0, __farkas_cxx_nothing, __farkas_cxx__ZdlPv};

struct Stream {
  const void *table;
  /* Beyond the room, the text is unknown. */
  unsigned long size;
  char text[40 * sizeof(void *)];
};
struct Both {
  const void *input[2];
  Stream output;
};
struct Standard {
  const void *table, *base;
};
static_assert(sizeof(Stream) <= sizeof(std::ostringstream) && sizeof(Both) <= sizeof(std::stringstream), "");

static bool collects(Stream *stream) noexcept { return stream->table == &collecting.destroy; }

static void put(Stream *stream, char character) noexcept {
  if (stream->size < sizeof stream->text) {
    stream->text[stream->size] = character;
  }
  stream->size++;
}

template <typename Unsigned> void digits(Stream *stream, Unsigned value) noexcept {
  if (value >= 10) {
    digits(stream, value / 10);
  }
  put(stream, '0' + value % 10);
}

template <typename Unsigned, typename T> void number(Stream *stream, T value) noexcept {
  if (collects(stream)) {
    if (value < 0) {
      put(stream, '-');
    }
    digits<Unsigned>(stream, value < 0 ? -Unsigned(value) : value);
  }
}

extern "C" {
extern const Standard __farkas_cxx__ZSt4cout = {&ignoring.destroy, nullptr};
extern const Standard __farkas_cxx__ZSt4cerr = {&ignoring.destroy, nullptr};
extern const Standard __farkas_cxx__ZSt4clog = {&ignoring.destroy, nullptr};

void __farkas_cxx_output_stream(Stream *stream) noexcept {
  stream->table = &collecting.destroy;
  stream->size = 0;
}
void __farkas_cxx_string_stream(Both *stream) noexcept {
  stream->input[0] = &ignoring.destroy;
  __farkas_cxx_output_stream(&stream->output);
}
std::string __farkas_cxx_output_text(Stream *stream) {
  if (stream->size > sizeof stream->text) {
    unknown_text(stream);
  }
  return std::string(stream->text, stream->size);
}
std::string __farkas_cxx_string_text(Both *stream) { return __farkas_cxx_output_text(&stream->output); }

/* The base class of a logger. With a buffer, its output would run code of the user's. */
FARKAS_UNSUPPORTED(__farkas_own_buffer, "an output stream with a buffer of its own")
void __farkas_cxx_output_base(void *, void *, void *buffer) noexcept {
  if (buffer) {
    __farkas_own_buffer(buffer);
  }
}

void __farkas_cxx_insert_other(Stream *stream) noexcept {
  if (collects(stream)) {
    stream->size = sizeof stream->text + 1;
  }
}
void __farkas_cxx_insert_character(Stream *stream, char character) noexcept {
  if (collects(stream)) {
    put(stream, character);
  }
}
void __farkas_cxx_insert_line_end(Stream *stream) noexcept { __farkas_cxx_insert_character(stream, '\n'); }
void __farkas_cxx_insert_block(Stream *stream, const char *text, std::streamsize size) noexcept {
  for (std::streamsize i = 0; collects(stream) && i < size; i++) {
    put(stream, text[i]);
  }
}
void __farkas_cxx_insert_string(Stream *stream, const __farkas_string *string) noexcept {
  __farkas_cxx_insert_block(stream, string->text, string->size);
}
void __farkas_cxx_insert_text(Stream *stream, const char *text) noexcept {
  if (collects(stream) && !text) {
    __farkas_cxx_insert_other(stream);
  }
  for (; collects(stream) && text && *text; text++) {
    put(stream, *text);
  }
}
#define FARKAS_INSERTION(code, T, Unsigned) \
  void __farkas_cxx_insert_##code(Stream *stream, T value) noexcept { number<Unsigned>(stream, value); }
FARKAS_INSERTION(b, bool, unsigned)
FARKAS_INSERTION(s, short, unsigned)
FARKAS_INSERTION(t, unsigned short, unsigned)
FARKAS_INSERTION(i, int, unsigned)
FARKAS_INSERTION(j, unsigned, unsigned)
FARKAS_INSERTION(l, long, unsigned long)
FARKAS_INSERTION(m, unsigned long, unsigned long)
FARKAS_INSERTION(x, long long, unsigned long long)
FARKAS_INSERTION(y, unsigned long long, unsigned long long)
}
} // namespace __farkas_output
#endif
