/* What the thunks of a C++ library use. It follows preprocessed text, so it has no system macros. */
union farkas_word { long number; double real; void *pointer; };

extern "C" {
extern struct farkas_extra_results {
  void (*destructor)(void *);
  int thrown, is_empty, text_size;
  const char *text;
} farkas_extra;
extern long farkas_lengths[];
extern char farkas_log[240];
void *farkas_storage(unsigned long size, unsigned long alignment);
void farkas_keep_text(const char *text, unsigned long size);
void farkas_require(const volatile void *start, unsigned long size);
int farkas_main(int count, char **words, char **variables) __asm__("main");
}

#pragma clang attribute push(__attribute__((no_sanitize("address", "undefined", "coverage"))), apply_to = function)

template <typename T> void farkas_destroy(void *object) { static_cast<T *>(object)->~T(); }

template <typename T> void *farkas_scoped(T *object) {
  farkas_extra.destructor = farkas_destroy<T>;
  return object;
}

/* No sanitizer sees the accesses of a thunk, so it checks the references that it uses. */
template <typename T> T &&farkas_valid(T &&value) {
  if (std::is_lvalue_reference<T>::value) farkas_require(__builtin_addressof(value), sizeof value);
  return static_cast<T &&>(value);
}

/* The search wants a test in which a returned string or container has more than zeros. */
template <typename T> auto farkas_is_zero(const T &element, int) -> typename std::enable_if<std::is_arithmetic<T>::value, bool>::type { return element == 0; }
template <typename T> bool farkas_is_zero(const T &, long) { return false; }
template <typename T> auto farkas_note_size(const T &result, int) -> decltype(void(result.begin()), void(result.empty())) {
  farkas_extra.is_empty = 1;
  for (auto each = farkas_valid(result).begin(); farkas_extra.is_empty && each != result.end(); ++each) farkas_extra.is_empty = farkas_is_zero(*each, 0);
}
template <typename T> void farkas_note_size(const T &, long) {}

/* It lies on the heap, where a use after the call is a fault. */
template <typename T> struct farkas_temporary {
  T *object;
  template <typename Element> farkas_temporary(const Element *start, long count) : object(new T(start, start + count)) {}
  ~farkas_temporary() { delete object; }
  T &&get() { return static_cast<T &&>(*object); }
};

/* Only the compiler can construct a list. It holds its start and its length. */
template <typename T> std::initializer_list<T> farkas_list(const T *start, long count) {
  struct { const T *start; long count; } parts = {start, count};
  return __builtin_bit_cast(std::initializer_list<T>, parts);
}

/* A list that keeps its elements, as a variable of a test does. */
template <typename List> struct farkas_listed {
  typedef typename List::value_type Element;
  List list;
  explicit farkas_listed(List given) {
    Element *start = static_cast<Element *>(::operator new(given.size() * sizeof(Element)));
    for (unsigned long i = 0; i < given.size(); i++) ::new (start + i) Element(given.begin()[i]);
    list = farkas_list(start, given.size());
  }
  ~farkas_listed() {
    for (const Element &each : list) each.~Element();
    ::operator delete(const_cast<Element *>(list.begin()));
  }
};

/* An ambiguous base gives no object. */
template <typename Base, typename T>
auto farkas_cast(T *object, int) -> typename std::enable_if<std::is_convertible<T *, Base *>::value, Base *>::type { return object; }
template <typename Base> void *farkas_cast(void *, long) { return 0; }

static void farkas_keep(const char *text, unsigned long size) { farkas_keep_text(text, size); }
template <typename Text> void farkas_keep(const Text &text) { farkas_keep(text.data(), text.size()); }
static void farkas_keep_message(const std::exception *thrown) { farkas_keep(thrown->what(), __builtin_strlen(thrown->what())); }
static void farkas_keep_message(const void *) { farkas_keep("", 0); }

/* It hands the text of a standard stream to the search. The numbers are those of printed.h. */
namespace std { extern ostream cout, cerr, clog; }
static std::ios_base::Init farkas_standard_streams;

namespace {
struct farkas_printer : std::streambuf {
  int stream;
  void (*print)(int, const char *, unsigned long);
  std::streamsize xsputn(const char *text, std::streamsize size) override { return print(stream, text, size), size; }
  int overflow(int character) override {
    char text = character;
    return print(stream, &text, 1), 0;
  }
};

/* The destructors of a program may still print. */
__attribute__((no_destroy)) farkas_printer farkas_printers[3];
}

extern "C" void farkas_reset_streams(void (*print)(int, const char *, unsigned long)) {
  std::ostream *const streams[] = {&std::cout, &std::cerr, &std::clog};
  for (int i = 0; i < 3; i++) {
    farkas_printers[i].stream = 2 + i, farkas_printers[i].print = print;
    streams[i]->rdbuf(&farkas_printers[i]);
    streams[i]->flags(std::ios_base::dec | std::ios_base::skipws), streams[i]->precision(6), streams[i]->fill(' ');
  }
}

#pragma clang attribute pop
