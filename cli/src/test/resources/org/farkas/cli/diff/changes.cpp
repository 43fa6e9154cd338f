// Two versions in one text; see changes.c.
#include <stdexcept>
#include <string>

class Tank {
public:
  explicit Tank(int size) : size_(size) {}
  void memory_fill(unsigned char amount) { level_ = amount «>¦>=» size_ ? 0 : amount; }
  int level() const { return level_; }
  bool same_full() const { return «level_ >= size_¦!(level_ < size_)»; }
  int same_size() «¦const »{ return size_; }
  «int removed_size() const { return size_; }¦»

private:
  int size_;
  int level_ = 0;
};

class Counter {
public:
  void add() { «count_++¦twice_ += 2»; }
  int open_count() const { return «count_¦twice_ / 2»; }

private:
  int «count_¦twice_» = 0;
};

int exception_limit(int a) {
  if (a «>¦>=» 100) throw std::out_of_range("limit");
  return a;
}

std::string result_name(int a) { return a == 42 ? «"answer"¦"Answer"» : ""; }

template <typename T> T result_larger(T a, T b) { return a > b ? a : «b¦a»; }

int result_user(int a) { return result_larger(a, 7); }
