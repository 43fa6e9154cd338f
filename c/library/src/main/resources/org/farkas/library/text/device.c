/* The memory that the callbacks with addresses share. A block has up to 1024 bytes. */
static unsigned char farkas_device_bytes[32 * 1024L];
static size_t farkas_device_size;

static __attribute__((unused)) void *farkas_device_at(uint64_t block, uint64_t offset, uint64_t size)
{
    uint64_t end = block * 1024 + offset + size;

    if ((block | offset | size) >= 2 * sizeof farkas_device_bytes || end > sizeof farkas_device_bytes
            || (block > 0 && offset + size > 1024)) {
        abort();
    }
    farkas_device_size = end > farkas_device_size ? (size_t)end : farkas_device_size;
    return farkas_device_bytes + (end - size);
}

/* Repeats some data over the first 256 addresses, where a chip has its registers. */
static __attribute__((unused)) void farkas_fill_device(const void *data, size_t size)
{
    unsigned char *registers = (unsigned char *)farkas_device_at(0, 0, 256);
    size_t i;

    for (i = 0; size > 0 && i < 256; i++) {
        registers[i] = ((const unsigned char *)data)[i % size];
    }
}

/* Of all that has been written; 0 if that is nothing. */
unsigned long farkas_device_checksum(void)
{
    while (farkas_device_size > 0 && farkas_device_bytes[farkas_device_size - 1] == 0) {
        farkas_device_size--;
    }
    return farkas_device_size == 0 ? 0 : farkas_checksum(farkas_device_bytes, farkas_device_size);
}
