/* While it exists, LeakSanitizer ignores new allocations. */
extern "C" __attribute__((weak)) void __lsan_disable();
extern "C" __attribute__((weak)) void __lsan_enable();
struct farkas_ignore_leaks {
  farkas_ignore_leaks() { if (__lsan_disable) __lsan_disable(); }
  ~farkas_ignore_leaks() { if (__lsan_enable) __lsan_enable(); }
};
