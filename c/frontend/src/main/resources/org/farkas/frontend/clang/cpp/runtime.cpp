/* Appended to the instrumented text of a C++ file. For the machine, __farkas_cxx_NAME replaces the
   symbol NAME of the C++ run-time library. The native program uses the real library, except for
   operator new and operator delete: they call malloc and free in both, so that both count the same
   allocations. */
#include <new>
#include <typeinfo>
#if defined(__cpp_exceptions) && (defined(_GLIBCXX_STRING) || defined(_FUNCTEXCEPT_H))
#include <stdexcept>
#endif
#define FARKAS_UNSUPPORTED(name, reason) \
  void name(const void *) noexcept __asm__("__farkas_unsupported:" reason);
#ifdef __cpp_exceptions
#define FARKAS_THROW(exception) throw exception
#else
#define FARKAS_THROW(exception) __builtin_abort()
#endif

extern "C" {
void __farkas_observe_new(int array) noexcept;
void *__farkas_cxx__Znwm(__SIZE_TYPE__ size) {
  __farkas_observe_new(0);
  void *block = __builtin_malloc(size);
  if (!block) {
    FARKAS_THROW(std::bad_alloc());
  }
  return block;
}
void *__farkas_cxx__Znam(__SIZE_TYPE__ size) {
  __farkas_observe_new(1);
  return __farkas_cxx__Znwm(size);
}
void *__farkas_cxx__ZnwmRKSt9nothrow_t(__SIZE_TYPE__ size, void *) {
  __farkas_observe_new(0);
  return __builtin_malloc(size);
}
void *__farkas_cxx__ZnamRKSt9nothrow_t(__SIZE_TYPE__ size, void *) {
  __farkas_observe_new(1);
  return __builtin_malloc(size);
}
void __farkas_cxx__ZdlPv(void *block) { __builtin_free(block); }
void __farkas_cxx__ZdaPv(void *block) { __builtin_free(block); }
void __farkas_cxx__ZdlPvm(void *block, __SIZE_TYPE__) { __builtin_free(block); }
void __farkas_cxx__ZdaPvm(void *block, __SIZE_TYPE__) { __builtin_free(block); }

#if defined(_SYS_SINGLE_THREADED_H)
/* std::shared_ptr asks whether it must count atomically. */
char __libc_single_threaded = 1;
#endif
FARKAS_UNSUPPORTED(__farkas_many_exceptions,
                   "more than 64 exceptions at a time, or one of more than 224 bytes")
FARKAS_UNSUPPORTED(__farkas_library_method, "delete of a standard exception")
FARKAS_UNSUPPORTED(__farkas_unknown_message,
                   "what() of an exception from at(), or of a long computed message")
FARKAS_UNSUPPORTED(__farkas_outer_exception, "an exception that the caller of the unit is handling")
FARKAS_UNSUPPORTED(__farkas_unknown_cast, "a dynamic_cast of a class whose bases are not known")

/* The object comes first, so its address is that of the record. */
struct __farkas_exception {
  alignas(16) char object[224];
  void (*destroy)(void *);
  __farkas_exception *outer;
  int type;
  int handlers;
  /* Of the base that the handler gets; negative if it gets the pointer that was thrown. */
  int offset;
  bool rethrown;
  bool used;
};
/* Two arrays, because a state copies the whole of an array that it writes to. */
static __farkas_exception __farkas_cxx_exceptions[4], __farkas_cxx_more_exceptions[60];
static __farkas_exception *__farkas_cxx_flying;
static __farkas_exception *__farkas_cxx_caught;
/* Set while functions return because of an exception; tested after each call that may throw. */
int __farkas_cxx_unwinding;

static bool __farkas_cxx_started;

static void __farkas_cxx_start() {
  __farkas_cxx_started = true;
  __farkas_cxx_caught = nullptr;
  __farkas_cxx_unwinding = 0;
}
void __farkas_cxx_resume(__farkas_exception *exception) {
  __farkas_cxx_flying = exception;
  __farkas_cxx_unwinding = 1;
}
__farkas_exception *__farkas_cxx_land() {
  __farkas_cxx_unwinding = 0;
  return __farkas_cxx_flying;
}
/* Hides a selector's values from analyses of single functions: an unsupported callee may throw any
   type. */
int __farkas_cxx_selector(__farkas_exception *exception, int selector, int offset) {
  exception->offset = offset;
  return selector;
}
int __farkas_cxx_type(__farkas_exception *exception) { return exception->type; }
void __farkas_cxx_throw(__farkas_exception *exception, int type, void (*destroy)(void *)) {
  exception->type = type;
  exception->destroy = destroy;
  exception->handlers = 0;
  __farkas_cxx_resume(exception);
}
void *__farkas_cxx___cxa_allocate_exception(__SIZE_TYPE__ size) {
  for (int i = 0; i < 64 && size <= 224; i++) {
    __farkas_exception *exception = __farkas_cxx_exceptions + (i & 3);
    if (i >= 4) {
      exception = __farkas_cxx_more_exceptions + (i - 4);
    }
    if (!exception->used) {
      exception->used = true;
      return exception;
    }
  }
  __farkas_many_exceptions(nullptr);
  return nullptr;
}
void __farkas_cxx___cxa_free_exception(__farkas_exception *exception) { exception->used = false; }
void *__farkas_cxx___cxa_get_exception_ptr(__farkas_exception *exception) {
  return exception->offset < 0 ? *(void **)exception : exception->object + exception->offset;
}
void *__farkas_cxx___cxa_begin_catch(__farkas_exception *exception) {
  if (exception->handlers++ == 0) {
    exception->outer = __farkas_cxx_caught;
    __farkas_cxx_caught = exception;
  }
  exception->rethrown = false;
  return __farkas_cxx___cxa_get_exception_ptr(exception);
}
void __farkas_cxx___cxa_end_catch() {
  __farkas_exception *exception = __farkas_cxx_caught;
  if (--exception->handlers == 0) {
    __farkas_cxx_caught = exception->outer;
    if (!exception->rethrown && exception->destroy) {
      exception->destroy(exception);
    }
    if (!exception->rethrown) {
      __farkas_cxx___cxa_free_exception(exception);
    }
  }
}
void __farkas_cxx___cxa_rethrow() {
  if (!__farkas_cxx_caught) {
    __farkas_outer_exception(nullptr);
  }
  __farkas_cxx_caught->rethrown = true;
  __farkas_cxx_resume(__farkas_cxx_caught);
}
void __farkas_cxx__ZSt9terminatev() { __builtin_abort(); }
void __farkas_cxx___cxa_pure_virtual(void *) { __builtin_abort(); }

int __farkas_cxx___cxa_guard_acquire(char *guard) { return *guard == 0; }
void __farkas_cxx___cxa_guard_release(char *guard) { *guard = 1; }
void __farkas_cxx___cxa_guard_abort(char *) {}
int __farkas_cxx___cxa_atexit(void *, void *, void *) { return 0; }

/* Constructors and destructors of the standard exceptions and of std::allocator<char>. */
void __farkas_cxx_nothing(void *) {}
void __farkas_cxx_copy_nothing(void *, void *) {}
void __farkas_cxx_delete(void *exception) { __farkas_library_method(exception); }

/* Stands for the type_info of every standard exception, and for the two categories of errors.
   Reading it is unsupported. */
char __farkas_cxx_library_type[32];
const void *__farkas_cxx__ZNSt3_V216generic_categoryEv() { return __farkas_cxx_library_type + 8; }
const void *__farkas_cxx__ZNSt3_V215system_categoryEv() { return __farkas_cxx_library_type + 16; }
struct __farkas_virtual_table {
  void *offset;
  void *type;
  void (*destroy)(void *);
  void (*release)(void *);
  const char *(*what)(void *);
};
#define FARKAS_TABLE(name, what)                              \
  extern const __farkas_virtual_table __farkas_cxx_##name = { \
      nullptr, __farkas_cxx_library_type, __farkas_cxx_nothing, __farkas_cxx_delete, what};
