/* What the entries and stubs need. It follows runtime.cpp. */
#define FARKAS_BOUND(name, reason, object)                                      \
  {                                                                             \
    void name(const void *) noexcept __asm__("__farkas_unsupported:" reason); \
    name(object);                                                               \
  }
#define FARKAS_REAL(function) { function(); }

/* The member of type T, or of the type that T refers to, at an offset in an object. */
template <class T> struct __farkas_referred { typedef T type; };
template <class T> struct __farkas_referred<T &> { typedef T type; };
template <class T, class Object>
typename __farkas_referred<T>::type &__farkas_field(const Object &object, unsigned long offset) noexcept {
  return *(typename __farkas_referred<T>::type *)((const char *)__builtin_addressof(object) + offset);
}

/* Suites define these too. */
template <typename T> struct farkas_optional {
  bool present;
  T value;
};
[[noreturn]] void farkas_exit(int) noexcept __asm__("exit");
