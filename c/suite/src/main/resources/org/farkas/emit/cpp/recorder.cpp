/* The run time of a recording, which only clang compiles. CppRecording reads what it prints.

   Each test runs in up to four processes. The first two have different bytes in fresh memory, clocks
   and random numbers, so a value that depends on one of these differs between them. The third ends before the
   unit's call. The fourth frees what the first has leaked. */
#include <ctime>
#include <iterator>
#include <setjmp.h>
#include <signal.h>

extern "C" char __executable_start[], __data_start[], _end[];
extern "C" void *__libc_calloc(std::size_t, std::size_t);
extern "C" void __libc_free(void *);

/* Lets argument-dependent lookup find farkas_members(), which follows the source. */
struct farkas_global {};

namespace farkas_recorder {
enum Run { first, second, before, releasing };
enum Origin { dead, variable, observer, from_malloc, from_new, from_new_array };
struct Block { char *start; std::size_t size; Origin origin; bool reached; const char *name; };
const int most_blocks = 4096, most_lines = 400, most_elements = 32, most_objects = 4, most_depth = 5;
const int most_seconds = 40; /* for all tests, in case observers do not end */

static Block *blocks; /* on the heap, so that the search for leaks does not find it */
static int block_count, output = 1, test, lines, candidates[7], leaked_candidates;
static Run run;
static sigjmp_buf *observing;

static int paint() { return run == second ? 0x5b : 0; }

static void *track(void *start, std::size_t size, Origin origin, bool fresh) {
  if (!blocks) blocks = static_cast<Block *>(__libc_calloc(most_blocks, sizeof(Block)));
  if (start && fresh) std::memset(start, paint(), size < 65536 ? size : 65536);
  if (start && block_count < most_blocks) {
    blocks[block_count++] = {static_cast<char *>(start), size, observing ? observer : origin, false};
  }
  return start;
}

static void declare(void *start, std::size_t size, const char *name) {
  if (block_count < most_blocks && track(start, size, variable, false)) blocks[block_count - 1].name = name;
}

static Block *block_of(const volatile void *address, Origin least = variable) {
  for (int i = block_count - 1; i >= 0; i--) {
    Block &each = blocks[i];
    if (each.origin >= least && address >= each.start &&
        (address < each.start + each.size || address == each.start)) return &each;
  }
  return nullptr;
}

/* How many bytes can be read at an address. */
static std::size_t readable(const volatile void *pointer) {
  const char *address = (const char *)pointer;
  if (Block *block = block_of(address)) return block->start + block->size - address;
  return address >= __executable_start && address < _end ? _end - address : 0;
}

static void reach(const char *start, std::size_t size) {
  for (std::size_t at = 0; at + sizeof(void *) <= size; at += sizeof(void *)) {
    void *word;
    std::memcpy(&word, start + at, sizeof word);
    Block *block = word ? block_of(word, observer) : nullptr;
    if (block && !block->reached) {
      block->reached = true;
      reach(block->start, block->size);
    }
  }
}

static void say(const char *kind, const std::string &path, const std::string &value) {
  std::string line = "\n@farkas\t" + std::to_string(test) + "\t" + std::to_string(int(run)) + "\t" +
                     kind + "\t" + path + "\t" + value + "\n";
  (void)write(output, line.data(), line.size());
}

static std::string hex(const char *bytes, std::size_t size) {
  std::string text;
  for (std::size_t i = 0; i < size; i++) {
    text += "0123456789abcdef"[bytes[i] >> 4 & 15];
    text += "0123456789abcdef"[bytes[i] & 15];
  }
  return text;
}

/* An observer that faults or calls a stub is not recorded. */
static void abandon() { if (observing) siglongjmp(*observing, 1); }
static void on_signal(int) { abandon(); _exit(255); }
static void undefined(const char *what) {
  abandon();
  if (test) say("undefined", "", what), _exit(255);
}

struct Guard {
  sigjmp_buf point, *outer = observing;
  Guard() { observing = &point; }
  ~Guard() { observing = outer; }
};
#ifdef __cpp_exceptions
#define FARKAS_GUARDED(...) \
  { farkas_recorder::Guard farkas_guard; if (!sigsetjmp(farkas_guard.point, 0)) try { __VA_ARGS__; } catch (...) {} }
#else
#define FARKAS_GUARDED(...) { farkas_recorder::Guard farkas_guard; if (!sigsetjmp(farkas_guard.point, 0)) { __VA_ARGS__; } }
#endif

/* The expression that names a value. */
struct Place {
  std::string path;
  int depth;
  Place inner(const std::string &left, const std::string &right) const { return {left + path + right, depth + 1}; }
  Place then(const std::string &right) const { return inner("", right); }
  void say(const char *kind, const volatile void *bytes, std::size_t size) const {
    if (size <= 400 && lines++ < most_lines) farkas_recorder::say(kind, path, hex((const char *)bytes, size));
  }
};

/* Of the overloads of look() that suit a type, the one with the highest rank is taken. */
template <int rank> struct Rank : Rank<rank - 1> {};
template <> struct Rank<0> {};
template <bool condition> using If = typename std::enable_if<condition>::type;
template <class T> using Bare = typename std::remove_cv<typename std::remove_reference<T>::type>::type;
template <class T> void see(T &&value, const Place &place);

template <class T> void look(T &, const Place &, Rank<0>) {}

template <class T> auto look(T &value, const Place &place, Rank<9>) -> If<std::is_arithmetic<T>::value> {
  place.say(std::is_same<Bare<T>, bool>::value ? "bool" : std::is_same<Bare<T>, char>::value ? "char"
            : std::is_floating_point<T>::value ? "real" : std::is_signed<T>::value ? "signed" : "unsigned",
            &value, sizeof value);
}

template <class T> auto look(T &value, const Place &place, Rank<9>) -> If<std::is_enum<T>::value> {
  place.say(__PRETTY_FUNCTION__, &value, sizeof value);
}

template <class T> void elements(T &value, std::size_t size, const Place &place) {
  std::size_t most = std::is_scalar<Bare<decltype(value[0])>>::value ? most_elements : most_objects;
  for (std::size_t i = 0; i < size && i < most; i++) see(value[i], place.then("[" + std::to_string(i) + "]"));
}

static bool text(const char *start, std::size_t size, const Place &place) {
  std::size_t length = strnlen(start, size);
  if (length < size) place.say("text", start, length);
  return length < size;
}
template <class T> bool text(T *, std::size_t, const Place &) { return false; }
static bool text(char *start, std::size_t size, const Place &place) { return text((const char *)start, size, place); }

template <class T, std::size_t size> void look(T (&value)[size], const Place &place, Rank<9>) {
  if (!text(&value[0], size, place)) elements(value, size, place);
}

template <class T, std::size_t size = sizeof(T)> void follow(T *pointer, const Place &place, Rank<1>) {
  std::size_t count = readable(pointer) / size;
  Block *block = block_of(pointer);
  if (count > 1 && block && (block->origin == from_malloc || block->origin == from_new_array) &&
      std::is_arithmetic<T>::value) elements(pointer, count, place);
  else if (count > 0) see(*pointer, place.inner("(*", ")"));
}
template <class T> void follow(T *, const Place &, Rank<0>) {}

/* Whether a pointer to the start of a variable means that variable, and not its first member. */
template <class T, std::size_t size = sizeof(T)> bool is_whole(T *, const Block &block, Rank<1>) {
  return std::is_class<T>::value && (size == block.size || std::is_polymorphic<T>::value);
}
template <class T> bool is_whole(T *, const Block &, Rank<0>) { return false; }

/* Pointers are followed to strings, members also to numbers on the heap, and variables to anything. */
template <class T> auto look(T &value, const Place &place, Rank<9>) -> If<std::is_pointer<T>::value> {
  Block *block = block_of((const void *)value);
  if ((block && block->origin == observer) || std::size_t(value) == std::size_t(0xaaaaaaaaaaaaaaaa)) return;
  if (value && text(value, readable((const void *)value), place)) return;
  if (block && block->name && block->start == (const char *)value &&
      is_whole(value, *block, Rank<1>())) return place.say("address", block->name, std::strlen(block->name));
  see(value != nullptr, place.inner("(", " != nullptr)"));
  bool numbers = block && block->origin >= from_malloc && std::is_arithmetic<typename std::remove_pointer<T>::type>::value;
  if (value && place.depth <= (numbers ? 1 : 0)) follow(value, place, Rank<1>());
}

/* The classes of the source. */
template <class T> auto look(T &value, const Place &place, Rank<8>)
    -> decltype(farkas_members(__builtin_addressof(value), place, farkas_global())) {
  farkas_members(__builtin_addressof(value), place, farkas_global());
}

template <class T> auto look(T &value, const Place &place, Rank<7>)
    -> If<std::is_same<typename T::traits_type, std::char_traits<char>>::value && sizeof(value.substr(0))> {
  place.say("string", value.data(), value.size());
}

template <class T> auto key(const T &value, Rank<1>) -> decltype(If<std::is_integral<T>::value>(), std::string()) {
  return std::is_signed<T>::value ? std::to_string((long long)value) : std::to_string((unsigned long long)value) + "u";
}
static std::string key(const std::string &value, Rank<1>) {
  bool plain = value.size() < 60;
  for (char each : value) plain = plain && each >= ' ' && each <= '~' && !std::strchr("\"\\?", each);
  return plain ? '"' + value + '"' : "";
}
template <class T> std::string key(const T &, Rank<0>) { return ""; }

template <class T> auto items(T &value, const Place &place, Rank<0>) -> void {
  int i = 0;
  for (auto each = value.begin(); each != value.end() && i < most_objects; ++each, i++) {
    see(*each, place.inner("(*std::next(", ".begin(), " + std::to_string(i) + "))"));
  }
}
template <class T, class = decltype(std::declval<T &>()[0]), class = decltype(std::declval<T &>().front())>
void items(T &value, const Place &place, Rank<1>) { elements(value, value.size(), place); }

/* A vector of Eigen has no front(). */
template <class T, typename T::Scalar * = nullptr> void items(T &value, const Place &place, Rank<2>) {
  elements(value, value.size(), place);
}
/* The order of an unordered container is an accident. */
template <class T, class = typename T::hasher> void items(T &, const Place &, Rank<2>) {}
template <class T, class = decltype(std::declval<T &>().at(std::declval<typename T::key_type>()))>
void items(T &value, const Place &place, Rank<3>) {
  int i = 0;
  for (auto each = value.begin(); each != value.end() && i < 2 * most_objects; ++each, i++) {
    std::string name = key(each->first, Rank<1>());
    if (name.empty()) return i == 0 ? items(value, place, Rank<2>()) : void();
    see(value.count(each->first), place.then(".count(" + name + ")"));
    see(each->second, place.then(".at(" + name + ")"));
  }
}

template <class T, class = typename T::value_type> auto look(T &value, const Place &place, Rank<6>)
    -> decltype(void(value.size()), void(value.begin() != value.end())) {
  see(value.size(), place.then(".size()"));
  items(value, place, Rank<3>());
}

template <class T> auto look(T &value, const Place &place, Rank<5>) -> decltype(void(value.has_value()), void(*value)) {
  see(value.has_value(), place.then(".has_value()"));
  if (value.has_value()) see(*value, place.inner("(*", ")"));
}

template <class T, class = typename T::element_type> auto look(T &value, const Place &place, Rank<4>)
    -> decltype(void(value != nullptr), void(value.get())) {
  see(value != nullptr, place.inner("(", " != nullptr)"));
  if (value != nullptr && place.depth < 2) follow(value.get(), place, Rank<1>());
}

template <class T, class = typename T::first_type> void look(T &value, const Place &place, Rank<3>) {
  see(value.first, place.then(".first"));
  see(value.second, place.then(".second"));
}

using std::get;
template <class T> void tuple(T &, const Place &, Rank<0>) {}
template <class T, int size> void tuple(T &value, const Place &place, Rank<size>) {
  tuple(value, place, Rank<size - 1>());
  see(get<size - 1>(value), place.inner("std::get<" + std::to_string(size - 1) + ">(", ")"));
}
template <class T, int size = std::tuple_size<Bare<T>>::value> void look(T &value, const Place &place, Rank<2>) {
  tuple(value, place, Rank<size>());
}

template <class T, class = typename T::period> auto look(T &value, const Place &place, Rank<1>) -> decltype(void(value.count())) {
  see(value.count(), place.then(".count()"));
}
template <class T> auto look(T &value, const Place &place, Rank<1>) -> decltype(void(value.valueless_by_exception())) {
  see(value.index(), place.then(".index()"));
}
template <class T> auto look(T &value, const Place &place, Rank<1>) -> decltype(void(value.is_lock_free()), void(value.load())) {
  see(value.load(), place.then(".load()"));
}

template <class T, class = typename T::allocator_type> auto look(T &value, const Place &place, Rank<1>)
    -> decltype(void(value.tellp()), void(value.str())) {
  see(value.str(), place.then(".str()"));
}
template <class T> void see(T &&value, const Place &place) {
  if (place.depth <= most_depth && lines < most_lines) look(value, place, Rank<9>());
}

template <class T> bool same(const T &one, const T &other) { return __builtin_addressof(one) == __builtin_addressof(other); }
template <class T, class U> bool same(const T &, const U &) { return false; }

template <class Stub> void see_calls(const Stub &stub, const char *name) {
  say("calls", name, std::to_string(stub.calls()));
  for (auto &call : stub.first_calls(8)) {
    std::string all;
    for (auto &each : call) {
      all += (each.tolerance > 0 ? "r" + hex((const char *)&each.real, sizeof each.real)
                                 : "t" + hex(each.text.data(), each.text.size())) + " ";
    }
    say("arguments", name, all);
  }
}

template <class T, class = decltype(delete (T *)nullptr), std::size_t size = sizeof(T)>
const char *destroy(T *pointer, Block &block, Rank<1>) {
  if (block.origin == from_new && (std::has_virtual_destructor<T>::value || size == block.size)) return delete pointer, "delete @;";
  if (block.origin == from_new_array && block.start == (const char *)pointer) return delete[] pointer, "delete[] @;";
  return nullptr;
}
template <class T> const char *destroy(T *, Block &, Rank<0>) { return nullptr; }

/* A pointer that the test may own. */
template <class T> auto own(T *const &pointer, int number, const char *path) -> If<!std::is_function<T>::value> {
  Block *block = block_of(pointer, from_malloc);
  if (!block) return;
  candidates[number] = block - blocks + 1;
  if (run != releasing || !(leaked_candidates >> number & 1)) return;
  const char *statement = destroy(pointer, *block, Rank<1>());
  if (block->origin == from_malloc && block->start == (const char *)pointer) {
    std::free(block->start);
    statement = std::is_convertible<T *, void *>::value ? "std::free(@);" : "std::free((void *)@);";
  }
  if (statement) say("release", path, statement);
}
template <class T> void own(const T &, long, const char *) {}

__attribute__((noinline)) static void paint_stack() {
  char below[1 << 18];
  std::memset(below, paint(), sizeof below);
}

/* Returns which candidates have leaked. */
static int record(int number, Run which, void (*body)()) {
  if (pid_t child = fork()) {
    int status = 1;
    return child > 0 && waitpid(child, &status, 0) == child && WIFEXITED(status) ? WEXITSTATUS(status) : 255;
  }
  test = number, run = which, output = dup(1);
  dup2(2, 1);
  alarm(3);
  struct sigaction action = {};
  action.sa_handler = on_signal, action.sa_flags = SA_NODEFER;
  for (int each : {SIGSEGV, SIGBUS, SIGILL, SIGFPE, SIGTRAP, SIGABRT}) sigaction(each, &action, nullptr);
  int old = block_count, leaks = 0, leaked = 0;
  if (which == second) std::srand(2);
  paint_stack();
  body();
  for (int i = old; i < block_count; i++) leaks += blocks[i].origin >= from_malloc;
  if (leaks > 0) reach(__data_start, _end - __data_start);
  for (int i = old; i < block_count; i++) leaks -= blocks[i].origin >= from_malloc && blocks[i].reached;
  for (int i = 0; i < 7; i++) {
    Block *block = candidates[i] ? &blocks[candidates[i] - 1] : nullptr;
    leaked |= (block && block->origin != dead && !block->reached) << i;
  }
  say("end", "", std::to_string(leaks));
  _exit(leaked);
}

static void record(int number, void (*body)()) {
  static long start;
  timespec now;
  timespec_get(&now, TIME_UTC); /* the other clocks are wrapped */
  if (!start) start = now.tv_sec;
  if (now.tv_sec - start > most_seconds) return;
  leaked_candidates = record(number, first, body);
  if (leaked_candidates == 255) return;
  record(number, second, body);
  record(number, before, body);
  if (leaked_candidates) record(number, releasing, body);
}
}

