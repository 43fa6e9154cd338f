/* Stubs for the operating system: there are no files or variables, and time and chance repeat. */
#include <time.h>

static uint32_t farkas_chance;

long farkas_system_error(void)
{
    errno = ENOENT;
    return -1;
}

void *farkas_system_null(void)
{
    errno = ENOENT;
    return NULL;
}

long farkas_system_zero(void)
{
    return 0;
}

/* Descriptors are always ready. */
int farkas_system_ready(void)
{
    return 1;
}

struct farkas_descriptor { int number; short asked, ready; };

int farkas_system_poll(struct farkas_descriptor *all, unsigned long count)
{
    unsigned long i;

    for (i = 0; i < count; i++) {
        all[i].ready = all[i].asked & 5; /* POLLIN and POLLOUT */
    }
    return (int)count;
}

long farkas_system_random(void)
{
    farkas_chance = farkas_chance * 1103515245u + 12345;
    return (long)(farkas_chance >> 1);
}

long farkas_system_entropy(void *data, size_t size)
{
    memset(data, 0x5a, size);
    return (long)size;
}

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

/* No generated test reaches the functions that this one replaces. */
void farkas_system_unexpected(void)
{
    abort();
}
