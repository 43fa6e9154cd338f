// Each function has targets that need a chosen value of its parameters.
#include <array>
#include <atomic>
#include <bitset>
#include <chrono>
#include <complex>
#include <cstdint>
#include <ctime>
#include <deque>
#include <functional>
#include <list>
#include <map>
#include <memory>
#include <iostream>
#include <queue>
#include <set>
#include <string>
#include <system_error>
#include <tuple>
#include <unordered_map>
#include <variant>
#include <vector>
struct Point { int x, y; };
class Frame { int id_; public: explicit Frame(int id) : id_(id) {} int id() const { return id_; } };
template <class T> class View {
 public:
  View() = default;
  template <class It> View(It first, std::size_t n) : p_(&*first), n_(n) {}
  T *data() const { return p_; }
  std::size_t size() const { return n_; }
 private:
  T *p_ = nullptr; std::size_t n_ = 0;
};
class Reader {
  const std::uint8_t *p_; std::size_t n_;
 public:
  Reader(const std::uint8_t *data, std::size_t size) : p_(data), n_(size) {}
  int last() const { if (n_ > 20 && p_[n_ - 1] == 7) return 1; return 0; }
};
class Range {
  const int *b_, *e_;
 public:
  Range(const int *begin, const int *end) : b_(begin), e_(end) {}
  bool load(const int *begin, const int *end) { b_ = begin; e_ = end; if (!b_) return false; return e_ - b_ == 11; }
  int third() const { if (e_ - b_ == 3 && b_[2] == 9) return 1; return 0; }
};
int view(View<std::uint8_t> v) { if (v.size() > 2 && v.data()[2] == 5) return 1; return 0; }
int listed(std::initializer_list<int> l) { if (l.size() == 2 && *l.begin() == 5) return 1; return 0; }
int either(const std::variant<int, std::string, Frame> &v) { if (v.index() == 2 && std::get<2>(v).id() == 4) return 1; if (v.index() == 1) return 2; return 0; }
int notify(const std::function<bool(const Frame &, std::string)> &f, void (&g)(Frame)) { g(Frame(2)); if (f && f(Frame(1), "x")) return 1; return 0; }
int nul(const std::string &s) { if (s.size() == 3 && s[1] == '\0' && s[2] == 'x') return 1; return 0; }
int lookup(const std::map<std::string, int> &m) { auto it = m.find("a"); if (it != m.end() && it->second == 3) return 1; return 0; }
int member(std::set<int> &s) { if (s.count(7)) return 1; s.insert(7); return 0; }
int hashed(const std::unordered_map<int, int> &m) { if (m.count(20) && m.at(20) == 2) return 1; return 0; }
int named(const std::unordered_map<std::string, int> &m) { if (m.count("k")) return 1; return 0; }
int linked(std::list<int> l, const std::deque<short> &d) { l.reverse(); if (l.size() == 3 && l.front() == 8 && d.size() == 1) return 1; return 0; }
int tup(std::tuple<int, char, double> t, std::bitset<8> b, std::complex<float> c) { if (std::get<1>(t) == 'q' && b[3] && c.real() > 2) return 1; return 0; }
int point(std::chrono::steady_clock::time_point t, std::chrono::milliseconds d) { if (t.time_since_epoch().count() == 5 && d.count() == 2) return 1; return 0; }
int weak(std::weak_ptr<Frame> w, std::reference_wrapper<int> r) { auto s = w.lock(); if (s && s->id() == r.get() + 1) return 1; return 0; }
int failed(const std::error_code &e) { if (e && e.value() == 2) return 1; return 0; }
void print(std::ostream &out, int x) { if (x > 3) out << std::hex << x << "\n"; else out << "small"; }
int shout(int x) { print(std::cerr, 1); if (x == 77) return 1; return 0; }
int iter(std::vector<int>::const_iterator first, std::vector<int>::const_iterator last) { if (last - first == 2 && *first == 6) return 1; return 0; }
int entry(std::map<int, int>::iterator it) { if (it->second == 6) return 1; return 0; }
int out(Frame **slot, std::shared_ptr<Frame> *owner, std::string *text) { if ((*slot)->id() == 3 && *owner) { *text = "x"; return 1; } return 0; }
int big(const std::array<std::uint8_t, 256> &a) { if (a[20] == 9) return 1; return 0; }
int longer(const std::vector<std::uint8_t> &v) { if (v.size() == 24 && v[23] == 9) return 1; return 0; }
int logged(int level, const char *, ...) { if (level > 2) return 1; return 0; }
int field(const Point &p, int Point::*m) { if (p.*m == 4 && p.x != 4) return 1; return 0; }
int grid(const double m[3][3], int (&k)[2][2]) { if (m[2][1] > 1 && k[1][1] == 2) return 1; return 0; }
int owned(const std::vector<std::unique_ptr<Frame>> &v, std::queue<int> &q) { if (v.size() == 1 && v[0] && !q.empty() && q.front() == 3) return 1; return 0; }
int stamp(const timespec &t, std::atomic<int> &a, long double x) { if (t.tv_sec == 4 && a.load() == 2 && x > 1) return 1; return 0; }

int pick(std::string, int) { return 1; }
int pick(const char *, int) { return 2; }
int pick(unsigned char c) { return c; }
std::pair<int, Frame> both(int x) { return {x, Frame(x)}; }
int spare(int x, __float128 y = 0) { return x + !y; }
