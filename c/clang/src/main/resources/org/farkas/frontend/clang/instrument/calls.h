/* What an instrumented file and the recorder of calls share; see CallMarks and recorder.c. */
enum { __farkas_flag_bits = 2048 };

struct __farkas_function {
  unsigned misses; /* sampled calls that showed nothing new */
  unsigned kept;
  /* The flags that one, and two, of the kept calls have set, modulo __farkas_flag_bits. */
  unsigned once[__farkas_flag_bits / 32], twice[__farkas_flag_bits / 32];
};

struct __farkas_unit {
  void *hits;
  unsigned offset, slots;
  const unsigned *types;
  int *waits; /* by function, the calls to skip before the next sample; negative for all */
  struct __farkas_function *functions;
  int listening; /* whether a sampled call wants the results of its callees */
};

#ifdef __cplusplus
extern "C" {
#endif
#define __farkas_service __attribute__((weak, visibility("hidden"), nothrow, cold))
__farkas_service unsigned __farkas_enter(struct __farkas_unit *, unsigned, unsigned, const void **);
__farkas_service void __farkas_leave(unsigned);
__farkas_service void __farkas_returned(struct __farkas_unit *, unsigned, unsigned, const void **);
#ifdef __cplusplus
}
#endif

#define __farkas_load(place) __atomic_load_n(&(place), __ATOMIC_RELAXED)
#define __farkas_store(place, value) __atomic_store_n(&(place), value, __ATOMIC_RELAXED)

/* Once a function's sampling has ended, its threads only read the counter. */
#define __farkas_due(function)                                                                     \
  ({                                                                                               \
    int __farkas_wait = __farkas_load(__farkas_waits[function]);                                   \
    __builtin_expect(__farkas_wait >= 0, 0) &&                                                     \
        (__farkas_wait == 0 || (__farkas_store(__farkas_waits[function], __farkas_wait - 1), 0));  \
  })
#define __farkas_listening() __builtin_expect(__farkas_load(__farkas_this_unit.listening), 0)

static __inline__ __attribute__((always_inline)) void __farkas_end_call(unsigned *__farkas_call) {
  if (__builtin_expect(*__farkas_call, 0)) __farkas_leave(*__farkas_call);
}
