/* The shadow memory that a C library needs. */
#include "shadow.h"

/* The shared libraries lie around the variables of the C library. */
enum { BYTES_BELOW_LIBC = 256 << 20, BYTES_ABOVE_LIBC = 64 << 20 };

void map_system_shadow(void) {
  map_shadow((byte *)stdout - BYTES_BELOW_LIBC, BYTES_BELOW_LIBC + BYTES_ABOVE_LIBC);
}
