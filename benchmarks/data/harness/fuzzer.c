/* The driver for libFuzzer. */
#include "repeat.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
  use_bytes(data, size);
  run_task();
  return 0;
}
