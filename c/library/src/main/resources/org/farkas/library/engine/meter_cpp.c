/* What the meter needs only for C++. */
#include "meter.h"

#include "cpp.h"
#include "heap.h"

/* Each row fits into the heap, as the search has shown. The rows of a suite together may not. */
int checks_object(size_t size, size_t alignment) {
  return is_in_test() && heap_has_room(size, alignment);
}
