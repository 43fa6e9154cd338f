template <typename T> using farkas_type = T;

/* Chooses the overload for a constant object. */
template <typename T> const T &farkas_const(const T &object) { return object; }
