/* Writes a stub's output through a pointer argument. */
static __attribute__((noinline)) void farkas_write(void *to, const volatile void *from, unsigned long size)
{
    if (to != NULL) {
        __builtin_memcpy(to, (const void *)from, size);
    }
}
