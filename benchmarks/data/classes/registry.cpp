// std::map: insertion, search, removal and order.
#include <map>

int tally(int first, int second, int gone) {
  std::map<int, int> counts;
  counts[7] = 1;
  ++counts[first];
  ++counts[second];
  if (counts.size() > 3) return -1;
  if (counts.begin()->first > 7) return -2;
  if (counts[7] == 3) return 1;
  counts.erase(gone);
  if (counts.find(7) == counts.end()) return 2;
  return 0;
}
