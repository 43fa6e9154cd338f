// A std::vector that grows, at() and unique_ptr.
#include <memory>
#include <stdexcept>
#include <vector>

int pick(int a, int b, unsigned index) {
  std::vector<int> waiting;
  waiting.push_back(1);
  if (a > 0) waiting.push_back(a);
  if (b > 0) waiting.push_back(b);
  if (waiting.empty()) return -1;
  auto chosen = std::make_unique<int>(0);
  try {
    *chosen = waiting.at(index);
  } catch (const std::out_of_range &) {
    if (index == 0) return -2;
    return 1;
  }
  if (*chosen <= 0) return -3;
  if (*chosen == 42) return 2;
  return 0;
}
