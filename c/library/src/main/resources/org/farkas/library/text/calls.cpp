/* Fakes and callbacks write their calls to the log, as far as it has room. */
inline void farkas_write(const char *text, std::size_t size) {
  std::size_t used = std::strlen(farkas_log);
  std::snprintf(farkas_log + used, sizeof farkas_log - used, "%.*s", static_cast<int>(size), text);
}

template <typename T>
auto farkas_argument(const T &number, int) -> typename std::enable_if<std::is_arithmetic<T>::value || std::is_enum<T>::value, std::string>::type {
  char text[32];
  std::snprintf(text, sizeof text, "%.10Lg", static_cast<long double>(number));
  return text;
}

template <typename T> auto farkas_argument(const T &text, int) -> decltype("'" + std::string(text.substr().data(), text.size())) {
  return "'" + std::string(text.data(), text.size()) + "'";
}

template <typename T> std::string farkas_argument(const T &, long) { return "_"; }

template <typename... Arguments> void farkas_record(const char *name, const Arguments &...arguments) {
  std::string call = name;
  const char *separator = "(";
  for (const std::string &each : std::initializer_list<std::string>{farkas_argument(arguments, 0)...}) {
    call += separator + each;
    separator = ", ";
  }
  call += sizeof...(arguments) == 0 ? "();" : ");";
  farkas_write(call.data(), call.size());
}
