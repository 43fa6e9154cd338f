inline std::string farkas_bytes(const void *start, std::size_t size) {
  return start ? std::string(static_cast<const char *>(start), size) : "";
}
