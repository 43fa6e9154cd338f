/* Starts the definition of an entry. */
#define FARKAS_ENTRY(outcome, identifier, symbol, ...)    \
  static outcome identifier(__VA_ARGS__) __asm__(symbol); \
  __attribute__((used)) static outcome identifier(__VA_ARGS__)

/* A builder only chooses thunks and passes values on, so it needs no lines and no checks. */
#define FARKAS_BUILDER __attribute__((nodebug, no_sanitize("address", "undefined"))) static

#ifdef __cpp_exceptions
#define FARKAS_TRY try
#define FARKAS_CATCH(statements, ...) catch (__VA_ARGS__) { statements; }
#else
#define FARKAS_TRY
#define FARKAS_CATCH(statements, ...)
#endif

/* A value of a type, for decltype. */
template <class T> T &__farkas_any();
