void *farkas_malloc(__SIZE_TYPE__ size)
{
    return farkas_allocation_fails(1, size) ? NULL : farkas_allocated(malloc(size));
}
