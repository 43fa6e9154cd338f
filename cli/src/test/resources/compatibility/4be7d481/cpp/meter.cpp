class Meter {
 public:
  void add(unsigned char amount) { total_ += amount; }
  int level() const { return total_ > 300 ? 2 : 1; }

 private:
  unsigned total_ = 0;
};
