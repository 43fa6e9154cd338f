/*
 * Redirected accesses, written by Farkas. With the flags that the Makefile and the top of a suite
 * give, the compiler calls the hooks below before each access to memory. No sanitizer is linked.
 *
 * farkas_reads_give(object, ...)   lists what the next reads of a volatile object give
 * farkas_trace_writes(registers)   records the writes to them
 * farkas_end_accesses()            ends both, after the call
 * expect_write(register, value)    checks the next write
 * expect_no_more_writes()
 */
#ifndef FARKAS_ACCESSES
#define FARKAS_ACCESSES 0 /* then only the last value of each register is checked */
#endif
#ifndef farkas_differs /* a file of findings checks nothing */
#define farkas_differs(what, ...) ((void)(what))
#endif
#ifdef __clang__
#define FARKAS_UNHOOKED __attribute__((used, no_sanitize("coverage"), disable_sanitizer_instrumentation))
#else
#define FARKAS_UNHOOKED __attribute__((used, noinline, no_sanitize_thread))
#endif

#define farkas_reads_give(object, ...) \
    if (!FARKAS_ACCESSES) { \
        farkas_differs(FARKAS_TEXT(#object), ": build this suite with its %s", FARKAS_TEXT("flags")); \
        return; \
    } \
    farkas_hook(object, ((__typeof__(object)[]){__VA_ARGS__}), sizeof((__typeof__(object)[]){__VA_ARGS__}))
#define farkas_trace_writes(object) (farkas_write_count = farkas_checked_writes = 0, farkas_hook(object, 0, 0))
#define farkas_hook(object, values, bytes) \
    farkas_set_hooks(&(struct farkas_hooked){ \
        farkas_hooks, (unsigned char *)&(object), sizeof(object), (const unsigned char *)values, bytes})
#define farkas_end_accesses() farkas_set_hooks(0)
#define expect_write(object, value) \
    (farkas_line = __LINE__, \
     farkas_expect_write(FARKAS_TEXT(#object), (unsigned char *)&(object), sizeof(object), \
                         (const unsigned char *)(__typeof__(object)[]){value}))
#define expect_no_more_writes() (farkas_line = __LINE__, farkas_expect_no_more_writes())

struct farkas_hooked {
    struct farkas_hooked *next;
    unsigned char *start;
    unsigned long size;
    const unsigned char *values; /* null if its writes are recorded */
    unsigned long left;
};
static struct farkas_hooked *volatile farkas_hooks;

/* A write, with the aligned eight bytes around it as they are afterwards. */
static struct farkas_written {
    unsigned char *at, *start;
    unsigned char size, bytes[8];
} farkas_writes[24], *volatile farkas_pending;
static volatile unsigned farkas_write_count;
static unsigned farkas_checked_writes;

static FARKAS_UNHOOKED void farkas_access(const volatile void *address, int writes)
{
    struct farkas_hooked *hooked;
    unsigned long i;

    for (i = 0; farkas_pending && i < farkas_pending->size; i++) {
        farkas_pending->bytes[i] = ((volatile unsigned char *)farkas_pending->start)[i];
    }
    farkas_pending = 0;
    for (hooked = farkas_hooks; hooked; hooked = hooked->next) {
        __UINTPTR_TYPE__ offset = (__UINTPTR_TYPE__)address - (__UINTPTR_TYPE__)hooked->start;

        if (offset < hooked->size && !writes && hooked->left > 0) {
            for (i = 0; i < hooked->size; i++, hooked->left--) {
                ((volatile unsigned char *)hooked->start)[i] = *hooked->values++;
            }
        } else if (offset < hooked->size && writes && !hooked->values) {
            farkas_write_count = farkas_write_count + 1;
            if (farkas_write_count > 24) {
                continue;
            }
            i = offset - offset % 8;
            farkas_pending = &farkas_writes[farkas_write_count - 1];
            farkas_pending->at = hooked->start + offset;
            farkas_pending->start = hooked->start + i;
            farkas_pending->size = (unsigned char)(hooked->size - i < 8 ? hooked->size - i : 8);
        }
    }
}

static FARKAS_UNHOOKED void farkas_set_hooks(struct farkas_hooked *hooks)
{
    farkas_hooks = hooks;
    farkas_access(0, 0);
#ifdef __clang__ /* it calls no hook before an atomic update, which thus reads the first value here */
    if (hooks && hooks->values) {
        unsigned long i;

        for (i = 0; i < hooks->size; i++) {
            ((volatile unsigned char *)hooks->start)[i] = hooks->values[i];
        }
    }
#endif
}

static __attribute__((unused)) void farkas_expect_write(
    const char *what, unsigned char *at, unsigned size, const unsigned char *value)
{
    unsigned number = ++farkas_checked_writes, i;
    struct farkas_written *write = &farkas_writes[(number - 1) % 24];
    unsigned long expected = 0, actual = 0;

    if (!FARKAS_ACCESSES) {
        for (i = 0; i < 24; i++) {
            if (farkas_writes[i].start < at + size && at < farkas_writes[i].at) {
                farkas_writes[i].size = 0;
            }
        }
        write->start = at;
        write->at = at + size;
        write->size = (unsigned char)size;
        __builtin_memcpy(write->bytes, value, size);
    } else if (number > farkas_write_count || write->at < at || write->at >= at + size
               || at < write->start || at + size > write->start + write->size) {
        farkas_differs(what, ": write %d is missing, or goes to another register", (int)number);
    } else if (__builtin_memcmp(write->bytes + (at - write->start), value, size) != 0) {
        for (i = size; i-- > 0;) {
            expected = expected << 8 | value[i];
            actual = actual << 8 | write->bytes[at - write->start + i];
        }
        farkas_differs(what, ": expected a write of %lu, got %lu", expected, actual);
    }
}

static __attribute__((unused)) void farkas_expect_no_more_writes(void)
{
    unsigned i;

    if (farkas_write_count > farkas_checked_writes) {
        farkas_differs(FARKAS_TEXT("registers"), ": expected %d writes, got %d",
                       (int)farkas_checked_writes, (int)farkas_write_count);
    }
    for (i = 0; !FARKAS_ACCESSES && i < farkas_checked_writes && i < 24; i++) {
        if (__builtin_memcmp(farkas_writes[i].bytes, farkas_writes[i].start, farkas_writes[i].size) != 0) {
            farkas_differs(FARKAS_TEXT("registers"), ": write %d has left another value", (int)i + 1);
        }
    }
}

#if FARKAS_ACCESSES
#define FARKAS_HOOK(result, name, parameters) \
    result farkas_##name parameters __asm__("__" #name); \
    FARKAS_UNHOOKED result farkas_##name parameters
#define FARKAS_HOOKS(read, write) \
    FARKAS_HOOK(void, read, (void *at)) { farkas_access(at, 0); } \
    FARKAS_HOOK(void, write, (void *at)) { farkas_access(at, 1); }
#define FARKAS_SIZE(bytes) \
    FARKAS_HOOKS(tsan_read##bytes, tsan_write##bytes) \
    FARKAS_HOOKS(tsan_unaligned_read##bytes, tsan_unaligned_write##bytes) \
    FARKAS_HOOKS(sanitizer_cov_load##bytes, sanitizer_cov_store##bytes)
FARKAS_SIZE(1) FARKAS_SIZE(2) FARKAS_SIZE(4) FARKAS_SIZE(8) FARKAS_SIZE(16) FARKAS_SIZE(_range)
FARKAS_HOOK(void, tsan_init, (void)) {}
FARKAS_HOOK(void, tsan_vptr_update, (void)) {}
FARKAS_HOOK(void, tsan_func_entry, (void)) {}
FARKAS_HOOK(void, tsan_func_exit, (void)) {}
FARKAS_HOOK(void, tsan_atomic_thread_fence, (void)) {}
FARKAS_HOOK(void, tsan_atomic_signal_fence, (void)) {}
#ifdef __clang__
FARKAS_HOOK(void *, tsan_memset, (void *to, int byte, __SIZE_TYPE__ size)) { return __builtin_memset(to, byte, size); }
FARKAS_HOOK(void *, tsan_memcpy, (void *to, void *from, __SIZE_TYPE__ size)) { return __builtin_memmove(to, from, size); }
FARKAS_HOOK(void *, tsan_memmove, (void *to, void *from, __SIZE_TYPE__ size)) { return __builtin_memmove(to, from, size); }
#endif

/* gcc leaves atomic operations to the hooks. A test has only one thread. */
#define FARKAS_UPDATE(type, name, next) \
    FARKAS_HOOK(type, name, (volatile type *at, type value)) \
    { \
        type old = (farkas_access(at, 0), *at); \
        farkas_access(at, 1); \
        *at = (type)(next); \
        return old; \
    }
#define FARKAS_EXCHANGE(type, name) \
    FARKAS_HOOK(unsigned char, name, (volatile type *at, type *expected, type value)) \
    { \
        farkas_access(at, 0); \
        return *at == *expected ? (farkas_access(at, 1), *at = value, 1) : (*expected = *at, 0); \
    }
#define FARKAS_ATOMICS(type, name) \
    FARKAS_HOOK(type, name##_load, (volatile type *at)) { return farkas_access(at, 0), *at; } \
    FARKAS_HOOK(void, name##_store, (volatile type *at, type value)) { farkas_access(at, 1), *at = value; } \
    FARKAS_UPDATE(type, name##_exchange, value) FARKAS_UPDATE(type, name##_fetch_nand, ~(old & value)) \
    FARKAS_UPDATE(type, name##_fetch_add, old + value) FARKAS_UPDATE(type, name##_fetch_sub, old - value) \
    FARKAS_UPDATE(type, name##_fetch_and, old & value) FARKAS_UPDATE(type, name##_fetch_or, old | value) \
    FARKAS_UPDATE(type, name##_fetch_xor, old ^ value) \
    FARKAS_EXCHANGE(type, name##_compare_exchange_strong) FARKAS_EXCHANGE(type, name##_compare_exchange_weak)
FARKAS_ATOMICS(__UINT8_TYPE__, tsan_atomic8) FARKAS_ATOMICS(__UINT16_TYPE__, tsan_atomic16)
FARKAS_ATOMICS(__UINT32_TYPE__, tsan_atomic32) FARKAS_ATOMICS(__UINT64_TYPE__, tsan_atomic64)
#endif
