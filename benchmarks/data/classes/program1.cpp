// A redefined virtual method, called by a method of the base class and through a pointer.
#include <iostream>

class A {
 public:
  int a = 0;
  int b = 0;
  virtual void f();
  void set(int i);
};

class B : public A {
 public:
  void f() override;
};

void A::f() {
  if (a > b) b++; else a--;
}

void B::f() {
  if (b < a) a--; else b++;
}

void A::set(int i) {
  std::cin >> a;
  b = i;
  f();
}

int run() {
  B var;
  A *ptr = &var;
  ptr->set(5);
  ptr->f();
  return var.b;
}
