#include <time.h>

extern time_t farkas_timegm(struct tm *date) __asm__("timegm");

/* The time zone is UTC. */
struct tm *farkas_system_local_date(const time_t *moment)
{
    return gmtime(moment);
}

struct tm *farkas_system_local_date_r(const time_t *moment, struct tm *date)
{
    const struct tm *found = gmtime(moment);

    return found == NULL ? NULL : (struct tm *)memcpy(date, found, sizeof *date);
}

time_t farkas_system_local_moment(struct tm *date)
{
    return farkas_timegm(date);
}

char *farkas_system_local_text(const time_t *moment)
{
    const struct tm *date = gmtime(moment);

    return date == NULL ? NULL : asctime(date);
}

char *farkas_system_local_text_r(const time_t *moment, char *to)
{
    const char *text = farkas_system_local_text(moment);

    return text == NULL || strlen(text) > 25 ? NULL : strcpy(to, text);
}
