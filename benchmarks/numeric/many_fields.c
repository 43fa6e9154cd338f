/* A record of 18 fields: the path to success is long. */
#include <ctype.h>
#include <string.h>
#include <stdlib.h>

/* Reads `count` comma-separated decimal fields, each of which may be empty. */
int read_fields(const char *s, int *out, int count)
{
    for (int f = 0; f < count; f++) {
        int sign = 1, v = 0;
        if (*s++ != ',')
            return 0;
        while (*s == ' ')
            s++;
        if (*s == '-') { sign = -1; s++; }
        else if (*s == '+') s++;
        while (isdigit((unsigned char)*s) && v < 1000)
            v = v * 10 + (*s++ - '0');
        while (isprint((unsigned char)*s) && *s != ',' && *s != '*')
            s++;
        out[f] = sign * v;
    }
    return 1;
}

int parse_record(const char *line)
{
    int v[18];
    if (!read_fields(line, v, 18))
        return -1;
    return v[0];
}
