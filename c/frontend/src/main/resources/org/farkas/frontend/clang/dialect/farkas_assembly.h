/* What stands for the target's inline assembly on this machine. Written by Farkas.
 * Nothing here has a decision, so that it adds no coverage targets. */
#ifndef FARKAS_ASSEMBLY_H
#define FARKAS_ASSEMBLY_H

/* Stubs: the value of an output operand; an instruction that waits or calls the system. */
unsigned long farkas_asm_result(void);
void farkas_asm_call(void);

static __inline__ unsigned farkas_asm_rev(unsigned value) { return __builtin_bswap32(value); }

static __inline__ unsigned farkas_asm_rbit(unsigned value) {
  value = (value >> 1 & 0x55555555u) | (value & 0x55555555u) << 1;
  value = (value >> 2 & 0x33333333u) | (value & 0x33333333u) << 2;
  value = (value >> 4 & 0x0f0f0f0fu) | (value & 0x0f0f0f0fu) << 4;
  return __builtin_bswap32(value);
}

/* 32 for 0, where the built-in is undefined. */
static __inline__ unsigned farkas_asm_clz(unsigned value) {
  return (unsigned)__builtin_clz(value | 1u) + (unsigned)(value == 0);
}

#endif
