// A parameter, a result and a stub of each library type; see GoldenEntriesTest.
#include <array>
#include <atomic>
#include <bitset>
#include <chrono>
#include <complex>
#include <cstdarg>
#include <deque>
#include <library_values.h>
#include <list>
#include <map>
#include <optional>
#include <queue>
#include <set>
#include <span>
#include <string>
#include <system_error>
#include <tuple>
#include <typeindex>
#include <unordered_map>
#include <variant>
#include <vector>

enum class Mode { off, on };
struct Point { int x, y; };
class Label {
 public:
  explicit Label(int id = 0) : id_(id) {}
  int id() const { return id_; }
 private:
  int id_;
};

#define USE(name, ...) \
  __VA_ARGS__ stub_##name(); \
  __VA_ARGS__ use_##name(__VA_ARGS__ value) { return stub_##name(); }
USE(string, std::string)
USE(string_view, std::string_view)
USE(vector_int, std::vector<int>)
USE(vector_point, std::vector<Point>)
USE(vector_label, std::vector<Label>)
USE(deque_short, std::deque<short>)
USE(list_label, std::list<Label>)
USE(set_int, std::set<int>)
USE(multiset_int, std::multiset<int>)
USE(map_int_string, std::map<int, std::string>)
USE(unordered_map_int_bool, std::unordered_map<int, bool>)
USE(queue_int, std::queue<int>)
USE(array_int_3, std::array<int, 3>)
USE(array_char_80, std::array<char, 80>)
USE(span_const_int, std::span<const int>)
USE(optional_int, std::optional<int>)
USE(optional_label, std::optional<Label>)
USE(pair_int_string, std::pair<int, std::string>)
USE(tuple_int_mode_float, std::tuple<int, Mode, float>)
USE(variant_int_bool, std::variant<int, bool>)
USE(variant_monostate_label, std::variant<std::monostate, Label>)
USE(complex_float, std::complex<float>)
USE(bitset_12, std::bitset<12>)
USE(bitset_70, std::bitset<70>)
USE(milliseconds, std::chrono::milliseconds)
USE(steady_clock_time_point, std::chrono::steady_clock::time_point)
USE(error_code, std::error_code)
USE(error_condition, std::error_condition)
USE(type_index, std::type_index)
USE(function_int_int, std::function<int(int)>)
USE(unique_ptr_label, std::unique_ptr<Label>)
USE(shared_ptr_label, std::shared_ptr<Label>)
USE(weak_ptr_label, std::weak_ptr<Label>)
USE(reference_wrapper_int, std::reference_wrapper<int>)
USE(long_double, long double)
USE(boost_optional_int, boost::optional<int>)
USE(boost_expected_int_mode, boost::expected<int, Mode>)
USE(boost_function_void, boost::function<void()>)
USE(boost_shared_ptr_label, boost::shared_ptr<Label>)
USE(boost_system_error_code, boost::system::error_code)
USE(boost_address, boost::Address)
USE(matrix_double_3_1, Eigen::Matrix<double, 3, 1>)
USE(matrix_float_2_3, Eigen::Matrix<float, 2, 3>)
USE(matrix_double_7_7, Eigen::Matrix<double, 7, 7>)
USE(matrix_double_x_1, Eigen::Matrix<double, -1, 1>)
USE(matrix_double_x_x, Eigen::Matrix<double, -1, -1>)
USE(array_int_2_2, Eigen::Array<int, 2, 2>)
USE(quaternion_double, Eigen::Quaternion<double>)
USE(rotation2d_float, Eigen::Rotation2D<float>)
USE(angleaxis_double, Eigen::AngleAxis<double>)
USE(translation_double_3, Eigen::Translation<double, 3>)
USE(transform_double_2_1, Eigen::Transform<double, 2, 1>)

using Vector = Eigen::Matrix<double, 3, 1>;
int views(const Eigen::MatrixBase<Vector> &, Eigen::Ref<Vector>, std::atomic<int> &) { return 0; }
int range(std::map<int, int>::iterator first, std::map<int, int>::iterator last) { return 0; }
int pointers(Label **out, int (*rows)[2], int (&next)(int), int Point::*member) { return 0; }
int context(void *label, const char *format, ...) { return static_cast<Label *>(label)->id(); }
void fill(std::vector<int> &out, std::error_code &error, va_list more);
const Vector &origin();
extern Label outside;
int callees(va_list more) {
  std::vector<int> out;
  std::error_code error;
  fill(out, error, more);
  return origin().size() + outside.id() + boost::port(1) + *(volatile int *)0x40000000;
}

struct Port {
  virtual ~Port() = default;
  virtual bool ready() { return true; }
  int poll() { return ready() ? 1 : 0; }
};
class Robot : public std::enable_shared_from_this<Robot> {
 public:
  Robot(const unsigned char *data, std::size_t size);
  Robot &operator=(const Robot &other) { speed_ = other.speed_; return *this; }
  void setPort(Port *port) { port_ = port; }
  void setSpeed(int speed);
  void init() { speed_ = 1; }
  int drive(Label label) { return port_->poll() + speed_ + label.id(); }
  union { int word; char bytes[4]; };
 protected:
  int limit() const { return speed_ + word; }
 private:
  Port *port_;
  int speed_;
  Vector place_;
};
