/* The intrinsics of CMSIS, IAR and Keil for this machine. Written by Farkas.
 * Functions without a body are stubs. Nothing here has a decision, so that it adds no coverage
 * targets. No system header is included, because the source may set feature macros first. */
#ifndef FARKAS_INTRINSICS_H
#define FARKAS_INTRINSICS_H

#include <farkas_assembly.h>

/* The include guards of the CMSIS headers that this one replaces. */
#define __CMSIS_GCC_H
#define __CMSIS_CLANG_H
#define __CMSIS_ARMCLANG_H
#define __CORE_CMINSTR_H
#define __CORE_CMFUNC_H
#define __CORE_CMSIMD_H
#define __CORE_CM4_SIMD_H

#ifndef __ASM
#define __ASM __asm
#endif
#ifndef __INLINE
#define __INLINE inline
#endif
#ifndef __STATIC_INLINE
#define __STATIC_INLINE static inline
#endif
#ifndef __STATIC_FORCEINLINE
#define __STATIC_FORCEINLINE static inline
#endif
#ifndef __NO_RETURN
#define __NO_RETURN __attribute__((noreturn))
#endif
#ifndef __USED
#define __USED __attribute__((used))
#endif
#ifndef __WEAK
#define __WEAK __attribute__((weak))
#endif
#ifndef __PACKED
#define __PACKED __attribute__((packed))
#endif
#ifndef __PACKED_STRUCT
#define __PACKED_STRUCT struct __attribute__((packed))
#endif
#ifndef __PACKED_UNION
#define __PACKED_UNION union __attribute__((packed))
#endif
#ifndef __ALIGNED
#define __ALIGNED(bytes) __attribute__((aligned(bytes)))
#endif
#ifndef __RESTRICT
#define __RESTRICT __restrict
#endif
#ifndef __NO_INIT
#define __NO_INIT
#endif
#ifndef __ALIAS
#define __ALIAS(name) __attribute__((alias(name)))
#endif

struct __attribute__((packed, may_alias)) farkas_unaligned16 { unsigned short value; };
struct __attribute__((packed, may_alias)) farkas_unaligned32 { unsigned value; };
#define __UNALIGNED_UINT32(at) (((struct farkas_unaligned32 *)(at))->value)
#define __UNALIGNED_UINT16_READ(at) (((const struct farkas_unaligned16 *)(at))->value)
#define __UNALIGNED_UINT32_READ(at) (((const struct farkas_unaligned32 *)(at))->value)
#define __UNALIGNED_UINT16_WRITE(at, v) ((void)(((struct farkas_unaligned16 *)(at))->value = (v)))
#define __UNALIGNED_UINT32_WRITE(at, v) ((void)(((struct farkas_unaligned32 *)(at))->value = (v)))

/* Barriers and hints do nothing, but an interrupt may have run when they return. */
#define __COMPILER_BARRIER() (__atomic_signal_fence(5))
#define __NOP() (__atomic_signal_fence(5))
#define __DSB() (__atomic_signal_fence(5))
#define __DMB() (__atomic_signal_fence(5))
#define __ISB() (__atomic_signal_fence(5))
#define __SEV() (__atomic_signal_fence(5))
#define __CLREX() (__atomic_signal_fence(5))
#define __nop() (__atomic_signal_fence(5))
#define __no_operation() (__atomic_signal_fence(5))
#define __sev() (__atomic_signal_fence(5))
#define __clrex() (__atomic_signal_fence(5))
#define __schedule_barrier() (__atomic_signal_fence(5))
#define __memory_changed() (__atomic_signal_fence(5))
#define __dsb(argument) (__atomic_signal_fence(5))
#define __dmb(argument) (__atomic_signal_fence(5))
#define __isb(argument) (__atomic_signal_fence(5))
#define __delay_cycles(argument) (__atomic_signal_fence(5))

