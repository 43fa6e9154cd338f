/* Saves the beginning of a buffer or a structure that is passed to a stub. */
#define farkas_keep_bytes(to, from, size) \
    farkas_copy_bytes((void *)&(to), sizeof(to), (const void *)(from), size)

static __attribute__((noinline)) void farkas_copy_bytes(
    void *to, unsigned long room, const void *from, unsigned long long size)
{
    __builtin_memset(to, 0, room);
    if (from != NULL) {
        __builtin_memcpy(to, from, size < room ? size : room);
    }
}
