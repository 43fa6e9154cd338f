/* The tests of an earlier release of Farkas plan and check a stub through this class. */
template <typename Result> class farkas_stub_plan {
 public:
  farkas_stub_plan(farkas_stub<Result> &stub, std::initializer_list<Result> results)
      : stub_(stub), own_(farkas_running ? nullptr : new farkas_stubs) {
    stub.returns(results);
  }
  farkas_stub_plan(const farkas_stub_plan &) = delete;
  ~farkas_stub_plan() { delete own_; }

  template <typename T> void writes(std::size_t call, std::size_t argument, const T &value) {
    stub_.writes(call, argument, value);
  }
  void throws(std::size_t call, void (*thrower)()) { stub_.throws(call, thrower); }
  std::size_t calls() const { return stub_.calls(); }
  long long argument(std::size_t call, std::size_t index) const {
    return call < calls() ? std::atoll(stub_.first_calls(call + 1)[call].at(index).text.c_str()) : 0;
  }

 private:
  farkas_stub<Result> &stub_;
  farkas_stubs *own_;
};
