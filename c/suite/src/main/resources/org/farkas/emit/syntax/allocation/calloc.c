void *farkas_calloc(__SIZE_TYPE__ count, __SIZE_TYPE__ size)
{
    return farkas_allocation_fails(count, size) ? NULL : farkas_allocated(calloc(count, size));
}