#define FARKAS_EXCEPTION(mangled, text)                                       \
  const char *__farkas_cxx__ZNKSt##mangled##4whatEv(void *) { return text; } \
  FARKAS_TABLE(_ZTVSt##mangled, __farkas_cxx__ZNKSt##mangled##4whatEv)
FARKAS_EXCEPTION(9exception, "std::exception")
FARKAS_EXCEPTION(9bad_alloc, "std::bad_alloc")
FARKAS_EXCEPTION(20bad_array_new_length, "std::bad_array_new_length")
FARKAS_EXCEPTION(8bad_cast, "std::bad_cast")

/* std::logic_error, std::runtime_error and their subclasses. A message that is not kept is null. */
struct __farkas_error {
  const void *table;
  const char *message;
};
struct __farkas_string {
  const char *text;
  __SIZE_TYPE__ size;
};
static char __farkas_cxx_messages[512];
static unsigned __farkas_cxx_message_bytes;

const char *__farkas_cxx_message(void *error) {
  if (!((__farkas_error *)error)->message) {
    __farkas_unknown_message(error);
  }
  return ((__farkas_error *)error)->message;
}
FARKAS_TABLE(message_table, __farkas_cxx_message)
void __farkas_cxx_error_of_literal(__farkas_error *error, const char *text) {
  error->table = &__farkas_cxx_message_table.destroy;
  error->message = text;
}
void __farkas_cxx_error_of_error(__farkas_error *error, __farkas_error *other) {
  __farkas_cxx_error_of_literal(error, other->message);
}
void __farkas_cxx_error_of_string(__farkas_error *error, const __farkas_string *string) {
  char *copy = nullptr;
  if (string->size < sizeof __farkas_cxx_messages - __farkas_cxx_message_bytes) {
    copy = __farkas_cxx_messages + __farkas_cxx_message_bytes;
    __builtin_memcpy(copy, string->text, string->size + 1);
    __farkas_cxx_message_bytes += string->size + 1;
  }
  __farkas_cxx_error_of_literal(error, copy);
}
void __farkas_cxx_error_of_text(__farkas_error *error, const char *text) {
  __farkas_string string = {text, __builtin_strlen(text)};
  __farkas_cxx_error_of_string(error, &string);
}

bool __farkas_cxx_outside_string(const __farkas_string *string, const char *pointer) {
  bool inside = false;
  for (__SIZE_TYPE__ i = 0; i <= string->size; i++) {
    inside |= pointer == string->text + i;
  }
  return !inside;
}

/* dynamic_cast. The table of an object has its type and its place in the complete object. */
void *__farkas_cxx_dynamic_type(void ***object) { return (*object)[-1]; }
int __farkas_cxx_offset_in_object(long **object) { return -(*object)[-2]; }
void *__farkas_cxx_cast(char *object, int distance) {
  if (distance == -__INT_MAX__ - 1) {
    __farkas_unknown_cast(object);
  }
  return distance == __INT_MAX__ ? nullptr : object + distance;
}
void __farkas_cxx___cxa_bad_cast() { FARKAS_THROW(std::bad_cast()); }

#ifdef __GLIBCXX__
[[noreturn]] void __farkas_assert_fail(const char *, const char *, unsigned, const char *) noexcept
    __asm__("__assert_fail");
void __farkas_cxx__ZSt21__glibcxx_assert_failPKciS0_S0_(const char *file, int line,
                                                        const char *function, const char *text) {
  __farkas_assert_fail(text, file, line, function);
}
void __farkas_cxx__ZSt17__throw_bad_allocv() { FARKAS_THROW(std::bad_alloc()); }
void __farkas_cxx__ZSt28__throw_bad_array_new_lengthv() {
  FARKAS_THROW(std::bad_array_new_length());
}
#endif
#if defined(__cpp_exceptions) && defined(_GLIBCXX_STDEXCEPT)
void __farkas_cxx__ZSt19__throw_logic_errorPKc(const char *text) { throw std::logic_error(text); }
void __farkas_cxx__ZSt20__throw_length_errorPKc(const char *text) { throw std::length_error(text); }
void __farkas_cxx__ZSt20__throw_out_of_rangePKc(const char *text) { throw std::out_of_range(text); }
void __farkas_cxx__ZSt24__throw_invalid_argumentPKc(const char *text) {
  throw std::invalid_argument(text);
}
void __farkas_cxx__ZSt24__throw_out_of_range_fmtPKcz(const char *, ...) {
  std::out_of_range error("");
  ((__farkas_error *)&error)->message = nullptr;
  throw error;
}
#endif
}
