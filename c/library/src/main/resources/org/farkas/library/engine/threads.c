#include "threads.h"

#include "faults.h"
#include "feedback.h"
#include "heap.h"
#include "language.h"
#include "shadow.h"

#include <pthread.h>
#include <ucontext.h>

enum {
  MAX_THREADS = 8,
  THREAD_STACK_BYTES = 256 << 10,
  STEPS_PER_TURN = 500,
  WORK_PER_WAIT = 500, /* With this cost, a deadlock soon reaches the limit of work. */
  MAX_SLEEP_MILLIS = 1000,
  WORK_PER_THREAD_SLEEP = 1000, /* A millisecond of sleep costs this much in another thread. */
  WORK_PER_TEST_SLEEP = 10000, /* It costs more in the test's own thread. */
};

struct thread {
  ucontext_t context;
  void *(*function)(void *);
  void *value;
  int has_ended;
};

static struct thread threads[MAX_THREADS];
static int thread_count;
static ucontext_t of_test;

void reset_threads(void) {
  thread_count = 0;
}

int run_threads(void) {
  int left = 0;
  for (struct thread *each = threads; each < threads + thread_count; each++) {
    if (!each->has_ended) {
      run.thread = each;
      swapcontext(&of_test, &each->context);
      run.thread = 0;
    }
    left += !each->has_ended;
  }
  return left;
}

static int wait_for_others(void) {
  if (!run.active) {
    return 0;
  }
  run.work += WORK_PER_WAIT;
  if (run.work > feedback.work_limit) {
    fail(UNUSABLE, 0);
  }
  if (run.thread) {
    swapcontext(&run.thread->context, &of_test);
  } else {
    run_threads();
  }
  return 0;
}

void step_in_thread(void) {
  if (++run.work % STEPS_PER_TURN == 0) {
    wait_for_others();
  }
}

static void start_thread(void) {
  run.thread->value = run.thread->function(run.thread->value);
  run.thread->has_ended = 1;
}

EXPORTED int pthread_create(pthread_t *id, UNUSED const pthread_attr_t *attributes,
                            void *(*function)(void *), void *argument) {
  static byte stacks[MAX_THREADS][THREAD_STACK_BYTES] __attribute__((aligned(16)));
  if (thread_count == MAX_THREADS || !run.active) {
    fail(UNUSABLE, 0);
  }
  struct thread *thread = &threads[thread_count];
  thread->function = function;
  thread->value = argument;
  thread->has_ended = 0;
  getcontext(&thread->context);
  make_valid(stacks[thread_count], THREAD_STACK_BYTES);
  thread->context.uc_stack = (stack_t){stacks[thread_count++], 0, THREAD_STACK_BYTES};
  thread->context.uc_link = &of_test;
  makecontext(&thread->context, start_thread, 0);
  *id = (pthread_t)thread;
  return layout.descends ? wait_for_others() : 0;
}

EXPORTED int pthread_join(pthread_t id, void **result) {
  while (!((struct thread *)id)->has_ended) {
    wait_for_others();
  }
  if (result) {
    *result = ((struct thread *)id)->value;
  }
  return 0;
}

/* Such a thread could outlive its test. */
EXPORTED int pthread_detach(UNUSED pthread_t id) {
  fail(UNUSABLE, 0);
}

EXPORTED int pthread_mutex_lock(pthread_mutex_t *mutex) {
  while (pthread_mutex_trylock(mutex)) {
    wait_for_others();
  }
  return 0;
}

EXPORTED int pthread_rwlock_rdlock(pthread_rwlock_t *lock) {
  while (pthread_rwlock_tryrdlock(lock)) {
    wait_for_others();
  }
  return 0;
}

EXPORTED int pthread_rwlock_wrlock(pthread_rwlock_t *lock) {
  while (pthread_rwlock_trywrlock(lock)) {
    wait_for_others();
  }
  return 0;
}

EXPORTED int pthread_cond_wait(UNUSED pthread_cond_t *condition, pthread_mutex_t *mutex) {
  pthread_mutex_unlock(mutex);
  wait_for_others();
  return pthread_mutex_lock(mutex);
}

EXPORTED int sched_yield(void) {
  return wait_for_others();
}

/* A test must not sleep for long. */
EXPORTED int nanosleep(const struct timespec *time, UNUSED struct timespec *left) {
  run.work += MIN(time->tv_sec * 1000 + time->tv_nsec / 1000000, MAX_SLEEP_MILLIS)
              * (run.thread ? WORK_PER_THREAD_SLEEP : WORK_PER_TEST_SLEEP);
  return wait_for_others();
}
