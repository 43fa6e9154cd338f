/* In the text with all mutants, entries copy the members that tests compare to a variable.
   Like tests, they keep the size and the first elements of a container. */
char __farkas_object_state[768] __asm__("__farkas_object_state");
static unsigned __farkas_state_size;

template <int rank> struct __farkas_rank : __farkas_rank<rank - 1> {};
template <> struct __farkas_rank<0> {};
template <bool> struct __farkas_if {};
template <> struct __farkas_if<true> { typedef void type; };

static void __farkas_keep_bytes(const volatile void *start, unsigned size) {
  unsigned at = (__farkas_state_size + 7) & ~7u;
  size = size < 128 ? size : 128;
  if (size == 0 || at + size > sizeof __farkas_object_state) return;
  __builtin_memcpy(__farkas_object_state + at, (const void *)start, size);
  __farkas_state_size = at + size;
}
template <class T> static void __farkas_keep_number(T value) { __farkas_keep_bytes(&value, sizeof value); }

template <class T> static void __farkas_keep(const T &value);
template <class T> static void __farkas_keep(const T &, __farkas_rank<0>) {}
template <class T> static auto __farkas_keep(const T &value, __farkas_rank<1>)
    -> typename __farkas_if<!__is_class(T) || __is_pod(T)>::type {
  __farkas_keep_bytes(__builtin_addressof(value), sizeof value);
}
/* Tests compare these with a tolerance, so only the first digits count. */
static void __farkas_keep_real(const void *start, unsigned size, unsigned ignored) {
  char bytes[8] = {};
  __builtin_memcpy(bytes + ignored, (const char *)start + ignored, size - ignored);
  __farkas_keep_bytes(bytes, size);
}
template <class T> static auto __farkas_keep(const T &value, __farkas_rank<2>)
    -> typename __farkas_if<__is_same(T, float) || __is_same(T, double)>::type {
  __farkas_keep_real(&value, sizeof value, sizeof value == 4 ? 2 : 5);
}
template <class T, class = typename T::element_type>
static auto __farkas_keep(const T &value, __farkas_rank<2>) -> decltype(void(value.get())) {
  __farkas_keep_number(value.get() != nullptr);
}
template <class T, class = typename T::first_type> static void __farkas_keep(const T &value, __farkas_rank<3>) {
  __farkas_keep(value.first);
  __farkas_keep(value.second);
}
template <class T, class = typename T::allocator_type>
static auto __farkas_keep(const T &value, __farkas_rank<4>) -> decltype(void(value.size()), void(value.begin())) {
  __farkas_keep_number(value.size());
  int left = 4;
  for (auto each = value.begin(); left-- > 0 && each != value.end(); ++each) __farkas_keep(*each);
}
template <class T, class = typename T::traits_type>
static auto __farkas_keep(const T &value, __farkas_rank<5>) -> decltype(void(value.substr(0))) {
  __farkas_keep_number(value.size());
  __farkas_keep_bytes(value.data(), value.size());
}
template <class T> static void __farkas_keep(const T &value) { __farkas_keep(value, __farkas_rank<5>()); }

/* Each class of the source has one more overload. */
template <class T, class = typename T::allocator_type> static void __farkas_keep_state(const T *value) {
  __farkas_keep(*value);
}
static void __farkas_keep_state(const volatile void *) {}
