// A system header for library_values.cpp, with the interfaces of Eigen and Boost that Farkas uses.
#include <functional>
#include <memory>

namespace Eigen {
template <class Derived> struct MatrixBase {};
template <class T, int Rows, int Columns> struct Matrix : MatrixBase<Matrix<T, Rows, Columns>> {
  template <class... Values> Matrix(Values...) {}
  static Matrix Zero(int = 0, int = 0) { return {}; }
  static Matrix Constant(T) { return {}; }
  Matrix &operator<<(T) { return *this; }
  Matrix &operator,(T) { return *this; }
  Matrix &finished() { return *this; }
  T *data() { return all; }
  T &operator[](int i) { return all[i]; }
  T &operator()(int i, int) { return all[i]; }
  int size() const { return 0; }
  T all[16];
};
template <class T, int Rows, int Columns> struct Array : Matrix<T, Rows, Columns> {
  template <class... Values> Array(Values...) {}
};
template <class T> struct Pose {
  template <class... Values> Pose(Values...) {}
  T *coeffs() { return all; }
  T *translation() { return all; }
  T w(), x(), y(), z(), all[4];
};
#define POSE(Name) Name : Pose<T> { using Pose<T>::Pose; static Name Identity() { return {}; } }
template <class T> struct POSE(Quaternion);
template <class T> struct POSE(Rotation2D);
template <class T> struct POSE(AngleAxis);
template <class T, int Space> struct POSE(Translation);
template <class T, int Space, int Mode> struct POSE(Transform);
template <class T> struct Ref { Ref(T &) {} };
}  // namespace Eigen

namespace boost {
template <class T> struct optional { optional() {} optional(T) {} };
template <class T> struct shared_ptr : std::shared_ptr<T> {};
template <class T> struct function : std::function<T> { using std::function<T>::function; };
template <class T, class E> struct expected {
  struct unexpected_type { unexpected_type(E) {} };
  expected(T) {}
  expected(unexpected_type) {}
};
namespace system {
inline int system_category() { return 0; }
struct error_code { error_code(int = 0, int = 0) {} int value() const { return 0; } };
}  // namespace system
struct Address { explicit Address(int) {} };
int port(int);
}  // namespace boost
