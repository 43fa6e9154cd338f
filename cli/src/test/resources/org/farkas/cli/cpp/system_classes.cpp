#include <library.hpp>
int fixed(const lib::Vec<short, 3> &v) { if (v[2] == 5) return 1; return 0; }
int message(const lib::Twist<float> &m) { if (m.linear.x > 2) return 1; return 0; }
int slice(lib::Slice<const int> s) { if (s.size() == 3 && s.data()[2] == 4) return 1; return 0; }
int maybe(const lib::optional<int> &o) { if (o.set && o.value == 3) return 1; return 0; }
int address(const lib::Address &a) { if (a.port() == 80) return 1; return 0; }
int opaque(lib::Table<int> &t) { return t.size(); }
int turned(const Eigen::Matrix<double, 3, 1> &v) { if (v.z > 1) return 1; return 0; }
