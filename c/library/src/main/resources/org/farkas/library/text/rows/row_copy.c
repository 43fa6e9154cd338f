/* Returns a copy that the library may change. It lasts for the next three copies. */
static inline void *row_copy(const char *text, size_t size)
{
    static long long copies[4][256];
    static unsigned next;
    return memcpy(memset(copies[++next % 4], 0, sizeof *copies), text, size);
}
