/* The contents of a container, such as "{1, 2}". */
template <typename T> auto farkas_text(const T &all) -> decltype(all.begin(), std::string());

inline std::string farkas_text(const std::string &text) { return "'" + text + "'"; }

template <typename T> auto farkas_text(const T &number) -> decltype(static_cast<double>(number), std::string()) {
  char text[32];
  std::snprintf(text, sizeof text, std::is_floating_point<T>::value ? "%.7Lg" : "%.0Lf", static_cast<long double>(number));
  return text;
}

template <typename A, typename B> std::string farkas_text(const std::pair<A, B> &pair) {
  return farkas_text(pair.first) + ": " + farkas_text(pair.second);
}

template <typename T> auto farkas_text(const T &all) -> decltype(all.begin(), std::string()) {
  std::string text;
  for (const auto &each : all) text += (text.empty() ? "" : ", ") + farkas_text(each);
  return "{" + text + "}";
}
