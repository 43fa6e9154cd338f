static inline void show_item(const void *pointer)
{
    if (farkas_item_number(pointer) < 0) show_set(pointer);
    else show_int(farkas_item_number(pointer));
}
