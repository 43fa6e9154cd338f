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

/* The search wants a test in which a returned string or container has contents. */
template <typename T> auto farkas_note_size(const T &result, int) -> decltype(void(result.empty())) { farkas_extra.is_empty = farkas_valid(result).empty(); }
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

/* An ambiguous base gives no object. */
template <typename Base, typename T>
auto farkas_cast(T *object, int) -> typename std::enable_if<std::is_convertible<T *, Base *>::value, Base *>::type { return object; }
template <typename Base> void *farkas_cast(void *, long) { return 0; }

static void farkas_keep(const char *text, unsigned long size) { farkas_keep_text(text, size); }
template <typename Text> void farkas_keep(const Text &text) { farkas_keep(text.data(), text.size()); }
static void farkas_keep_message(const std::exception *thrown) { farkas_keep(thrown->what(), __builtin_strlen(thrown->what())); }
static void farkas_keep_message(const void *) { farkas_keep("", 0); }

#pragma clang attribute pop
