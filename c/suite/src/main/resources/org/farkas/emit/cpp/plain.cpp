/* What the tests need of a framework. Each test runs in a process of its own; the output is TAP. */
#include <cxxabi.h>
#include <exception>
#include <string>
#include <type_traits>
#include <typeinfo>

static bool farkas_failed;
static char farkas_got[200]; /* the value of the current check, as text */

inline void farkas_check(bool holds, int line, const char *what, const char *expected, const char *got) {
  if (!holds) {
    std::printf("# line %d: %s: expected %s, got %s\n", line, what, expected, got);
    std::fflush(stdout);
    farkas_failed = true;
  }
}

inline void farkas_quote(const char *text, std::size_t size) {
  char *to = farkas_got;
  *to++ = '"';
  for (; size > 0 && to < farkas_got + sizeof farkas_got - 10; size--) {
    int each = *text++ & 255;
    to += std::snprintf(to, 5, each >= ' ' && each <= '~' && each != '"' ? "%c" : "\\%03o", each);
  }
  std::snprintf(to, 5, "\"%s", size > 0 ? "..." : "");
}

inline void farkas_describe(const std::string &text, std::false_type) { farkas_quote(text.data(), text.size()); }
template <class T> void farkas_describe(const T &, std::false_type) { std::snprintf(farkas_got, sizeof farkas_got, "another value"); }
template <class T> void farkas_describe(const T &number, std::true_type) {
  std::snprintf(farkas_got, sizeof farkas_got, std::is_floating_point<T>::value ? "%.17Lg" : "%.0Lf", static_cast<long double>(number));
}

template <class T> const T &farkas_seen(const T &value) {
  farkas_describe(value, std::integral_constant<bool, (std::is_arithmetic<T>::value || std::is_enum<T>::value) && !std::is_volatile<T>::value>());
  return value;
}

inline bool farkas_same_text(const char *actual, const char *expected) {
  if (actual) farkas_quote(actual, std::strlen(actual));
  else std::snprintf(farkas_got, sizeof farkas_got, "nullptr");
  return actual && std::strcmp(actual, expected) == 0;
}

inline const char *farkas_thrown_type() {
  const std::type_info *type = abi::__cxa_current_exception_type();
  const char *name = type ? abi::__cxa_demangle(type->name(), nullptr, nullptr, nullptr) : nullptr;
  return name ? name : "std::terminate";
}

#define EXPECT_TRUE(condition) farkas_check((condition), __LINE__, #condition, "true", "false")
#define EXPECT_FALSE(condition) farkas_check(!(condition), __LINE__, #condition, "false", "true")
#define EXPECT_EQ(actual, expected) \
  farkas_check(farkas_seen(actual) == (expected), __LINE__, #actual, #expected, farkas_got)
#define EXPECT_NEAR(actual, expected, tolerance) \
  farkas_check(std::fabs(farkas_seen(actual) - (expected)) <= (tolerance), __LINE__, #actual, #expected, farkas_got)
#define EXPECT_STREQ(actual, expected) \
  farkas_check(farkas_same_text(actual, expected), __LINE__, #actual, #expected, farkas_got)
#define ASSERT_TRUE(condition) EXPECT_TRUE(condition); if (farkas_failed) return
#define ASSERT_FALSE(condition) EXPECT_FALSE(condition); if (farkas_failed) return
#define ASSERT_EQ(actual, expected) EXPECT_EQ(actual, expected); if (farkas_failed) return
#define EXPECT_THROW(statement, type)                                       \
  try {                                                                     \
    statement;                                                              \
    farkas_check(false, __LINE__, "the end", #type, "a normal return");     \
  } catch (type const &) {                                                  \
  } catch (...) {                                                           \
    farkas_check(false, __LINE__, "the end", #type, farkas_thrown_type());  \
  }
#define EXPECT_ANY_THROW(statement)                                               \
  try {                                                                           \
    statement;                                                                    \
    farkas_check(false, __LINE__, "the end", "an exception", "a normal return");  \
  } catch (...) {                                                                 \
  }

inline int farkas_run(int number, const char *name, void (*test)()) {
  std::fflush(nullptr);
  pid_t child = fork();
  if (child == 0) {
    alarm(10);
    std::set_terminate([] {
      std::printf("# the end: expected a normal return, got %s\n", farkas_thrown_type());
      std::fflush(stdout);
      std::abort();
    });
    test();
    std::exit(farkas_failed ? 1 : 0);
  }
  int status = 1;
  bool passed = child > 0 && waitpid(child, &status, 0) == child && status == 0;
  int ending = child > 0 ? status & 0x7f : 0; /* abort() has given its reason */
  if (ending != 0 && ending != 6) std::printf("\n# killed by signal %d%s", ending, ending == 14 ? ": timed out" : "");
  std::printf("\n%s %d - %s\n", passed ? "ok" : "not ok", number, name);
  return passed ? 0 : 1;
}
