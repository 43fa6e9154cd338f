/* Shows a container of numbers or texts. */
template <typename T> void show_value(const T &all) {
  std::string text = farkas_text(all);
  show_word("");
  for (char each : text) row_put(each ? each : '?');
  row_now.values += text != "{}";
}
