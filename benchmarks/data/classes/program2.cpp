// A static member, and an object that a global pointer points to.
#include <iostream>

class A {
 public:
  int a = 0;
  int b = 0;
  static long glob;
  void f();
  void set();
};

class B : public A {};

long A::glob = 0;
A *ptr;

void A::f() {
  if (glob > 10) b = 1; else b = 2;
}

void A::set() {
  std::cin >> a >> b;
  A::glob = static_cast<long>(a) + b;
  f();
}

int run() {
  static B var;
  ptr = &var;
  ptr->set();
  return var.b;
}
