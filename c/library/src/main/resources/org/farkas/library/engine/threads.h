/*
 * The threads of a C++ library take turns in one. In one variation they run as early as they can,
 * and in the others only when the test waits. So a scenario whose results depend on timing is
 * unstable.
 */
#include <pthread.h>

enum { MAX_THREADS = 8, THREAD_STACK_BYTES = 256 << 10, STEPS_PER_TURN = 500, WORK_PER_WAIT = 500 };

static struct thread {
  ucontext_t context;
  void *(*function)(void *), *value;
  int has_ended;
} threads[MAX_THREADS];
static int thread_count;
static ucontext_t of_test;

/* Gives each thread a turn. Returns how many have not ended. */
static int run_threads(void) {
  int left = 0;
  for (struct thread *each = threads; each < threads + thread_count; each++) {
    if (!each->has_ended) running_thread = each, swapcontext(&of_test, &each->context), running_thread = 0;
    left += !each->has_ended;
  }
  return left;
}

static int wait_for_others(void) {
  if (!run.active) return 0;
  if ((run.work += WORK_PER_WAIT) > work_limit) fail(UNUSABLE, 0);
  if (running_thread) swapcontext(&running_thread->context, &of_test);
  else run_threads();
  return 0;
}

static void step_in_thread(void) {
  if (++run.work % STEPS_PER_TURN == 0) wait_for_others();
}

static void start_thread(void) {
  running_thread->value = running_thread->function(running_thread->value);
  running_thread->has_ended = 1;
}

int pthread_create(pthread_t *id, const pthread_attr_t *attributes, void *(*function)(void *), void *argument) {
  static byte stacks[MAX_THREADS][THREAD_STACK_BYTES] __attribute__((aligned(16)));
  if (thread_count == MAX_THREADS || !run.active) fail(UNUSABLE, 0);
  struct thread *thread = &threads[thread_count];
  thread->function = function, thread->value = argument, thread->has_ended = 0;
  getcontext(&thread->context);
  make_valid(stacks[thread_count], THREAD_STACK_BYTES);
  thread->context.uc_stack = (stack_t){stacks[thread_count++], 0, THREAD_STACK_BYTES}, thread->context.uc_link = &of_test;
  makecontext(&thread->context, start_thread, 0);
  *id = (pthread_t)thread;
  return layout.descends ? wait_for_others() : 0;
}

int pthread_join(pthread_t id, void **result) {
  while (!((struct thread *)id)->has_ended) wait_for_others();
  if (result) *result = ((struct thread *)id)->value;
  return 0;
}

/* Such a thread could outlive its test. */
int pthread_detach(pthread_t id) { fail(UNUSABLE, 0); }

int pthread_mutex_lock(pthread_mutex_t *mutex) {
  while (pthread_mutex_trylock(mutex)) wait_for_others();
  return 0;
}

int pthread_rwlock_rdlock(pthread_rwlock_t *lock) {
  while (pthread_rwlock_tryrdlock(lock)) wait_for_others();
  return 0;
}

int pthread_rwlock_wrlock(pthread_rwlock_t *lock) {
  while (pthread_rwlock_trywrlock(lock)) wait_for_others();
  return 0;
}

int pthread_cond_wait(pthread_cond_t *condition, pthread_mutex_t *mutex) {
  pthread_mutex_unlock(mutex), wait_for_others();
  return pthread_mutex_lock(mutex);
}

int sched_yield(void) { return wait_for_others(); }

/* A test must not sleep for long. */
int nanosleep(const struct timespec *time, struct timespec *left) {
  run.work += MIN(time->tv_sec * 1000 + time->tv_nsec / 1000000, 1000) * (running_thread ? 1000 : 10000);
  return wait_for_others();
}
