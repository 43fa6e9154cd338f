/* Locks, condition variables and once-flags as the only thread finds them. A function whose name
   starts with __farkas_presuming_ hides from all provers what other threads or the time could do. */
extern "C" {
/* The native program traps where the only thread would wait for ever. */
extern char __farkas_single_threaded __asm__("__libc_single_threaded") __attribute__((weak));
int __farkas_try_lock(void *) noexcept __asm__("pthread_mutex_trylock");
#define FARKAS_BLOCKING(symbol, would_block)                            \
  int __real_##symbol(void *, void *);                                  \
  int __farkas_native_##symbol(void *object, void *lock) {              \
    if (&__farkas_single_threaded && __farkas_single_threaded) {        \
      if (would_block) __builtin_trap();                                \
      return 0;                                                         \
    }                                                                   \
    return __real_##symbol(object, lock);                               \
  }
FARKAS_BLOCKING(pthread_mutex_lock, __farkas_try_lock(object) != 0)
FARKAS_BLOCKING(_ZNSt18condition_variable4waitERSt11unique_lockISt5mutexE, true)

void __farkas_presume(const char *) noexcept;
void __farkas_undefined(const char *) noexcept;
int __farkas_cxx___cxa_thread_atexit(void *, void *, void *) { return 0; }

#if defined(_PTHREAD_H) && defined(__GLIBC__)
FARKAS_UNSUPPORTED(__farkas_checked_mutex, "a second lock of an error-checking mutex")
enum { __farkas_not_owner = 1, __farkas_busy = 16 };

static int __farkas_take(pthread_mutex_t *mutex) noexcept {
  if (mutex->__data.__lock != 0 && mutex->__data.__kind != PTHREAD_MUTEX_RECURSIVE) {
    return __farkas_busy;
  }
  mutex->__data.__lock = 1;
  mutex->__data.__count++;
  return 0;
}
/* The mutexes of the C++ library never check for errors, whatever a proof assumes of their bytes. */
int __farkas_cxx_lock(pthread_mutex_t *mutex) noexcept {
  if (__farkas_take(mutex) != 0) {
    __farkas_undefined("a mutex is locked by the thread that holds it (deadlock)");
  }
  return 0;
}
int __farkas_cxx_pthread_mutex_lock(pthread_mutex_t *mutex) noexcept {
  if (mutex->__data.__lock != 0 && mutex->__data.__kind == PTHREAD_MUTEX_ERRORCHECK) {
    __farkas_checked_mutex(mutex);
  }
  return __farkas_cxx_lock(mutex);
}
int __farkas_cxx_pthread_mutex_unlock(pthread_mutex_t *mutex) noexcept {
  if (mutex->__data.__lock == 0) {
    return mutex->__data.__kind == PTHREAD_MUTEX_NORMAL ? 0 : __farkas_not_owner;
  }
  mutex->__data.__lock = --mutex->__data.__count != 0;
  return 0;
}
int __farkas_presuming_free_lock(int error) noexcept {
  __farkas_presume("no other thread holds a lock");
  return error;
}
int __farkas_cxx_pthread_mutex_trylock(pthread_mutex_t *mutex) noexcept {
  return __farkas_presuming_free_lock(__farkas_take(mutex));
}
int __farkas_cxx_pthread_mutex_timedlock(pthread_mutex_t *mutex, const void *) noexcept {
  return __farkas_presuming_free_lock(__farkas_cxx_pthread_mutex_lock(mutex));
}
int __farkas_cxx_pthread_mutex_clocklock(pthread_mutex_t *mutex, int, const void *end) noexcept {
  return __farkas_cxx_pthread_mutex_timedlock(mutex, end);
}
int __farkas_cxx_pthread_mutex_init(pthread_mutex_t *mutex, const int *kind) noexcept {
  __builtin_memset(mutex, 0, sizeof *mutex);
  mutex->__data.__kind = kind ? *kind : 0;
  return 0;
}
int __farkas_cxx_pthread_mutex_destroy(pthread_mutex_t *mutex) noexcept {
  return mutex->__data.__lock != 0 ? __farkas_busy : 0;
}
int __farkas_cxx_pthread_mutexattr_init(int *kind) noexcept { return *kind = 0; }
int __farkas_cxx_pthread_mutexattr_settype(int *kind, int wanted) noexcept {
  *kind = wanted;
  return 0;
}

