/* Allocation wrappers. A test lists the allocations that fail, numbered from 0.
 * The test's own objects count as allocated: free() ignores them and realloc() copies them.
 * The wrappers note the blocks that the source allocates, so that the test can free them.
 * As in glibc, realloc() to size 0 frees the block and does not count as an allocation. */
#include <errno.h>

extern void *(malloc)(__SIZE_TYPE__ size);
extern void *(calloc)(__SIZE_TYPE__ count, __SIZE_TYPE__ size);
extern void *(realloc)(void *old, __SIZE_TYPE__ size);
extern void (free)(void *block);
#if !defined(FARKAS_FREESTANDING)
extern void *(aligned_alloc)(__SIZE_TYPE__ alignment, __SIZE_TYPE__ size);
extern int (posix_memalign)(void **block, __SIZE_TYPE__ alignment, __SIZE_TYPE__ size);
#define farkas_on_heap(block) (block)
#else
#ifdef FARKAS_IN_FLASH /* an AVR aligns nothing */
#define farkas_memalign(alignment, size) ((void)(alignment), malloc(size))
#else
extern void *farkas_memalign(__SIZE_TYPE__ alignment, __SIZE_TYPE__ size) __asm__("memalign");
#endif

static void *farkas_on_heap(void *block)
{
    if (block == NULL) {
        farkas_skip("the board's heap is too small");
    }
    return block;
}
#endif

static const int *farkas_failing;
static int farkas_failing_count;
static int farkas_allocations;
struct farkas_block {
    char *address;
    __SIZE_TYPE__ size; /* of an object of the test; 0 for a block of the source */
    int freed;
};
#ifdef FARKAS_FREESTANDING
static struct farkas_block *farkas_inputs; /* grows on the heap */
#else
static struct farkas_block farkas_inputs[4096];
#endif
static int farkas_input_count;

#define farkas_fail_allocations(...) \
    do { \
        static const int farkas_numbers[] = {__VA_ARGS__}; \
\
        farkas_failing = farkas_numbers; \
        farkas_failing_count = sizeof farkas_numbers / sizeof farkas_numbers[0]; \
    } while (0)

#define farkas_input(object) farkas_add_input((char *)&(object), sizeof(object))

static __attribute__((unused)) void farkas_add_input(char *address, __SIZE_TYPE__ size)
{
#ifdef FARKAS_FREESTANDING
    if (farkas_input_count % 8 == 0) {
        farkas_inputs = farkas_on_heap(
            realloc(farkas_inputs, ((__SIZE_TYPE__)farkas_input_count + 8) * sizeof *farkas_inputs));
    }
#else
    if (farkas_input_count == (int)(sizeof farkas_inputs / sizeof farkas_inputs[0])) {
        return;
    }
#endif
    farkas_inputs[farkas_input_count].address = address;
    farkas_inputs[farkas_input_count].size = size;
    farkas_inputs[farkas_input_count].freed = 0;
    farkas_input_count++;
}

/* The number of bytes from the pointer to the end of its test object; 0 if it is in none. */
static __attribute__((unused)) __SIZE_TYPE__ farkas_input_size(const void *block)
{
    const char *address = block;
    int i;

    for (i = 0; i < farkas_input_count; i++) {
        const char *start = farkas_inputs[i].address;

        if (address >= start && address < start + farkas_inputs[i].size) {
            return (__SIZE_TYPE__)(start + farkas_inputs[i].size - address);
        }
    }
    return 0;
}

static __attribute__((unused)) void *farkas_allocated(void *block)
{
    if (farkas_on_heap(block) != NULL) {
        farkas_add_input(block, 0);
    }
    return block;
}

static __attribute__((unused)) void farkas_released(const void *block)
{
    int i;

    for (i = farkas_input_count - 1; i >= 0; i--) {
        if (farkas_inputs[i].address == block && farkas_inputs[i].size > 0) {
            farkas_inputs[i].freed++;
        } else if (farkas_inputs[i].address == block) {
            farkas_inputs[i] = farkas_inputs[--farkas_input_count];
        }
    }
}

/* Frees the blocks that the source has allocated and not freed. Returns their number. */
static __attribute__((unused)) int farkas_free_blocks(void)
{
    int count = 0;

    for (; farkas_input_count > 0; farkas_input_count--) {
        if (farkas_inputs[farkas_input_count - 1].size == 0) {
            free(farkas_inputs[farkas_input_count - 1].address);
            count++;
        }
    }
    return count;
}

/* Sizes above PTRDIFF_MAX fail as in glibc; AddressSanitizer would end the test instead. */
static __attribute__((unused)) int farkas_allocation_fails(__SIZE_TYPE__ count, __SIZE_TYPE__ size)
{
    int number = farkas_allocations++;
    int fails = count > 0 && size > __PTRDIFF_MAX__ / count;
    int i;

    for (i = 0; i < farkas_failing_count; i++) {
        fails |= farkas_failing[i] == number;
    }
    if (fails) {
        errno = ENOMEM;
    }
    return fails;
}
