static inline void show_chars(const char *text, size_t most)
{
    const char *end = (const char *)memchr(text, 0, most);
    show_bytes(text, end ? (size_t)(end - text) : most);
}
