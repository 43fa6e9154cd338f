__attribute__((noinline)) void *farkas_realloc(void *old, __SIZE_TYPE__ size)
{
    __SIZE_TYPE__ input = farkas_input_size(old);
    void *fresh;

    if (old != NULL && size == 0) {
        farkas_released(old);
        if (input == 0) {
            free(old);
        }
        return NULL;
    }
    if (farkas_allocation_fails(1, size)) {
        return NULL;
    }
    farkas_released(old);
    if (input == 0) {
        void *volatile kept = old; /* gcc warns of any use of old after realloc() */

        fresh = farkas_on_heap(realloc(old, size));
        farkas_allocated(fresh != NULL ? fresh : kept);
        return fresh;
    }
    fresh = malloc(size);
    if (fresh != NULL) {
        __builtin_memcpy(fresh, old, input < size ? input : size);
    }
    return farkas_allocated(fresh);
}
