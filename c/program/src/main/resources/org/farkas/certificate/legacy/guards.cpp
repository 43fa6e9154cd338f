/* Destroys an object that only some paths build. */
template <class T> struct __farkas_guard {
  T *built;
  ~__farkas_guard() {
    if (built) built->~T();
  }
};
