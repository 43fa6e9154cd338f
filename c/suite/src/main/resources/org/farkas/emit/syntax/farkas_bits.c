/* Like farkas_changed(), for a bit-field. */
#define farkas_changed_bits(object, member) \
    __extension__({ \
        __typeof__(object) farkas_others; \
\
        __builtin_memset((void *)&farkas_others, 0xff, sizeof farkas_others); \
        farkas_others.member = 0; \
        farkas_accept_bits(&(object), (const unsigned char *)&farkas_others, sizeof farkas_others); \
        (long long)(object).member; \
    })

static void farkas_accept_bits(const volatile void *part, const unsigned char *others, unsigned long size)
{
    struct farkas_watched *watched;
    unsigned long i;

    for (watched = farkas_watch_list; watched; watched = watched->next) {
        __UINTPTR_TYPE__ at = (__UINTPTR_TYPE__)part - (__UINTPTR_TYPE__)watched->bytes;

        for (i = 0; at < watched->size && i < size; i++, at++) {
            watched->before[at] ^= (unsigned char)((watched->before[at] ^ watched->bytes[at]) & ~others[i]);
        }
    }
}
