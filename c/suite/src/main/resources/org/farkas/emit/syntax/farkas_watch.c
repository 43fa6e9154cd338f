/*
 * farkas_watch() copies an object before the call. expect_rest_unchanged() compares all watched
 * objects with their copies, except the parts named by farkas_changed() or farkas_ignore().
 * Padding is given as the size of an element, then offset and length of each gap, then two zeros.
 */
#define farkas_watch(object) farkas_watch_padded(object, (const unsigned *)0)
#define farkas_watch_bytes(object, name, padding) \
    farkas_add_watch(FARKAS_TEXT(name), &(object), sizeof(object), padding, \
                     __builtin_alloca(sizeof(struct farkas_watched) + 2 * sizeof(object)))
#if defined(FARKAS_FREESTANDING) && __GNUC__ >= 11
/* The board may pad a type differently, so its compiler is asked. */
#define farkas_watch_padded(object, padding) \
    do { \
        struct { __typeof__(object) all; } farkas_mask; \
\
        (void)(padding); \
        farkas_watch_bytes(object, #object, (const unsigned *)0); \
        __builtin_memset((void *)&farkas_mask, 0xff, sizeof farkas_mask); \
        __builtin_clear_padding(&farkas_mask); \
        farkas_ignore_zeros((const unsigned char *)&farkas_mask); \
    } while (0)
#elif defined(FARKAS_IN_FLASH) /* an AVR pads nothing */
#define farkas_watch_padded(object, padding) \
    ((void)(padding), farkas_watch_bytes(object, #object, (const unsigned *)0))
#else
#define farkas_watch_padded(object, padding) farkas_watch_bytes(object, #object, padding)
#endif
#define farkas_ignore(part) farkas_ignore_bytes(&(part), sizeof(part))
#define farkas_changed(part) (farkas_ignore(part), (part))
#define farkas_changed_bytes(array) (*(farkas_ignore(array), &(array)))
#define expect_rest_unchanged() (farkas_line = __LINE__, farkas_expect_rest_unchanged())

struct farkas_watched {
    struct farkas_watched *next;
    const char *name;
    const volatile unsigned char *bytes;
    unsigned char *before;
    unsigned char *ignored;
    unsigned long size;
};

static struct farkas_watched *farkas_watch_list;

static __attribute__((unused)) void farkas_add_watch(
    const char *name, const volatile void *object, unsigned long size, const unsigned *padding,
    void *memory)
{
    struct farkas_watched *watched = memory;
    const unsigned *gap;
    unsigned long i;

    watched->next = farkas_watch_list;
    watched->name = name;
    watched->bytes = object;
    watched->before = (unsigned char *)(watched + 1);
    watched->ignored = watched->before + size;
    watched->size = size;
    for (i = 0; i < size; i++) {
        watched->before[i] = watched->bytes[i];
        watched->ignored[i] = 0;
        for (gap = padding ? padding + 1 : padding; gap && gap[1] != 0; gap += 2) {
            watched->ignored[i] |= i % padding[0] - gap[0] < gap[1];
        }
    }
    farkas_watch_list = watched;
}

#ifdef FARKAS_FREESTANDING
static void farkas_ignore_zeros(const unsigned char *mask)
{
    unsigned long i;

    for (i = 0; i < farkas_watch_list->size; i++) {
        farkas_watch_list->ignored[i] = mask[i] == 0;
    }
}
#endif

static __attribute__((unused)) void farkas_ignore_bytes(const volatile void *part, unsigned long size)
{
    struct farkas_watched *watched;
    unsigned long i;

    for (watched = farkas_watch_list; watched; watched = watched->next) {
        __UINTPTR_TYPE__ offset = (__UINTPTR_TYPE__)part - (__UINTPTR_TYPE__)watched->bytes;

        for (i = 0; offset < watched->size && i < size; i++) {
            watched->ignored[offset + i] = 1;
        }
    }
}

static __attribute__((unused)) void farkas_expect_rest_unchanged(void)
{
    struct farkas_watched *watched = farkas_watch_list;
    unsigned long i;

    for (farkas_watch_list = 0; watched; watched = watched->next) {
        for (i = 0; i < watched->size; i++) {
            if (!watched->ignored[i] && watched->bytes[i] != watched->before[i]) {
                farkas_differs(watched->name, ": byte %lu has changed", i);
                break;
            }
        }
    }
}
