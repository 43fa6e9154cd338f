/* Reads a pointer that the source has stored in an array of bytes. */
static const void *farkas_pointer_at(const void *bytes, unsigned long offset)
{
    const void *pointer;

    __builtin_memcpy((void *)&pointer, (const char *)bytes + offset, sizeof pointer);
    return pointer;
}
