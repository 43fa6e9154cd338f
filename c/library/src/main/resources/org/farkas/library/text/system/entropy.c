long farkas_system_entropy(void *data, size_t size)
{
    memset(data, 0x5a, size);
    return (long)size;
}
