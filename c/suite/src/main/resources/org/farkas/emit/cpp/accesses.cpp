static bool farkas_accesses_differ;
#define FARKAS_TEXT(text) text
#define farkas_differs(what, ...) (farkas_accesses_differ = true, std::printf("%s", what), std::printf(__VA_ARGS__), std::puts(""))
${hooks}
/* Lists the reads of volatile objects, and checks the order of the writes to registers. */
class farkas_accesses {
 public:
  farkas_accesses() { farkas_write_count = 0, farkas_checked_writes = 0; }
  ~farkas_accesses() { farkas_end_accesses(); }
  template <typename T> void reads_give(T &object, std::initializer_list<typename std::remove_cv<T>::type> values) {
    if (!FARKAS_ACCESSES) std::fputs("build this suite with its flags\n", stderr), std::abort();
    values_[count_].assign(reinterpret_cast<const char *>(values.begin()), values.size() * sizeof(T));
    hook(&object, sizeof(T), values_[count_].data());
  }
  template <typename T> void trace_writes(T &registers) { hook(&registers, sizeof(T), nullptr); }
  template <typename T> bool wrote(T &object, typename std::remove_cv<T>::type value) {
    farkas_accesses_differ = false;
    farkas_expect_write("register", bytes(&object), sizeof(T), bytes(&value));
    return !farkas_accesses_differ;
  }
  bool wrote_no_more() { return farkas_accesses_differ = false, farkas_expect_no_more_writes(), !farkas_accesses_differ; }

 private:
  static unsigned char *bytes(const volatile void *at) { return static_cast<unsigned char *>(const_cast<void *>(at)); }
  void hook(const volatile void *object, unsigned long size, const char *values) {
    hooks_[count_] = farkas_hooked{farkas_hooks, bytes(object), size, bytes(values), values_[count_].size()};
    farkas_set_hooks(&hooks_[count_++]);
  }
  farkas_hooked hooks_[64];
  std::string values_[64];
  int count_ = 0;
};
