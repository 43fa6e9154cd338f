static std::string farkas_sample(const char *name) {
  farkas_data data = farkas_read_sample(name);
  std::string all(data.bytes, data.size);
  std::free(data.bytes);
  return all;
}
