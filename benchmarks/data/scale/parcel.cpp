// A class with many small methods, whose objects are built from other objects.
#include <memory>
#include <string>
#include <vector>

class Street {
 public:
  explicit Street(int number) : number_(number) {}
  Street(int number, const std::string &name) : number_(number), name_(name) {}
  int number() const { return number_; }

 private:
  int number_;
  std::string name_;
};

class Customer {
 public:
  Customer(Street street, int rating) : street_(street), rating_(rating) {}
  int rating() const { return rating_ + street_.number() % 2; }

 private:
  Street street_;
  int rating_;
};

class Parcel {
 public:
  using Party = std::shared_ptr<Customer>;
  Parcel(Party from, Party to) : from_(from), to_(to) {}
  Parcel(Party from, Party to, std::vector<short> weights) : from_(from), to_(to), weights_(weights) {}
  void add(short weight) { weights_.push_back(weight); }
  void redirect(Party to) { to_ = to; }
  void unpack() { weights_.clear(); }
  int fee0(int zone) const { return from_ && weights_.size() > 0 && zone > 0 ? 1 : 0; }
  int fee1(int zone) const { return to_ && weights_.size() > 1 && zone > 1 ? 2 : 0; }
  int fee2(int zone) const { return from_ && weights_.size() > 2 && zone > 2 ? 3 : 0; }
  int fee3(int zone) const { return to_ && weights_.size() > 0 && zone > 3 ? 4 : 0; }
  int fee4(int zone) const { return from_ && weights_.size() > 1 && zone > 4 ? 5 : 0; }
  int fee5(int zone) const { return to_ && weights_.size() > 2 && zone > 5 ? 6 : 0; }
  int fee6(int zone) const { return from_ && weights_.size() > 0 && zone > 6 ? 7 : 0; }
  int fee7(int zone) const { return to_ && weights_.size() > 1 && zone > 0 ? 8 : 0; }
  int fee8(int zone) const { return from_ && weights_.size() > 2 && zone > 1 ? 9 : 0; }
  int fee9(int zone) const { return to_ && weights_.size() > 0 && zone > 2 ? 10 : 0; }
  int fee10(int zone) const { return from_ && weights_.size() > 1 && zone > 3 ? 11 : 0; }
  int fee11(int zone) const { return to_ && weights_.size() > 2 && zone > 4 ? 12 : 0; }
  int fee12(int zone) const { return from_ && weights_.size() > 0 && zone > 5 ? 13 : 0; }
  int fee13(int zone) const { return to_ && weights_.size() > 1 && zone > 6 ? 14 : 0; }
  int fee14(int zone) const { return from_ && weights_.size() > 2 && zone > 0 ? 15 : 0; }
  int fee15(int zone) const { return to_ && weights_.size() > 0 && zone > 1 ? 16 : 0; }
  int fee16(int zone) const { return from_ && weights_.size() > 1 && zone > 2 ? 17 : 0; }
  int fee17(int zone) const { return to_ && weights_.size() > 2 && zone > 3 ? 18 : 0; }
  int fee18(int zone) const { return from_ && weights_.size() > 0 && zone > 4 ? 19 : 0; }
  int fee19(int zone) const { return to_ && weights_.size() > 1 && zone > 5 ? 20 : 0; }
  int fee20(int zone) const { return from_ && weights_.size() > 2 && zone > 6 ? 21 : 0; }
  int fee21(int zone) const { return to_ && weights_.size() > 0 && zone > 0 ? 22 : 0; }
  int fee22(int zone) const { return from_ && weights_.size() > 1 && zone > 1 ? 23 : 0; }
  int fee23(int zone) const { return to_ && weights_.size() > 2 && zone > 2 ? 24 : 0; }
  int fee24(int zone) const { return from_ && weights_.size() > 0 && zone > 3 ? 25 : 0; }
  int fee25(int zone) const { return to_ && weights_.size() > 1 && zone > 4 ? 26 : 0; }
  int fee26(int zone) const { return from_ && weights_.size() > 2 && zone > 5 ? 27 : 0; }
  int fee27(int zone) const { return to_ && weights_.size() > 0 && zone > 6 ? 28 : 0; }
  int fee28(int zone) const { return from_ && weights_.size() > 1 && zone > 0 ? 29 : 0; }
  int fee29(int zone) const { return to_ && weights_.size() > 2 && zone > 1 ? 30 : 0; }
  int fee30(int zone) const { return from_ && weights_.size() > 0 && zone > 2 ? 31 : 0; }
  int fee31(int zone) const { return to_ && weights_.size() > 1 && zone > 3 ? 32 : 0; }
  int fee32(int zone) const { return from_ && weights_.size() > 2 && zone > 4 ? 33 : 0; }
  int fee33(int zone) const { return to_ && weights_.size() > 0 && zone > 5 ? 34 : 0; }
  int fee34(int zone) const { return from_ && weights_.size() > 1 && zone > 6 ? 35 : 0; }
  int fee35(int zone) const { return to_ && weights_.size() > 2 && zone > 0 ? 36 : 0; }
  int fee36(int zone) const { return from_ && weights_.size() > 0 && zone > 1 ? 37 : 0; }
  int fee37(int zone) const { return to_ && weights_.size() > 1 && zone > 2 ? 38 : 0; }
  int fee38(int zone) const { return from_ && weights_.size() > 2 && zone > 3 ? 39 : 0; }
  int fee39(int zone) const { return to_ && weights_.size() > 0 && zone > 4 ? 40 : 0; }

 private:
  Party from_, to_;
  std::vector<short> weights_;
};