/* The first word of a shared lock counts its readers, or is -1 for a writer. */
static int __farkas_share(int *holders, bool writer) noexcept {
  if (*holders < 0 || (writer && *holders > 0)) {
    return __farkas_busy;
  }
  *holders = writer ? -1 : *holders + 1;
  return 0;
}
static int __farkas_await(int *holders, bool writer) noexcept {
  if (__farkas_share(holders, writer) != 0) {
    __farkas_undefined("a shared mutex is locked by the thread that holds it (deadlock)");
  }
  return 0;
}
#define FARKAS_SHARED_LOCK(name, writer)                                               \
  int __farkas_cxx_pthread_rwlock_##name(int *lock) noexcept {                         \
    return __farkas_await(lock, writer);                                               \
  }                                                                                    \
  int __farkas_cxx_pthread_rwlock_try##name(int *lock) noexcept {                      \
    return __farkas_presuming_free_lock(__farkas_share(lock, writer));                 \
  }                                                                                    \
  int __farkas_cxx_pthread_rwlock_timed##name(int *lock, const void *) noexcept {      \
    return __farkas_presuming_free_lock(__farkas_await(lock, writer));                 \
  }                                                                                    \
  int __farkas_cxx_pthread_rwlock_clock##name(int *lock, int, const void *) noexcept { \
    return __farkas_presuming_free_lock(__farkas_await(lock, writer));                 \
  }
FARKAS_SHARED_LOCK(rdlock, false)
FARKAS_SHARED_LOCK(wrlock, true)
int __farkas_cxx_pthread_rwlock_unlock(int *holders) noexcept {
  if (*holders == 0) {
    __farkas_undefined("a shared mutex is unlocked by a thread that does not hold it");
  }
  *holders = *holders < 0 ? 0 : *holders - 1;
  return 0;
}

int __farkas_cxx_pthread_once(int *done, void (*function)()) {
  if (*done == 0) {
    function();
    *done = 2;
  }
  return 0;
}
int __farkas_cxx_pthread_cond_init(void *, const void *) noexcept { return 0; }
int __farkas_cxx_pthread_rwlock_init(int *holders, const void *) noexcept { return *holders = 0; }
int __farkas_cxx_success(void *) noexcept { return 0; }
#endif

#ifdef _GLIBCXX_MUTEX
/* std::call_once passes its callable through these. */
__thread void *__farkas_cxx__ZSt15__once_callable;
__thread void (*__farkas_cxx__ZSt11__once_call)();
void __farkas_cxx___once_proxy() { __farkas_cxx__ZSt11__once_call(); }
#endif
}

/* The clocks of <chrono>. The inputs are the milliseconds that pass before each reading. */
#if defined(_GLIBCXX_CHRONO) || defined(_GLIBCXX_CHRONO_H)
extern "C" {
/* After a run, the last element is the number of readings. */
unsigned __farkas_clock[17];
static unsigned __farkas_cxx_readings;
static long long __farkas_cxx_elapsed;

inline long long __farkas_presuming_time() noexcept {
  __farkas_presume("a clock starts at a fixed time and advances by whole milliseconds");
  if (__farkas_cxx_readings < 16) {
    __farkas_cxx_elapsed += __farkas_clock[__farkas_cxx_readings++];
  } else {
    __farkas_cxx_elapsed += 1000;
  }
  __farkas_clock[16] = __farkas_cxx_readings;
  return (1000000000000 + __farkas_cxx_elapsed) * 1000000;
}
}
inline std::chrono::steady_clock::time_point std::chrono::steady_clock::now() noexcept {
  return time_point(duration(__farkas_presuming_time()));
}
inline std::chrono::system_clock::time_point std::chrono::system_clock::now() noexcept {
  return time_point(duration(__farkas_presuming_time()));
}
#endif
