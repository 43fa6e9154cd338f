#include "shadow.h"

#include "faults.h"

#include <sys/mman.h>

enum { PAGE_BYTES = 4096, ENVIRONMENT_BYTES = 1 << 20 };

byte *stack_top;

void *map(void *start, size_t size, int flags) {
  void *at = mmap(start, size, PROT_READ | PROT_WRITE,
                  flags | MAP_FIXED | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
  if (at == MAP_FAILED) {
    stop(EXIT_NO_RESOURCES, "the memory at %p cannot be mapped", start);
  }
  return at;
}

void map_shadow(const void *start, size_t size) {
  map((void *)((uintptr_t)shadow(start) & -PAGE_BYTES), size / 8 + 2 * PAGE_BYTES, MAP_PRIVATE);
}

static void prepare_memory(UNUSED int count, char **arguments) {
  stack_top = (byte *)arguments;
  map_shadow(0, (uintptr_t)_end);
  map_shadow(stack_top - STACK_BYTES, STACK_BYTES + ENVIRONMENT_BYTES);
  map_system_shadow();
  map_shadow(map(HEAP, HEAP_BYTES, MAP_PRIVATE), HEAP_BYTES);
  memset(shadow(HEAP), RED_ZONE, HEAP_BYTES / 8);
}

/* This runs before the constructors of the library. */
__attribute__((section(".preinit_array"),
               used)) static void (*const memory_entry)(int, char **) = prepare_memory;

_Noreturn void report(const byte *address, size_t size) {
  while (size-- > 1 && is_valid(address)) {
    address++;
  }
  byte poison = *shadow(address) > 0 ? shadow(address)[1] : *shadow(address);
  fail(poison == FREED             ? USE_AFTER_FREE
       : poison == AROUND_ARGUMENT ? BEYOND_ARGUMENT
                                   : OUT_OF_BOUNDS,
       address);
}

void clear_stack(byte *from) {
  if ((size_t)(stack_top - from) < STACK_BYTES) {
    memset(shadow(from), 0, (stack_top - from) / 8);
  }
}
