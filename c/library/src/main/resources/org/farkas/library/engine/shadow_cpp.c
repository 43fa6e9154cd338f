/* The shadow memory that a C++ library needs. */
#include "shadow.h"

/* The shared libraries and the memory of threads lie around the variables of the C library. */
enum { BYTES_BELOW_LIBC = 1024 << 20, BYTES_ABOVE_LIBC = 64 << 20, LIBC_HEAP_BYTES = 256 << 20 };

void map_system_shadow(void) {
  /* Exceptions, threads and frameworks have their memory from the C library. */
  map_shadow(sbrk(0), LIBC_HEAP_BYTES);
  map_shadow((byte *)stdout - BYTES_BELOW_LIBC, BYTES_BELOW_LIBC + BYTES_ABOVE_LIBC);
}
