#include <time.h>

/* The clock stands still. */
time_t farkas_system_time(time_t *now)
{
    return now == NULL ? 1700000000 : (*now = 1700000000);
}

int farkas_system_day(time_t *now)
{
    *(long *)(now + 1) = 0;
    return farkas_system_time(now) < 0;
}

int farkas_system_clock(int which, time_t *now)
{
    (void)which;
    return farkas_system_day(now);
}
