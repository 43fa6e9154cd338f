// What stands for other files gives no proof.
// options: --function traps --budget 10s --framework plain -- -std=c++20
// tier: all

int seed();
static const int kSeed = seed();
static const int kTwice = 2 * kSeed;
struct Color { constexpr Color(int red) : red_(red) {} int red_; };
extern const Color kRed;
class Box { public: Box(int size); int size() const { return size_; } private: int size_; };
struct Item { virtual int kind() const { return 0; } };
Item &item();
class Key { public: Key(int seed); bool operator==(const Key &) const = default; private: int hash_; };
// open in traps: Key(1) == Key(2) false
// open in traps: kSeed == 5 true
// open in traps: kTwice == 10 true
// open in traps: kRed.red_ == 255 true
// open in traps: Box(1).size() == 2 true
// open in traps: item().kind() == 3 true
int traps(int which) {
  switch (which) {
    case 0: return kSeed == 5 ? 1 : 0;
    case 1: return kTwice == 10 ? 1 : 0;
    case 2: return kRed.red_ == 255 ? 1 : 0;
    case 3: return Box(1).size() == 2 ? 1 : 0;
    case 4: return Key(1) == Key(2) ? 1 : 0;
    default: return item().kind() == 3 ? 1 : 0;
  }
}
