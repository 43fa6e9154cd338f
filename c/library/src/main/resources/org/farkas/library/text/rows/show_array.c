/* Leaves out the zeros at the end. */
#define SHOW_ARRAY(show, array) do { \
    size_t index, count = sizeof array / sizeof *array; \
    while (count > 0 && array[count - 1] == 0) count--; \
    for (show_word("{"), index = 0; index < count; index++) show(array[index]); \
    show_close(); \
} while (0)
