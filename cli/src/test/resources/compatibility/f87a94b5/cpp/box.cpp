namespace shop {
class Box {
  int size_;

 public:
  explicit Box(int size) : size_(size) {}
  bool holds(int item) const;
};

bool Box::holds(int item) const {
  if (item > size_) {
    return false;
  }
  return true;
}
}  // namespace shop
