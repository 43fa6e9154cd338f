/* Values for void pointers. Item n holds the number n. */
static int64_t farkas_items[512];

static __attribute__((unused)) void *farkas_item(int number)
{
    farkas_items[number % 512] = number;
    return &farkas_items[number % 512];
}

static __attribute__((unused)) long farkas_item_number(const void *pointer)
{
    uintptr_t offset = (uintptr_t)pointer - (uintptr_t)farkas_items;

    return offset < sizeof farkas_items && offset % 8 == 0 ? (long)(offset / 8) : -1;
}
