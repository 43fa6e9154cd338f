/* The elements of a range. It may have no end, so only the first 100 count. */
template <typename Range> auto farkas_elements(Range &&range) -> std::vector<typename std::decay<decltype(*range.begin())>::type> {
  std::vector<typename std::decay<decltype(*range.begin())>::type> all;
  for (auto each = range.begin(); each != range.end() && all.size() < 100; ++each) all.push_back(*each);
  return all;
}
