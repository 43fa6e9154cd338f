#define farkas_malloc malloc
#define farkas_calloc calloc
#define farkas_realloc realloc
#define farkas_free free
#define farkas_reallocarray(block, count, size) realloc(block, (count) * (size))
