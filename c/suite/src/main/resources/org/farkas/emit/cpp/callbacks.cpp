/* Stubs keep the callbacks that they receive for as long as the test's farkas_stubs object exists. */
template <typename T> std::vector<T *> &farkas_received() {
  static std::vector<T *> all;
  return all;
}
template <typename T> void farkas_cancel() {
  if (farkas_running) std::vector<T *>().swap(farkas_received<T>());
}
template <typename T> void farkas_keep(T target) {
  if (!farkas_running) return;
  farkas_received<T>().push_back(new T(std::move(target)));
  farkas_running->resets.push_back({farkas_received<T>().back(), [](void *kept) {
    std::vector<T *>().swap(farkas_received<T>());
    delete static_cast<T *>(kept);
  }});
}
/* Registrations count from 0; the default is the last one. */
template <typename T> T *farkas_kept(int number = -1) {
  const std::vector<T *> &all = farkas_received<T>();
  const std::size_t index = number < 0 ? all.size() - 1 : static_cast<std::size_t>(number);
  return index < all.size() ? all[index] : nullptr;
}
