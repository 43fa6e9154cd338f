/* FNV-1a, for outputs that are too long to list. */
static __attribute__((unused)) unsigned long farkas_checksum(const void *data, size_t size)
{
    const unsigned char *next = data;
    uint32_t sum = 2166136261u;

    while (next != NULL && size-- > 0) {
        sum = (sum ^ *next++) * 16777619u;
    }
    return sum;
}
