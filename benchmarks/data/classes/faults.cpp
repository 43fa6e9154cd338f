// An exception class with two bases, caught as the second.
#include <stdexcept>

struct Coded {
  int code;
};

struct BusError : std::runtime_error, Coded {
  explicit BusError(int code) : std::runtime_error("bus"), Coded{code} {}
};

static void transfer(int address) {
  if (address % 4 != 0) throw BusError(address & 3);
  if (address == 4096) throw std::out_of_range("address");
}

int attempt(int address) {
  try {
    transfer(address);
  } catch (const Coded &fault) {
    if (fault.code == 0) return -1;
    if (fault.code == 2) return 2;
    return 1;
  }
  return 0;
}
