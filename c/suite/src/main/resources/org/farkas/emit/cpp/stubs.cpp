/* Each stub has a farkas_stub, in which a test plans its calls. Beyond its plan it returns zero and
   writes nothing. Calls and arguments count from 0. */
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
using farkas_calls = std::vector<farkas_arguments>;
#define FARKAS_ANY farkas_argument()
#define EXPECT_CALLS(stub, ...) EXPECT_EQ(stub.first_calls(stub.calls()), (farkas_calls{__VA_ARGS__}))
#define EXPECT_FIRST_CALLS(stub, ...) EXPECT_EQ(stub.first_calls(farkas_calls{__VA_ARGS__}.size()), (farkas_calls{__VA_ARGS__}))
#define EXPECT_CALLED_ONCE(stub, ...) EXPECT_EQ(stub.first_calls(stub.calls()), farkas_calls(1, farkas_arguments{__VA_ARGS__}))
#define EXPECT_CALLED_WITH(stub, ...) EXPECT_TRUE(stub.called_with(farkas_arguments{__VA_ARGS__}))
#define EXPECT_ORDER(...) EXPECT_EQ(farkas_order(#__VA_ARGS__, {__VA_ARGS__}), std::string(#__VA_ARGS__))
#define EXPECT_NOT_CALLED(...) EXPECT_EQ(farkas_sum_of_calls(__VA_ARGS__), 0u)

/* Checks ignore the calls before the end of a test's set-up. */
static unsigned farkas_phase;
inline void farkas_end_set_up() { farkas_phase++; }

/* Stubs have plans and record their calls only while such an object exists. */
static struct farkas_stubs *farkas_running;
struct farkas_stubs {
  struct reset { void *stub; void (*run)(void *); };
  std::vector<reset> resets;
  std::vector<std::pair<const void *, unsigned>> order; /* the stub and the phase of each call */
  farkas_stubs() { farkas_running = this; }
  ~farkas_stubs() {
    farkas_running = nullptr;
    for (const reset &each : resets) each.run(each.stub);
  }
};

/* It has no constructor, because the constructors of static objects may call stubs. */
template <typename Result = farkas_nothing> class farkas_stub {
 public:
  void returns(std::initializer_list<Result> results) { std::vector<Result>(results).swap(state().results); }
  void returns(Result result) { state().results.push_back(result); }
  template <typename T> void writes(std::size_t call, std::size_t argument, const T &value) {
    const std::string bytes(reinterpret_cast<const char *>(&value), sizeof value);
    state().effects.push_back({call, argument, bytes, 0, nullptr});
  }
  void runs(std::size_t call, void (*action)()) { state().effects.push_back({call, 0, "", 0, action}); }
  void throws(std::size_t call, void (*thrower)()) { runs(call, thrower); }
  /* Each call records so many of the elements that an argument points to. */
  void reads(std::size_t argument, std::initializer_list<std::size_t> sizes) {
    std::size_t call = 0;
    for (std::size_t size : sizes) state().effects.push_back({call++, argument, "", size, nullptr});
  }

  std::size_t calls() const { return state_ && state_->phase == farkas_phase ? state_->log.size() : 0; }
  farkas_calls first_calls(std::size_t count) const {
    farkas_calls first;
    for (std::size_t i = 0; i < count && i < calls(); i++) first.push_back(state_->log[i]);
    return first;
  }
  bool called_with(const farkas_arguments &expected) const {
    for (std::size_t i = 0; i < calls(); i++) if (state_->log[i] == expected) return true;
    return false;
  }

  Result call(const farkas_arguments &given) {
    plan &own = state();
    const std::size_t number = own.made++;
    if (own.phase != farkas_phase) own.log.clear();
    own.phase = farkas_phase;
    own.log.push_back(given);
    farkas_running->order.push_back({this, farkas_phase});
    for (const effect &each : own.effects) {
      if (each.call != number) continue;
      if (each.action) { each.action(); continue; }
      const farkas_argument &target = given[each.argument];
      if (!target.address) continue;
      if (each.elements) own.log.back()[each.argument] = target.read(target.address, each.elements);
      else std::memcpy(target.address, each.bytes.data(), each.bytes.size());
    }
    return number < own.results.size() ? Result(own.results[number]) : Result();
  }

 private:
  struct effect { std::size_t call, argument; std::string bytes; std::size_t elements; void (*action)(); };
  struct plan { std::vector<Result> results; std::vector<effect> effects; farkas_calls log; std::size_t made; unsigned phase; };
  plan &state() {
    if (!state_) farkas_running->resets.push_back({this, forget}), state_ = new plan();
    return *state_;
  }
  static void forget(void *stub) {
    plan *&own = static_cast<farkas_stub *>(stub)->state_;
    delete own;
    own = nullptr;
  }
  plan *state_;
};

template <typename Result> Result farkas_call(farkas_stub<Result> &stub, const farkas_arguments &arguments) {
  return farkas_running ? stub.call(arguments) : Result();
}

/* The names of some stubs in the order of their calls. `names` lists the stubs too. */
struct farkas_place {
  const void *stub;
  template <typename Result> farkas_place(const farkas_stub<Result> &own) : stub(&own) {}
};
inline std::string farkas_order(const std::string &names, const std::vector<farkas_place> &stubs) {
  std::string all;
  for (const auto &call : farkas_running->order) {
    std::size_t start = 0, i = 0;
    for (; i < stubs.size() && stubs[i].stub != call.first; i++) start = names.find(", ", start) + 2;
    if (i == stubs.size() || call.second != farkas_phase) continue;
    all += (all.empty() ? "" : ", ") + names.substr(start, names.find(", ", start) - start);
  }
  return all;
}
inline std::size_t farkas_sum_of_calls() { return 0; }
template <typename Stub, typename... Others> std::size_t farkas_sum_of_calls(const Stub &stub, const Others &...others) {
  return stub.calls() + farkas_sum_of_calls(others...);
}
