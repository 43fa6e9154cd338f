/* A stub follows the farkas_stub of the running test. Beyond its plan it returns zero and writes
   nothing. Calls and arguments count from 0. */
struct farkas_nothing {};
template <typename T> struct farkas_optional { bool present; T value; };
[[noreturn]] inline void farkas_exit(int) { std::exit(1); }

/* An argument as text. Floating-point numbers are compared with a tolerance. */
struct farkas_argument {
  std::string text = "any";
  double real = NAN, tolerance = 0;
  void *address = nullptr;
  farkas_argument (*read)(void *, std::size_t) = nullptr;

  farkas_argument() {}
  farkas_argument(std::nullptr_t) : text("nullptr") {}
  farkas_argument(float value) : text(std::to_string(value)), real(value), tolerance(1e-4) {}
  farkas_argument(double value) : text(std::to_string(value)), real(value), tolerance(1e-6) {}
  farkas_argument(std::initializer_list<long long> values) : text(list(values.begin(), values.end(), 0)) {}
  template <typename T, typename = typename std::enable_if<std::is_integral<T>::value || std::is_enum<T>::value>::type>
  farkas_argument(T value) : text(std::to_string(static_cast<long long>(value))) {}
  template <typename T, typename Element = typename T::value_type>
  farkas_argument(const T &values) : text(list(values.begin(), values.end(), Element())) {}
  template <std::size_t size> farkas_argument(const char (&value)[size]) : text(list(value, value + size - 1, ' ')) {}
  template <typename T> farkas_argument(T *const &pointer)
      : text(pointer ? "address " + std::to_string(reinterpret_cast<std::size_t>(pointer)) : "nullptr"),
        address(const_cast<void *>(static_cast<const volatile void *>(pointer))),
        read(buffer<typename std::conditional<std::is_integral<T>::value, typename std::remove_cv<T>::type, unsigned char>::type>) {}

  template <typename T> static farkas_argument buffer(void *address, std::size_t size) {
    const T *first = static_cast<T *>(address), *last = first;
    while (last < first + size && (!std::is_same<T, char>::value || *last)) last++;
    farkas_argument elements;
    elements.text = list(first, last, T());
    return elements;
  }
  template <typename Iterator> static std::string list(Iterator first, Iterator last, char) {
    return '"' + std::string(first, last) + '"';
  }
  template <typename Iterator, typename T> static std::string list(Iterator first, Iterator last, T) {
    std::string all;
    while (first != last) all += (all.empty() ? "" : ", ") + std::to_string(static_cast<long long>(*first++));
    return '{' + all + '}';
  }
  bool operator==(const farkas_argument &other) const {
    if (text == "any" || other.text == "any") return true;
    return std::isfinite(real) ? std::fabs(real - other.real) <= tolerance * (std::fabs(real) + 0.001) : text == other.text;
  }
#ifdef GTEST_TEST
  friend void PrintTo(const farkas_argument &argument, std::ostream *out) { *out << argument.text; }
#endif
};
using farkas_arguments = std::vector<farkas_argument>;
#define FARKAS_ANY farkas_argument()
#define EXPECT_ARGUMENTS(stub, call, ...) EXPECT_EQ(stub.arguments(call), (farkas_arguments{__VA_ARGS__}))
#define EXPECT_CALLED_WITH(stub, ...) EXPECT_TRUE(stub.called_with(farkas_arguments{__VA_ARGS__}))

/* Checks ignore the calls before the end of a test's set-up. */
static unsigned farkas_phase;
inline void farkas_end_set_up() { farkas_phase++; }

template <typename Result> class farkas_stub {
 public:
  farkas_stub(farkas_stub *&current, std::initializer_list<Result> results = {})
      : current_(current), results_(results) { current_ = this; }
  ~farkas_stub() { current_ = nullptr; }

  template <typename T> void writes(std::size_t call, std::size_t argument, const T &value) {
    effects_.push_back({call, argument, &value, sizeof value, nullptr});
  }
  void throws(std::size_t call, void (*thrower)()) { effects_.push_back({call, 0, nullptr, 0, thrower}); }
  /* Each call records so many of the elements that an argument points to. */
  void reads(std::size_t argument, std::initializer_list<std::size_t> sizes) {
    std::size_t call = 0;
    for (std::size_t size : sizes) effects_.push_back({call++, argument, nullptr, size, nullptr});
  }

  std::size_t calls() const { return phase_ == farkas_phase ? log_.size() : 0; }
  farkas_arguments arguments(std::size_t call) const { return call < calls() ? log_[call] : farkas_arguments(); }
  bool called_with(const farkas_arguments &expected) const {
    for (std::size_t i = 0; i < calls(); i++) if (log_[i] == expected) return true;
    return false;
  }

  Result call(const farkas_arguments &given) {
    const std::size_t number = made_++;
    if (phase_ != farkas_phase) log_.clear();
    phase_ = farkas_phase;
    log_.push_back(given);
    for (const effect &each : effects_) {
      if (each.call != number) continue;
      if (each.thrower) each.thrower();
      const farkas_argument &target = given[each.argument];
      if (!target.address || !each.size) continue;
      if (each.bytes) std::memcpy(target.address, each.bytes, each.size);
      else log_.back()[each.argument] = target.read(target.address, each.size);
    }
    return number < results_.size() ? Result(results_[number]) : Result();
  }

 private:
  struct effect { std::size_t call, argument; const void *bytes; std::size_t size; void (*thrower)(); };
  farkas_stub *&current_;
  std::vector<Result> results_;
  std::vector<effect> effects_;
  std::vector<farkas_arguments> log_;
  std::size_t made_ = 0;
  unsigned phase_ = 0;
};

template <typename Result> Result farkas_call(farkas_stub<Result> *stub, const farkas_arguments &arguments) {
  return stub ? stub->call(arguments) : Result();
}
