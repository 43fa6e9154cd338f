/* What the meter needs only for C++. */
#include "meter.h"

#include "cpp.h"
#include "faults.h"

int checks_objects(void) {
  return is_in_test();
}

EXPORTED long farkas_unexpected(void) {
  if (is_in_test()) {
    fail(UNUSABLE, 0);
  }
  return 0;
}

/* A test that needs a process of its own ends it. */
__attribute__((destructor)) static void end(void) {
  __farkas_flush(0);
}
