/* A stub follows the farkas_stub of the running test. Beyond its plan it returns zero and writes
   nothing. Calls and arguments count from 0; arguments of class types do not count. */
struct farkas_nothing {};
template <typename T> struct farkas_optional {
  bool present;
  T value;
};
[[noreturn]] inline void farkas_exit(int) { std::exit(1); }

struct farkas_argument {
  long long number;
  void *address;
  template <typename T>
  farkas_argument(T *pointer)
      : number(0), address(const_cast<void *>(static_cast<const volatile void *>(pointer))) {}
  template <typename T>
  farkas_argument(T value) : number(static_cast<long long>(value)), address(nullptr) {}
  farkas_argument(float) : number(0), address(nullptr) {}
  farkas_argument(double) : number(0), address(nullptr) {}
};

template <typename Result> class farkas_stub {
 public:
  farkas_stub(farkas_stub *&current, std::initializer_list<Result> results)
      : current_(current), results_(results) {
    current_ = this;
  }
  ~farkas_stub() { current_ = nullptr; }

  template <typename T> void writes(std::size_t call, std::size_t argument, const T &value) {
    effects_.push_back({call, argument, &value, sizeof value, nullptr});
  }
  void throws(std::size_t call, void (*thrower)()) {
    effects_.push_back({call, 0, nullptr, 0, thrower});
  }
  std::size_t calls() const { return calls_.size(); }
  long long argument(std::size_t call, std::size_t index) const {
    return call < calls_.size() ? calls_[call][index].number : 0;
  }

  Result call(std::initializer_list<farkas_argument> arguments) {
    const std::size_t number = calls_.size();
    calls_.emplace_back(arguments);
    for (const effect &each : effects_) {
      if (each.call == number && each.thrower) {
        each.thrower();
      } else if (each.call == number && calls_.back()[each.argument].address) {
        std::memcpy(calls_.back()[each.argument].address, each.bytes, each.size);
      }
    }
    return number < results_.size() ? Result(results_[number]) : Result();
  }

 private:
  struct effect {
    std::size_t call, argument;
    const void *bytes;
    std::size_t size;
    void (*thrower)();
  };
  farkas_stub *&current_;
  std::vector<Result> results_;
  std::vector<effect> effects_;
  std::vector<std::vector<farkas_argument>> calls_;
};

template <typename Result>
Result farkas_call(farkas_stub<Result> *stub, std::initializer_list<farkas_argument> arguments) {
  return stub ? stub->call(arguments) : Result();
}
