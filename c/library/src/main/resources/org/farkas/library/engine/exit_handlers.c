#include "exit_handlers.h"

#include "base.h"
#include "feedback.h"
#include "switches.h"

enum { MAX_HANDLERS = 4096 };

struct exit_handler {
  void (*function)(void *);
  void *object;
  void *owner; /* This is the handle of the copy or the shared library that has the object. */
};

static struct {
  int count;
  int initial_count; /* So many stem from the initialisers of global variables. */
  struct exit_handler all[MAX_HANDLERS];
} handlers;

/* The second copy of the library has the second handle. */
extern void *__dso_handle;
EXPORTED void *farkas_mutated___dso_handle;

extern byte standard_output[] __asm__("_ZSt4cout");
extern byte standard_log[] __asm__("_ZSt4clog");
void flush_stream(void *stream) __asm__("_ZNSo5flushEv");

EXPORTED int __cxa_atexit(void (*function)(void *), void *object, void *owner) {
  if (handlers.count < MAX_HANDLERS) {
    handlers.all[handlers.count++] = (struct exit_handler){function, object, owner};
    handlers.initial_count += !run.active;
  }
  return 0;
}

void reset_exit_handlers(void) {
  handlers.count = handlers.initial_count;
}

void run_exit_handlers(void) {
  void *own = farkas_mutating ? &farkas_mutated___dso_handle : &__dso_handle;
  for (int i = handlers.count - 1; i >= 0; i--) {
    struct exit_handler *each = &handlers.all[i];
    if (i >= handlers.initial_count || each->owner == own) {
      each->function(each->object);
    }
  }
  flush_stream(standard_output);
  flush_stream(standard_log);
}
