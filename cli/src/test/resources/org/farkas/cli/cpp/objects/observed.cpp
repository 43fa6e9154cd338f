#include <cstdlib>
#include <cstring>
#include <list>
#include <map>
#include <memory>
#include <optional>
#include <stdexcept>
#include <string>
#include <tuple>
#include <vector>
enum class Mode { Off, On };
struct Point { int x, y; };
struct Half { int set; int unset; Half() { set = 170; } };
void send(const short *data, int size, const char *tag, const std::string &name, double level, Mode mode);
void draw(const Point &p, const std::vector<int> &all);
int outside();
class Box {
 public:
  Box &put(int n) { names_["k"] = n; ids_[-2] = "x"; items_.push_back(n); hidden_ += 2; return *this; }
  int bump() { return ++count_; }
  bool third() const { return count_ == 2 ? true : false; }
  void aim(Point *p) { at_ = p; mode_ = Mode::On; }
  const std::map<std::string, int> &names() const { return names_; }
  std::map<int, std::string> ids() const { return ids_; }
  std::list<int> items() const { return items_; }
  Point *at() const { return at_; }
  int x() const { return at_->x; }
  int far() const { return outside(); }
  int angry() const { throw std::runtime_error("no luck"); }
  Mode mode() const { Mode m = mode_; return m; }
  std::tuple<int, std::optional<float>> both() const { return {count_, 1.5f}; }
  std::unique_ptr<Point> made() const { return std::unique_ptr<Point>(new Point{count_, 4}); }
 private:
  std::map<std::string, int> names_;
  std::map<int, std::string> ids_;
  std::list<int> items_;
  Point *at_ = nullptr;
  Mode mode_ = Mode::Off;
  int count_ = 0, hidden_ = 0;
};
std::vector<int> journal;
void note() { journal.push_back(5); }
void tell() { short d[2] = {-1, 2}; send(d, 2, "tag", "name", 0.5, Mode::On); draw(Point{1, 2}, {3, 4}); }
void copy(char **out) { *out = strdup("abc"); }
void point(Point **out) { *out = new Point{8, 9}; }
int *numbers() { return new int[3]{1, 2, 3}; }
Box *box() { return new Box; }
void lose() { new int(3); }
std::list<Half> halves() { Half h; return {h}; }
template <class T> struct Cell {
  Cell() {}
  int twice() const { return 2 * value; }
  int length() const { return value.size(); } // does not compile for int
  T value = 21;
};
Cell<int> cell() { return Cell<int>(); }
struct Here {
  Here() {}
  unsigned long where() const { return reinterpret_cast<unsigned long>(this) + 1; }
  int seven() const { return 7; }
};
Here here() { return Here(); }
void consume(int *block) { *block = 0, std::free(block); }
