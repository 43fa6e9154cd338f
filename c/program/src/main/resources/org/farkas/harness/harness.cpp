/* Only scripts name thunks and layouts, so the compiler must keep them. */
#define FARKAS_THUNK(name, symbol, result, parameters) \
  static result name parameters __asm__(symbol);       \
  __attribute__((used)) static result name parameters

#define FARKAS_LAYOUT(name, symbol, ...) \
  __attribute__((used)) static const unsigned name[2] __asm__(symbol) = {sizeof(__VA_ARGS__), alignof(__VA_ARGS__)};

/* The native run-time runs the test in it. For the machine, the test has run already. */
extern "C" void __farkas_guarded();
extern "C" void __farkas_cxx___farkas_guarded() {}

#ifdef __cpp_exceptions
#define FARKAS_TRY try
#define FARKAS_CATCH(statements, ...) catch (__VA_ARGS__) { statements; }
#else
#define FARKAS_TRY
#define FARKAS_CATCH(statements, ...)
#endif

/* A value of a type, for decltype. */
template <class T> T &__farkas_any();
