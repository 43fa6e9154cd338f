int farkas_posix_memalign(void **block, __SIZE_TYPE__ alignment, __SIZE_TYPE__ size)
{
    int invalid = alignment % sizeof(void *) != 0 || alignment == 0
                  || (alignment & (alignment - 1)) != 0;
    int error = !invalid && farkas_allocation_fails(1, size) ? ENOMEM : 0;

#ifdef FARKAS_FREESTANDING
    if (error == 0 && !invalid) {
        *block = farkas_memalign(alignment, size);
    }
    error = invalid ? EINVAL : error;
#else
    error = error != 0 ? error : posix_memalign(block, alignment, size);
#endif
    if (error == 0) {
        farkas_allocated(*block);
    }
    return error;
}
