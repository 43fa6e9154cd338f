/* FNV-1a, for outputs that are too long to list. */
inline unsigned long farkas_checksum(const std::string &bytes) {
  std::uint32_t sum = 2166136261u;
  for (unsigned char each : bytes) sum = (sum ^ each) * 16777619u;
  return sum;
}
