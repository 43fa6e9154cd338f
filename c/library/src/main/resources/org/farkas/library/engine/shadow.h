/*
 * The shadow memory of AddressSanitizer. The library's checks are inline, so it has its usual
 * place. Only that of the program, the heap, the stack and the shared libraries is mapped. Any
 * other access of the library is a fault.
 */
#ifndef FARKAS_SHADOW_H
#define FARKAS_SHADOW_H

#include "base.h"

/* One byte of shadow memory describes eight bytes. These values mark them as invalid. */
enum { RED_ZONE = 0xfa, FREED = 0xfd, AROUND_ARGUMENT = 0xfb };

enum {
  SHADOW_OFFSET = 0x7fff8000, /* Clang uses this offset on x86-64. */
  HEAP_BYTES = 48 << 20,
  STACK_BYTES = 9 << 20, /* This exceeds the usual limit of 8 MB. */
};

/* The address is fixed so that runs repeat. Linux maps nothing there by itself. */
#define HEAP ((byte *)0x500000000000)

/* The linker defines these. */
extern byte __executable_start[];
extern byte __data_start[];
extern byte _end[];

extern byte *stack_top;

/* Maps the shadow memory of what the system's libraries hand out. Each language defines it. */
void map_system_shadow(void);

/* Maps zeros at a fixed address. */
void *map(void *start, size_t size, int flags);

void map_shadow(const void *start, size_t size);

/* Ends the run with the fault of the first invalid byte. */
_Noreturn void report(const byte *address, size_t size);

/*
 * Makes the stack valid from an address up. Frames that longjmp leaves do not clear their red
 * zones.
 */
void clear_stack(byte *from);

static inline signed char *shadow(const void *address) {
  return (signed char *)(((uintptr_t)address >> 3) + SHADOW_OFFSET);
}

static inline int in_heap(const void *address) {
  return (uintptr_t)address - (uintptr_t)HEAP < HEAP_BYTES;
}

static inline int in_program(const void *address) {
  return (byte *)address >= __executable_start && (byte *)address < _end;
}

static inline int is_valid(const void *address) {
  signed char valid = *shadow(address);
  return valid == 0 || (int)((uintptr_t)address & 7) < valid;
}

/* Tells whether the library may read a byte of its heap or variables. Any address is safe here. */
static inline int is_readable(const void *address) {
  return (in_heap(address) || in_program(address)) && is_valid(address);
}

static inline void make_valid(byte *start, size_t size) {
  memset(shadow(start), 0, size / 8);
  if (size % 8) {
    *shadow(start + size) = size % 8;
  }
}

/* Ends the run unless all of the bytes are valid. */
static inline void check(const void *start, size_t size) {
  if (size == 0) {
    return;
  }
  const byte *last = (byte *)start + MIN(size, HEAP_BYTES) - 1;
  signed char *at = shadow(start);
  signed char *end = shadow(last);
  while (at + 8 <= end && *(uint64_t *)at == 0) {
    at += 8;
  }
  while (at < end && *at == 0) {
    at++;
  }
  if (at < end || !is_valid(last)) {
    report(start, size);
  }
}

#endif
