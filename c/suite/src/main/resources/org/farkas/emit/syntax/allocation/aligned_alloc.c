void *farkas_aligned_alloc(__SIZE_TYPE__ alignment, __SIZE_TYPE__ size)
{
    if (farkas_allocation_fails(1, size)) {
        return NULL;
    }
#ifdef FARKAS_FREESTANDING
    return farkas_allocated(farkas_memalign(alignment, size));
#else
    return farkas_allocated(aligned_alloc(alignment, size));
#endif
}
