// Classes whose first-edition entries are listed in first_edition.txt.
#include <array>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <variant>
#include <vector>

namespace shop {
enum class Mode { off, slow, fast };
struct Point { int x, y; };
struct Bus {
  virtual ~Bus() = default;
  virtual int read(unsigned char *bytes, int count) = 0;
  virtual void write(const Point &point) = 0;
};
class View {
 public:
  View() = default;
  View(const unsigned char *first, std::size_t size) : first_(first), size_(size) {}
  std::size_t size() const { return size_; }
 private:
  const unsigned char *first_ = nullptr;
  std::size_t size_ = 0;
};
template <class T, int N> class Ring {
 public:
  using Value = T;
  bool push(T value) { if (used_ == N) return false; values_[used_++] = value; return true; }
  bool copy(const Ring &other) { used_ = other.used_; return true; }
  void fill(const std::vector<T> &values) { used_ = static_cast<int>(values.size()); }
  int used() const { return used_; }
 private:
  T values_[N] = {};
  int used_ = 0;
};
class Id { public: explicit Id(unsigned raw); unsigned raw() const; private: unsigned raw_; };
class Frame { public: Frame(Id id, int size); int size() const; private: Id id_; int size_; };
class Store {
 public:
  bool put(int count) { room_ -= count; return room_ > 0; }
 protected:
  explicit Store(int room) : room_(room) {}
 private:
  int room_;
};
class Clock {
 public:
  static Clock &instance() { static Clock one; return one; }
  void tick() { ticks_++; }
  bool late() const { return ticks_ > 1; }
 private:
  Clock() = default;
  int ticks_ = 0;
};
void log(const char *format, ...);
int price(const std::string &name, Point *where);
class Till {
 public:
  Till(std::initializer_list<int> prices) : sum_(static_cast<int>(prices.size())) {}
  Till(Bus &bus, Mode mode) : bus_(&bus), mode_(mode) {}
  explicit Till(View view) : sum_(static_cast<int>(view.size())) {}
  bool init(int sum) { sum_ = sum; return true; }
  void set(std::variant<int, bool> value) { sum_ = static_cast<int>(value.index()); }
  void load(const std::map<int, int> &prices) { sum_ = static_cast<int>(prices.size()); }
  void add(const std::string &name, int count) { Point at{}; sum_ += count * price(name, &at); }
  void setMode(Mode mode) { mode_ = mode; log("mode %d", static_cast<int>(mode)); }
  void listen(std::function<void(const Frame &)> listener) { listener_ = listener; }
  void keep(Store *store) { sum_ += store ? 1 : 0; }
  int total() const { return mode_ == Mode::off || listener_ ? 0 : rounded(); }
  int limit = 3;
 private:
  int rounded() const { return sum_ > limit ? limit : sum_; }
  Bus *bus_ = nullptr;
  Mode mode_ = Mode::off;
  int sum_ = 0;
  std::function<void(const Frame &)> listener_;
};
int fill(Ring<int, 2> &ring) { return ring.push(1) ? ring.used() : 0; }
int pick(std::optional<int> one, std::array<char, 2> two, const std::vector<Point> &more) {
  return one ? two[0] : static_cast<int>(more.size());
}
int drain(std::unique_ptr<Bus> bus, const Frame *frame, int (*next)(int)) {
  return bus && frame ? next(frame->size()) : 0;
}
std::string name(std::string_view text, const Clock &clock) {
  return clock.late() ? std::string(text) : "";
}
}  // namespace shop
