#pragma once

class Badge {
 public:
  explicit Badge(int level);
  int level() const;

 private:
  int level_;
};

class Lock {
 public:
  virtual ~Lock() = default;
  virtual bool release() = 0;
};

int hour();