/* Waiting, interrupt masks and special registers. */
void __WFI(void);
void __WFE(void);
void __wfi(void);
void __wfe(void);
void __enable_irq(void);
void __disable_irq(void);
void __enable_fault_irq(void);
void __disable_fault_irq(void);
void __enable_interrupt(void);
void __disable_interrupt(void);
void __BKPT(int value);
typedef unsigned __istate_t;
unsigned __get_IPSR(void);
unsigned __get_APSR(void);
unsigned __get_xPSR(void);
unsigned __get_PRIMASK(void);
void __set_PRIMASK(unsigned value);
unsigned __get_BASEPRI(void);
void __set_BASEPRI(unsigned value);
unsigned __get_FAULTMASK(void);
void __set_FAULTMASK(unsigned value);
unsigned __get_CONTROL(void);
void __set_CONTROL(unsigned value);
unsigned __get_MSP(void);
void __set_MSP(unsigned value);
unsigned __get_PSP(void);
void __set_PSP(unsigned value);
unsigned __get_MSPLIM(void);
void __set_MSPLIM(unsigned value);
unsigned __get_PSPLIM(void);
void __set_PSPLIM(unsigned value);
unsigned __get_FPSCR(void);
void __set_FPSCR(unsigned value);
unsigned __get_interrupt_state(void);
void __set_interrupt_state(unsigned value);
void __set_BASEPRI_MAX(unsigned value);

/* Bit operations and saturation are exact. */
static __inline__ unsigned __REV(unsigned value) { return farkas_asm_rev(value); }
static __inline__ unsigned __RBIT(unsigned value) { return farkas_asm_rbit(value); }
static __inline__ unsigned char __CLZ(unsigned value) {
  return (unsigned char)farkas_asm_clz(value);
}
static __inline__ unsigned __REV16(unsigned value) {
  return (value >> 8 & 0x00ff00ffu) | (value & 0x00ff00ffu) << 8;
}
static __inline__ short __REVSH(short value) { return (short)__REV16((unsigned short)value); }
static __inline__ unsigned __ROR(unsigned value, unsigned bits) {
  return value >> (bits & 31u) | value << (-bits & 31u);
}
static __inline__ long long farkas_clamp(long long value, long long low, long long high) {
  return value + ((low - value) & -(long long)(value < low)) +
         ((high - value) & -(long long)(value > high));
}
static __inline__ int __SSAT(int value, unsigned bits) {
  return (int)farkas_clamp(value, -(1LL << (bits - 1)), (1LL << (bits - 1)) - 1);
}
static __inline__ unsigned __USAT(int value, unsigned bits) {
  return (unsigned)farkas_clamp(value, 0, (1LL << bits) - 1);
}
static __inline__ int __QADD(int a, int b) {
  return (int)farkas_clamp((long long)a + b, -0x80000000LL, 0x7fffffffLL);
}
static __inline__ int __QSUB(int a, int b) {
  return (int)farkas_clamp((long long)a - b, -0x80000000LL, 0x7fffffffLL);
}
#define __PKHBT(a, b, bits) (((unsigned)(a) & 0xffffu) | ((unsigned)(b) << (bits) & 0xffff0000u))

/* An exclusive store may fail, so a stub decides; a failed one leaves the old value. */
unsigned farkas_store_fails(void);
#define FARKAS_EXCLUSIVE(load, store, type) \
  static __inline__ type load(volatile type *at) { return *at; } \
  static __inline__ unsigned store(type value, volatile type *at) { \
    unsigned failed = farkas_store_fails() & 1u; \
    *at = (type)((*at & -failed) | (value & (failed - 1u))); \
    return failed; \
  }
FARKAS_EXCLUSIVE(__LDREXB, __STREXB, unsigned char)
FARKAS_EXCLUSIVE(__LDREXH, __STREXH, unsigned short)
FARKAS_EXCLUSIVE(__LDREXW, __STREXW, unsigned)
FARKAS_EXCLUSIVE(__LDAEXB, __STLEXB, unsigned char)
FARKAS_EXCLUSIVE(__LDAEXH, __STLEXH, unsigned short)
FARKAS_EXCLUSIVE(__LDAEX, __STLEX, unsigned)

#endif
