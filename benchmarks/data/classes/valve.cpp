// A destructor as the unit: its object is built by a constructor and public calls.
#include <stdexcept>

int leaks;

class Valve {
 public:
  explicit Valve(int limit) : limit_(limit) {
    if (limit < 1) throw std::invalid_argument("limit");
  }
  void open(unsigned char flow) { flow_ = flow; }
  ~Valve() {
    if (flow_ == 0) return;
    if (flow_ > limit_) leaks = 2; else leaks = 1;
  }

 private:
  int limit_;
  int flow_ = 0;
};
