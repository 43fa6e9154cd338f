/* What the entries and stubs need. It follows runtime.cpp. */
#ifdef FARKAS_BITCODE
#define FARKAS_BOUND(name, reason, object)                                      \
  {                                                                             \
    void name(const void *) noexcept __asm__("__farkas_unsupported:" reason); \
    name(object);                                                               \
  }
#define FARKAS_REAL(function) { function(); }
#else
#define FARKAS_BOUND(name, reason, object) { __builtin_trap(); }
#define FARKAS_REAL(function) { __builtin_trap(); }
#endif

/* Room for an object that only some paths build, and what destroys that object. */
template <class T> union __farkas_room {
  T value;
  __farkas_room() noexcept {}
  ~__farkas_room() {}
};
template <class T> struct __farkas_guard {
  T *built;
  ~__farkas_guard() {
    if (built) built->~T();
  }
};

/* Suites define these too. */
template <typename T> struct farkas_optional {
  bool present;
  T value;
};
[[noreturn]] void farkas_exit(int) noexcept __asm__("exit");
