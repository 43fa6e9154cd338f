/* Values for void pointers. Item n holds the number n. */
inline void *farkas_item(int number) {
  static std::int64_t items[512];
  return &(items[number % 512] = number);
}
