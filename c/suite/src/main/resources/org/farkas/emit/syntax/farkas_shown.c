#ifndef FARKAS_FREESTANDING
/* Bytes as a string literal, from shortly before a position. A negative size means a string. */
static __attribute__((unused)) const char *farkas_shown(
    const void *data, long size, unsigned long position)
{
    static char shown[4 * 60 + 9];
    const unsigned char *bytes = (const unsigned char *)data;
    long i = position > 40 ? (long)position - 40 : 0;
    long end = i + 60;
    char *to = shown + 3;
    const char *start = i > 0 ? shown : to;

    shown[0] = shown[1] = shown[2] = '.';
    for (*to++ = '"'; i < end && (size < 0 ? bytes[i] != 0 : i < size); i++) {
        if (bytes[i] == '"' || bytes[i] == '\\' || bytes[i] < ' ' || bytes[i] > '~') {
            *to++ = '\\';
        }
        if (bytes[i] >= ' ' && bytes[i] <= '~') {
            *to++ = (char)bytes[i];
        } else if (bytes[i] == '\n') {
            *to++ = 'n';
        } else {
            *to++ = 'x';
            *to++ = "0123456789abcdef"[bytes[i] >> 4];
            *to++ = "0123456789abcdef"[bytes[i] & 15];
        }
    }
    to[0] = '"';
    to[1] = to[2] = to[3] = i == end ? '.' : '\0';
    to[4] = '\0';
    return start;
}
#endif
