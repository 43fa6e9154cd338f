// tried, fine, early and summed have targets that real programs reach, and no test does.
#include <atomic>
#include <chrono>
#include <condition_variable>
#include <cstdarg>
#include <mutex>
#include <shared_mutex>
using namespace std::chrono;
class Odometer {
  std::mutex m_; unsigned km_ = 0;
public:
  bool add(unsigned d) { std::lock_guard<std::mutex> g(m_); if (d > 500) return false; km_ += d; return true; }
};
class Guarded {
  mutable std::mutex m_; unsigned n_ = 0;
public:
  void set(unsigned n) { std::lock_guard<std::mutex> g(m_); n_ = n; }
  int get() const { std::lock_guard<std::mutex> g(m_); if (n_ > 9) { if (n_ < 3) return 1; } return 0; }
};
int locks(int x) {
  std::recursive_mutex r; std::shared_mutex s; std::timed_mutex t; std::condition_variable c; std::mutex a, b;
  std::lock_guard<std::recursive_mutex> one(r), two(r);
  { std::shared_lock<std::shared_mutex> reader(s); }
  std::unique_lock<std::shared_mutex> writer(s);
  { std::scoped_lock both(a, b); }
  std::unique_lock<std::mutex> u(a);
  c.notify_all();
  c.wait(u, [] { return true; });
  std::unique_lock<std::timed_mutex> timed(t, milliseconds(5));
  if (x == 4) return 1;
  return 0;
}
int dead(unsigned char x) { std::mutex m; std::lock_guard<std::mutex> g(m); if (x > 9) { if (x < 3) return 1; } return 0; }
int twice(int x) { std::mutex m; m.lock(); if (x == 3) { m.lock(); return 1; } m.unlock(); return 0; }
int tried() { std::mutex m; if (!m.try_lock()) return 1; m.unlock(); return 0; }
int once(int x) { std::once_flag f; int n = 0; for (int i = 0; i < 2; i++) std::call_once(f, [&] { n += x & 7; }); if (n == 5) return 1; return 0; }
int seed() { return 3; }
int local(int x) { thread_local int calls; thread_local const int start = seed(); if (++calls + start == x) return 1; return 0; }
int atom(int x) { std::atomic<int> a(1); int e = 1; a.compare_exchange_strong(e, x); a |= 1; if (a.load() == 7) return 1; return 0; }
class Timer {
  steady_clock::time_point start_ = steady_clock::now();
public:
  int late() const { if (steady_clock::now() - start_ > milliseconds(1500)) return 1; return 0; }
};
int fine() { auto a = steady_clock::now(); if (steady_clock::now() - a == nanoseconds(7)) return 1; return 0; }
int early() { if (system_clock::now().time_since_epoch() < seconds(5)) return 1; return 0; }
int summed(int n, ...) { va_list a; va_start(a, n); int r = 0; if (n == 1 && va_arg(a, int) == 4) r = 1; va_end(a); return r; }
