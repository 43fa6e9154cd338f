template <typename T> class farkas_owner {
 public:
  explicit farkas_owner(T *object = nullptr) : object_(object) {}
  farkas_owner(const farkas_owner &) = delete;
  ~farkas_owner() { delete object_; }
  void reset(T *object) { delete object_; object_ = object; }
  T *release() { T *object = object_; object_ = nullptr; return object; }
  T *get() const { return object_; }
  T &operator*() const { return *object_; }
  T *operator->() const { return object_; }
 private:
  T *object_;
};
