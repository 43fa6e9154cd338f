// Variables that are initialised before main, a private static member, a guarded static local.
#include <vector>

namespace {
int square(int n) { return n * n; }

const int limit = square(12);
const std::vector<int> steps = {10, 20, 40};

class Tickets {
 public:
  static int next() { return ++issued_ & 7; }

 private:
  static int issued_;
};

int Tickets::issued_ = 0;
}  // namespace

int admit(unsigned char load, unsigned char gear) {
  static const int margin = square(3);
  if (Tickets::next() > 7) return -1;
  if (load > limit) {
    if (load < 100) return -2;
    return 1;
  }
  if (gear >= steps.size()) return 2;
  if (load == steps[gear] + margin) return 3;
  return 0;
}
