/* Walks the values that tests can compare, and gives their parts to the run-time in observer.h.
   Only the program that confirms tests keeps the functions with __farkas_observe in their symbols. */
typedef void (*__farkas_observer)(void *);
extern "C" {
void __farkas_observe_root(const char *kind, int number, void *value, __SIZE_TYPE__ size, int traits, __farkas_observer) noexcept;
void __farkas_observe_output(const char *type, __farkas_observer) noexcept;
void __farkas_observe_returned(void *value, int like_receiver, __farkas_observer, void (*destroy)(void *, int)) noexcept;
void __farkas_observe_message(__farkas_observer) noexcept;
void __farkas_observe_after() noexcept;
int __farkas_observe_call(const char *stub) noexcept;
void __farkas_observe_argument(const char *kind, const void *bytes, __SIZE_TYPE__ size) noexcept;
void __farkas_observe_buffer(const void *start) noexcept;
int __farkas_observe_enter(const char *left, const char *right, const char *key, const char *end) noexcept;
void __farkas_observe_leave() noexcept;
void __farkas_observe_value(const char *kind, const volatile void *bytes, __SIZE_TYPE__ size) noexcept;
int __farkas_observe_text(const void *start, __SIZE_TYPE__ size) noexcept;
void __farkas_observe_pointer(void *pointer, __SIZE_TYPE__ size, int traits, __farkas_observer) noexcept;
void __farkas_observe_class(void *object, int (*member)(void *, int)) noexcept;
const char *__farkas_observe_decimal(long long number, int is_signed) noexcept;
const char *__farkas_observe_quoted(const char *text, __SIZE_TYPE__ size) noexcept;
}
/* Lets argument-dependent lookup find the overloads of __farkas_observe_member. */
struct __farkas_global {};

