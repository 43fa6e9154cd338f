// Handlers of base classes, destructors during unwinding, rethrow, what().
#include <stdexcept>

struct Overheat : std::runtime_error {
  explicit Overheat(int degrees) : std::runtime_error("hot"), degrees(degrees) {}
  int degrees;
};

namespace {
struct Lock {
  explicit Lock(int &held) : held(held) { ++held; }
  ~Lock() { --held; }
  int &held;
};

void heat(int degrees, int &held) {
  Lock lock(held);
  if (degrees < 0) throw std::invalid_argument("negative");
  if (degrees > 90) throw Overheat(degrees);
}
}  // namespace

int control(int degrees) {
  int held = 0;
  try {
    heat(degrees, held);
  } catch (const Overheat &e) {
    if (e.degrees < 50) return -1;
    if (e.degrees > 200) throw;
  } catch (const std::exception &e) {
    if (e.what()[0] != 'n') return -2;
  }
  if (held != 0) return -3;
  return 0;
}
