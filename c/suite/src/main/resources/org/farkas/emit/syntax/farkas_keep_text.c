/* Saves the beginning of a string that is passed to a stub. */
static void farkas_keep_text(char *to, unsigned long size, const char *text)
{
    unsigned long i;

    __builtin_memset(to, 0, size);
    for (i = 0; text != NULL && i + 1 < size && text[i] != 0; i++) {
        to[i] = text[i];
    }
}