namespace __farkas_observers {
typedef __SIZE_TYPE__ Size;
enum { most_numbers = 32, most_objects = 4, most_arguments = 134 };
/* As farkas_trait in observer.h. */
enum { is_text = 1, is_number = 2, is_class = 4, is_polymorphic = 8, is_trivial = 16, is_constant = 32, is_virtual = 64, is_smart = 128 };

/* Of the overloads that suit a type, the one with the highest rank is taken. */
template <int rank> struct Rank : Rank<rank - 1> {};
template <> struct Rank<0> {};
template <bool, class T> struct Enabled {};
template <class T> struct Enabled<true, T> { typedef T type; };
template <bool condition, class T = void> using If = typename Enabled<condition, T>::type;
template <class T> struct Kind {
  typedef __remove_cv(T) Bare;
  static constexpr bool number = __is_arithmetic(T), real = __is_floating_point(T), negative = __is_signed(T),
      enumeration = __is_enum(T), pointer = __is_pointer(T), scalar = __is_scalar(T), text = __is_same(const T, const char);
};

template <class T> __attribute__((nodebug)) void see_at(void *address);
template <class T> __attribute__((nodebug)) void see_part(const char *left, const char *right, const char *key, const char *end, T &&value);
#define FARKAS_PART(right, ...) ::__farkas_observers::see_part("", right, "", "", __VA_ARGS__)

/* What the run-time needs to know about the target of a pointer. */
template <class T, class = void> struct Target {
  enum : Size { size = 0, traits = __is_const(T) || __is_volatile(T) ? is_constant : 0 };
  typedef __farkas_global Seen;
};
template <class T> struct Target<T, If<sizeof(T) != 0>> {
  enum : Size {
    size = sizeof(T),
    traits = Kind<T>::text * is_text | Kind<T>::number * is_number | __is_class(T) * is_class | __is_polymorphic(T) * is_polymorphic |
             __is_trivially_destructible(T) * is_trivial | (__is_const(T) || __is_volatile(T)) * is_constant | __has_virtual_destructor(T) * is_virtual
  };
  typedef T Seen;
};

template <class T> void see_target(T *pointer, int traits) {
  __farkas_observe_pointer((void *)pointer, Target<T>::size, Target<T>::traits | traits, see_at<typename Target<T>::Seen>);
}

template <class T> void see_elements(T &value, Size size) {
  Size most = Kind<__remove_reference_t(decltype(value[0]))>::scalar ? most_numbers : most_objects;
  for (Size i = 0; i < size && i < most; i++) see_part("", "[", __farkas_observe_decimal(i, 1), "]", value[i]);
}

template <class T> void look(T &, Rank<0>) {}
template <class T> If<Kind<T>::number> look(T &value, Rank<9>) {
  typedef typename Kind<T>::Bare Bare;
  __farkas_observe_value(__is_same(Bare, bool) ? "bool" : __is_same(Bare, char) ? "char" : Kind<T>::real ? "real"
                         : Kind<T>::negative ? "signed" : "unsigned", &value, sizeof value);
}
template <class T> If<Kind<T>::enumeration> look(T &value, Rank<9>) {
  __farkas_observe_value(__PRETTY_FUNCTION__, __builtin_addressof(value), sizeof value);
}
template <class T, Size size> void look(T (&value)[size], Rank<9>) {
  if (!Kind<T>::text || !__farkas_observe_text((const void *)value, size)) see_elements(value, size);
}
template <class T> If<Kind<T>::pointer> look(T &value, Rank<9>) { see_target(value, 0); }

/* The classes of the source. A getter that throws is skipped. */
template <class T> int see_member(void *object, int index) {
  FARKAS_TRY { return __farkas_observe_member((T *)object, index, __farkas_global()); }
  FARKAS_CATCH(return 1, ...)
}
template <class T> auto look(T &value, Rank<8>) -> decltype(void(__farkas_observe_member((T *)nullptr, 0, __farkas_global()))) {
  __farkas_observe_class((void *)__builtin_addressof(value), see_member<T>);
}

template <class T> using IfString = If<Kind<typename T::traits_type::char_type>::text, decltype(void(__farkas_any<T>().substr(0)))>;
template <class T> IfString<T> look(T &value, Rank<7>) { __farkas_observe_value("string", value.data(), value.size()); }

template <class T> const char *key_of(const T &, Rank<0>) { return nullptr; }
template <class T> If<Kind<T>::number && !Kind<T>::real, const char *> key_of(const T &key, Rank<1>) {
  return __farkas_observe_decimal((long long)key, Kind<T>::negative);
}
template <class T, class = IfString<T>, class = typename T::allocator_type> const char *key_of(const T &key, Rank<1>) {
  return __farkas_observe_quoted(key.data(), key.size());
}

template <class T> void see_items(T &value, Rank<0>) {
  int i = 0;
  for (auto each = value.begin(); each != value.end() && i < most_objects; ++each, i++) {
    see_part("(*std::next(", ".begin(), ", __farkas_observe_decimal(i, 1), "))", *each);
  }
}
template <class T, class = decltype(__farkas_any<T>()[0]), class = decltype(__farkas_any<T>().front())>
void see_items(T &value, Rank<1>) { see_elements(value, value.size()); }
/* A vector of Eigen has no front(). */
template <class T, typename T::Scalar * = nullptr> void see_items(T &value, Rank<2>) { see_elements(value, value.size()); }
/* The order of an unordered container is an accident. */
template <class T, class = typename T::hasher> void see_items(T &, Rank<2>) {}
template <class T, class = decltype(__farkas_any<T>().at(__farkas_any<typename T::key_type>()))>
void see_items(T &value, Rank<3>) {
  int i = 0;
  for (auto each = value.begin(); each != value.end() && i < 2 * most_objects; ++each, i++) {
    const char *key = key_of(each->first, Rank<1>());
    if (!key) return i == 0 ? see_items(value, Rank<2>()) : void();
    see_part("", ".count(", key, ")", value.count(each->first));
    see_part("", ".at(", key, ")", each->second);
  }
}

template <class T, class = typename T::value_type> auto look(T &value, Rank<6>)
    -> decltype(void(value.size()), void(value.begin() != value.end())) {
  FARKAS_PART(".size()", value.size());
  see_items(value, Rank<3>());
}
template <class T> auto look(T &value, Rank<5>) -> decltype(void(value.has_value()), void(*value)) {
  FARKAS_PART(".has_value()", value.has_value());
  if (value.has_value()) see_part("(*", ")", "", "", *value);
}
template <class T, class = typename T::element_type> auto look(T &value, Rank<4>) -> decltype(void(value != nullptr), void(value.get())) {
  see_target(value.get(), is_smart);
}
template <class T, class = typename T::first_type> void look(T &value, Rank<3>) {
  FARKAS_PART(".first", value.first);
  FARKAS_PART(".second", value.second);
}
#if defined(_GLIBCXX_TUPLE) || defined(_LIBCPP_TUPLE)
using std::get;
template <class T> void see_tuple(T &, Rank<0>) {}
template <class T, int size> void see_tuple(T &value, Rank<size>) {
  see_tuple(value, Rank<size - 1>());
  see_part("std::get<#>(", ")", __farkas_observe_decimal(size - 1, 1), nullptr, get<size - 1>(value));
}
template <class T, int size = std::tuple_size<typename Kind<T>::Bare>::value> void look(T &value, Rank<2>) { see_tuple(value, Rank<size>()); }
#endif
template <class T, class = typename T::period> auto look(T &value, Rank<1>) -> decltype(void(value.count())) {
  FARKAS_PART(".count()", value.count());
}
template <class T> auto look(T &value, Rank<1>) -> decltype(void(value.valueless_by_exception())) { FARKAS_PART(".index()", value.index()); }
template <class T> auto look(T &value, Rank<1>) -> decltype(void(value.is_lock_free()), void(value.load())) { FARKAS_PART(".load()", value.load()); }
template <class T, class = typename T::allocator_type> auto look(T &value, Rank<1>) -> decltype(void(value.tellp()), void(value.str())) {
  FARKAS_PART(".str()", value.str());
}

template <class T> void see_at(void *address) {
  FARKAS_TRY { __farkas_observers::look(*(T *)address, Rank<9>()); }
  FARKAS_CATCH(, ...)
}
template <class T> void see_part(const char *left, const char *right, const char *key, const char *end, T &&value) {
  if (__farkas_observe_enter(left, right, key, end)) {
    see_at<__remove_reference_t(T)>((void *)__builtin_addressof(value));
    __farkas_observe_leave();
  }
}

template <class T> void see_root(const char *kind, int number, T *value) {
  __farkas_observe_root(kind, number, (void *)value, Target<T>::size, Target<T>::traits, see_at<T>);
}

/* How a test deletes a result, if it can. */
template <class T, class = void> struct Owned { static constexpr decltype(nullptr) destroy = nullptr; };
template <class T> struct Owned<T *, If<sizeof(T) != 0, decltype(delete (T *)nullptr)>> {
  static void destroy(void *pointer, int array) { array ? delete[] (T *)pointer : delete (T *)pointer; }
};

template <class Receiver, class T> void see_result(T &value) noexcept {
  typedef typename Kind<T>::Bare Bare;
  __farkas_observe_returned((void *)__builtin_addressof(value), __is_same(Bare, Receiver), see_at<T>, Owned<Bare>::destroy);
}

#ifdef __cpp_exceptions
inline void see_message(void *) {
  try {
    throw;
  } catch (const std::exception &thrown) {
    __farkas_observe_value("string", thrown.what(), __builtin_strlen(thrown.what()));
  } catch (...) {
  }
}
#endif

/* The arguments of stubs. */
template <class T> If<Kind<T>::real> see_argument(T value) {
  double number = value;
  __farkas_observe_argument("real", &number, sizeof number);
}
template <class T> If<Kind<T>::enumeration || (Kind<T>::number && !Kind<T>::real)> see_argument(T value) {
  long long number = (long long)value;
  __farkas_observe_argument("integer", &number, sizeof number);
}
template <class T> void see_argument(T *pointer) { __farkas_observe_buffer((const void *)pointer); }
template <class T> If<Kind<typename T::value_type>::text> see_argument(const T &text) {
  __farkas_observe_argument("characters", text.data(), text.size());
}
template <class T> If<!Kind<typename T::value_type>::text> see_argument(const T &values) {
  long long numbers[most_arguments];
  Size count = 0;
  for (; count < values.size() && count < most_arguments; count++) numbers[count] = (long long)values[count];
  __farkas_observe_argument("integers", numbers, count * sizeof *numbers);
}

/* How tests read a private member. */
template <class T, bool = Kind<T>::scalar> struct Private { typedef const T &type; };
template <class T> struct Private<T, true> { typedef typename Kind<T>::Bare type; };
}
