// An input that the code under test frees. It starts with zeros.
template <typename T> struct farkas_heap {
  typedef typename std::remove_extent<T>::type Element;
  static T &from_malloc() { return *static_cast<T *>(std::calloc(1, sizeof(T))); }
  static T &from_new() { return *new T(); }
  static T &from_new_array() { return *reinterpret_cast<T *>(new Element[sizeof(T) / sizeof(Element)]()); }
};
