// Plain calls of methods that use the members of their object.
#include <iostream>

class A {
 public:
  void set(int i);
  int f();

 private:
  int a = 0;
  int b = 0;
};

void A::set(int i) {
  std::cin >> a;
  b = i;
}

int A::f() {
  if (a > b) {
    if (a < 2 * b) return 1;
    return 2;
  }
  return 3;
}

int run() {
  A var;
  var.set(5);
  return var.f();
}