#define FARKAS_SEE_AS(path, ...) \
  farkas_recorder::say("root", path, ""); FARKAS_GUARDED(farkas_recorder::see(__VA_ARGS__, {path, 0}))
#define FARKAS_SEE(value) FARKAS_SEE_AS(#value, value)
#define FARKAS_SEE_RESULT(value, object) \
  if (farkas_recorder::same(value, object)) { FARKAS_SEE_AS("&" #value " == &" #object, true) } \
  else { FARKAS_SEE(value) }
#define FARKAS_MEMBER(member) \
  FARKAS_GUARDED(farkas_recorder::see(farkas_object->member, farkas_place.then("." #member)))
#define FARKAS_PRIVATE_MEMBER(member) \
  if (farkas_place.depth == 0) \
    FARKAS_GUARDED(farkas_recorder::see(private_##member(*farkas_object), farkas_place.then(".?" #member)))
#define FARKAS_THROWING(...) \
  try { __VA_ARGS__; } \
  catch (const std::exception &farkas_thrown) { FARKAS_SEE_AS("what()", std::string(farkas_thrown.what())) } \
  catch (...) {}
#define FARKAS_BEFORE(...) if (farkas_recorder::run == farkas_recorder::before) { __VA_ARGS__ _exit(0); }
#define FARKAS_EARLIER_CALLS(stub) farkas_recorder::say("earlier", #stub, std::to_string(stub.calls()));
#define FARKAS_CALLS(stub) farkas_recorder::see_calls(stub, #stub);
#define FARKAS_OWN(pointer, number) farkas_recorder::own(pointer, number, #pointer);
#define FARKAS_VARIABLE(name) \
  farkas_recorder::declare((void *)__builtin_addressof(name), sizeof name, \
                           std::is_class<farkas_recorder::Bare<decltype(name)>>::value ? #name : nullptr);

/* The linker sends the program's own allocations here. Freed memory is not used again. */
extern "C" {
#define FARKAS_WRAP(name, origin) \
  void *farkas_real_##origin(std::size_t) __asm__("__real_" name); \
  void *farkas_wrap_##origin(std::size_t size) __asm__("__wrap_" name); \
  void *farkas_wrap_##origin(std::size_t size) { return farkas_recorder::track(farkas_real_##origin(size), size, farkas_recorder::origin, true); }
FARKAS_WRAP("malloc", from_malloc)
#if __SIZEOF_POINTER__ == 8
FARKAS_WRAP("_Znwm", from_new) FARKAS_WRAP("_Znam", from_new_array)
#else
FARKAS_WRAP("_Znwj", from_new) FARKAS_WRAP("_Znaj", from_new_array)
#endif
void *__real_calloc(std::size_t, std::size_t), *__real_realloc(void *, std::size_t);
char *__real_strdup(const char *);
void *__wrap_calloc(std::size_t count, std::size_t size) {
  return farkas_recorder::track(__real_calloc(count, size), count * size, farkas_recorder::from_malloc, false);
}
void *__wrap_realloc(void *old, std::size_t size) {
  farkas_recorder::Block *block = farkas_recorder::block_of(old, farkas_recorder::observer);
  void *moved = __real_realloc(old, size);
  if (block && (moved || !size)) block->origin = farkas_recorder::dead;
  return farkas_recorder::track(moved, size, farkas_recorder::from_malloc, false);
}
void *__wrap_strdup(const char *text) {
  return farkas_recorder::track(__real_strdup(text), std::strlen(text) + 1, farkas_recorder::from_malloc, false);
}
void free(void *start) noexcept {
  farkas_recorder::Block *block = start ? farkas_recorder::block_of(start, farkas_recorder::observer) : nullptr;
  if (!block) return __libc_free(start);
  block->origin = farkas_recorder::dead;
  if (block->size > 65536) __libc_free(start);
  else std::memset(block->start, farkas_recorder::paint(), block->size);
}

/* It also sends the reads of clocks here. All parts of the two dates differ. */
long long farkas_clock_nanos() {
  static long long reads;
  return farkas_recorder::run == farkas_recorder::second ? 2014382706987654321 + ++reads * 20000001
                                                         : 1741000000123456789 + ++reads * 1000;
}
long long __wrap__ZNSt6chrono3_V212system_clock3nowEv() { return farkas_clock_nanos(); }
long long __wrap__ZNSt6chrono3_V212steady_clock3nowEv() { return farkas_clock_nanos(); }
long __wrap_clock() { return farkas_clock_nanos() / 1000 & 0xfffffff; }
long __wrap_time(long *to) { long now = farkas_clock_nanos() / 1000000000; return to ? *to = now : now; }
int __wrap_clock_gettime(int, long *to) {
  long long now = farkas_clock_nanos();
  return to[0] = now / 1000000000, to[1] = now % 1000000000, 0;
}
int __wrap_gettimeofday(long *to, void *) { return __wrap_clock_gettime(0, to), to[1] /= 1000, 0; }
#define FARKAS_UNDEFINED(check, what) void __ubsan_handle_##check##_minimal() { farkas_recorder::undefined(what); }
FARKAS_UNDEFINED(type_mismatch, "it uses a null or misaligned pointer")
FARKAS_UNDEFINED(out_of_bounds, "an index is outside its array")
FARKAS_UNDEFINED(shift_out_of_bounds, "a shift is out of range")
FARKAS_UNDEFINED(load_invalid_value, "a bool or enumeration has an invalid value")
FARKAS_UNDEFINED(add_overflow, "a signed integer overflows")
FARKAS_UNDEFINED(sub_overflow, "a signed integer overflows")
FARKAS_UNDEFINED(mul_overflow, "a signed integer overflows")
FARKAS_UNDEFINED(negate_overflow, "a signed integer overflows")
FARKAS_UNDEFINED(divrem_overflow, "a division overflows, or is by zero")
FARKAS_UNDEFINED(pointer_overflow, "pointer arithmetic overflows, or starts at a null pointer")
FARKAS_UNDEFINED(nonnull_arg, "a library function gets a null pointer")
FARKAS_UNDEFINED(vla_bound_not_positive, "the length of an array is not positive")
FARKAS_UNDEFINED(invalid_builtin, "a built-in function gets an invalid argument")
}
