inline bool farkas_near(long double actual, long double expected, long double tolerance) {
  return std::fabs(actual - expected) <= tolerance;
}
