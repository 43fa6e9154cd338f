struct Alarm {
  virtual ~Alarm() = default;
  virtual bool armed() = 0;
};

class Safe {
 public:
  explicit Safe(Alarm &alarm) : alarm_(alarm) {}
  void left() { stage_ = stage_ == 1 ? 2 : 0; }
  void right() { stage_ = stage_ == 2 ? 3 : 1; }
  void knock() { ++knocks_; }
  int open() const {
    if (stage_ != 3) return 0;
    if (alarm_.armed()) return 20;
    return 10;
  }
  int noise() const {
    if (knocks_ > 5) {
      if (knocks_ < 2) return -1;
      return 70;
    }
    return 0;
  }

 private:
  Alarm &alarm_;
  int stage_ = 0;
  unsigned knocks_ = 0;
};
