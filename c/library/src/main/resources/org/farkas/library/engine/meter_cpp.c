/* What the meter needs only for C++. */
#include "meter.h"

#include "cpp.h"

int checks_objects(void) {
  return is_in_test();
}
