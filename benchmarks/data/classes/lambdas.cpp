// Lambdas with captures, range-for, std::array and <algorithm>.
#include <algorithm>
#include <array>

int spread(short a, short b, short c, short floor) {
  std::array<int, 3> values = {a, b, c};
  std::sort(values.begin(), values.end());
  if (values[0] > values[2]) return -1;
  auto low = std::count_if(values.begin(), values.end(), [floor](int v) { return v < floor; });
  if (low > 3) return -2;
  int sum = 0;
  auto add = [&sum](int v) {
    if (v > 0) sum += v;
  };
  for (int v : values) add(v);
  if (sum == 1000) return 1;
  return low == 2 ? 2 : 0;
}
