/* The callbacks that stubs have received, the last one first. Suites define the same functions. */
struct farkas_no_object {};
template <class T> struct __farkas_received {
    T target;
    int number;
    __farkas_received *before;
    static __farkas_received *last;
};
template <class T> __farkas_received<T> *__farkas_received<T>::last;

/* It is set after the user's global objects are built: a suite does not keep their callbacks. */
static bool __farkas_keeps;
static struct __farkas_start_keeping {
    __farkas_start_keeping() { __farkas_keeps = true; }
} __farkas_keeping;

template <class T> void farkas_keep(T target) {
    __farkas_received<T> *&last = __farkas_received<T>::last;
    if (__farkas_keeps) last = new __farkas_received<T>{static_cast<T &&>(target), last ? last->number + 1 : 0, last};
}
template <class T> void farkas_cancel() { __farkas_received<T>::last = nullptr; }
template <class T> T *farkas_kept(int number = -1) {
    __farkas_received<T> *each = __farkas_received<T>::last;
    while (each && number >= 0 && each->number != number) each = each->before;
    return each ? &each->target : nullptr;
}
