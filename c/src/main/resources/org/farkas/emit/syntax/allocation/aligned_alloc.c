void *farkas_aligned_alloc(__SIZE_TYPE__ alignment, __SIZE_TYPE__ size)
{
    return farkas_allocation_fails(1, size)
           ? NULL : farkas_allocated(aligned_alloc(alignment, size));
}
