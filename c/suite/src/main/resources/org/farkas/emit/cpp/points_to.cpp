/* Matches a pointer to these integers. A pointer to void points to bytes. */
template <typename T> long long farkas_element(const T *first, std::size_t index) { return first[index]; }
inline long long farkas_element(const void *first, std::size_t index) { return static_cast<const unsigned char *>(first)[index]; }
MATCHER_P(FarkasPointsToElements, expected, "points to " + testing::PrintToString(expected)) {
  std::size_t same = 0;
  while (arg && same < expected.size() && farkas_element(arg, same) == expected[same]) same++;
  *result_listener << "the first " << same << " elements match";
  return same == expected.size();
}
#define FarkasPointsTo(...) FarkasPointsToElements(std::vector<long long> __VA_ARGS__)
