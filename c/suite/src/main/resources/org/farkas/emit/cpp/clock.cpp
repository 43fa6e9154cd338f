#include <chrono>
#include <ctime>
/* While a farkas_clock exists, the clocks of <chrono> advance by its milliseconds before each
   reading, and after those by a second. At other times, as for the test framework, they are real. */
class farkas_clock {
 public:
  farkas_clock(std::initializer_list<unsigned> steps) : steps_(steps) { current() = this; }
  ~farkas_clock() { current() = nullptr; }
  static std::chrono::nanoseconds now(clockid_t real) {
    if (farkas_clock *test = current()) {
      test->time_ += std::chrono::milliseconds(test->next_ < test->steps_.size() ? test->steps_[test->next_++] : 1000);
      return test->time_;
    }
    timespec time;
    clock_gettime(real, &time);
    return std::chrono::seconds(time.tv_sec) + std::chrono::nanoseconds(time.tv_nsec);
  }
 private:
  static farkas_clock *&current() { static farkas_clock *clock; return clock; }
  std::vector<unsigned> steps_;
  std::size_t next_ = 0;
  std::chrono::milliseconds time_{1000000000000};
};
inline std::chrono::steady_clock::time_point std::chrono::steady_clock::now() noexcept { return time_point(farkas_clock::now(CLOCK_MONOTONIC)); }
inline std::chrono::system_clock::time_point std::chrono::system_clock::now() noexcept { return time_point(farkas_clock::now(CLOCK_REALTIME)); }
