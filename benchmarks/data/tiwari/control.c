/* Voting, counting and alarm logic of a plant's control system. */
#define GROUP 4

enum alarm { NORMAL, ALERT, ACKNOWLEDGED, RINGBACK };

struct reading {
    int value;
    int healthy;
};

/* The median of three healthy sensors, the larger of two, or the only one. */
int selectMedian(struct reading a, struct reading b, struct reading c, int fallback)
{
    if (a.healthy && b.healthy && c.healthy) {
        if ((a.value >= b.value && a.value <= c.value) || (a.value <= b.value && a.value >= c.value))
            return a.value;
        if ((b.value >= a.value && b.value <= c.value) || (b.value <= a.value && b.value >= c.value))
            return b.value;
        return c.value;
    }
    if (a.healthy && b.healthy)
        return a.value > b.value ? a.value : b.value;
    if (a.healthy && c.healthy)
        return a.value > c.value ? a.value : c.value;
    if (b.healthy && c.healthy)
        return b.value > c.value ? b.value : c.value;
    if (a.healthy)
        return a.value;
    if (b.healthy)
        return b.value;
    return c.healthy ? c.value : fallback;
}

struct counter {
    int count, preset, previous, done, overflow;
};

/* Counts rising edges up to a preset. */
int UpCounter(struct counter *c, int input, int enable, int reset, int wraps)
{
    if (c->preset <= 0 || c->preset > 32767)
        return -1;
    if (reset == 1) {
        c->count = c->done = c->overflow = 0;
    } else if (enable == 1 && input == 1 && c->previous == 0) {
        if (c->count < 32767) {
            c->count++;
        } else {
            c->overflow = 1;
            if (wraps)
                c->count = 0;
        }
    }
    if (c->count >= c->preset && !c->overflow)
        c->done = 1;
    c->previous = input;
    return c->done;
}

struct window {
    int state, lamp, horn;
};

/* The alarm annunciation sequence of one window. Lamp: 0 off, 1 steady, 2 fast, 3 slow flash. */
void AAS(struct window *w, int abnormal, int acknowledge, int reset, int test, int silence)
{
    if (w->state == NORMAL) {
        if (abnormal == 1 || test == 1)
            *w = (struct window){ALERT, 2, 1};
    } else if (w->state == ALERT) {
        if (acknowledge == 1 && abnormal == 1)
            *w = (struct window){ACKNOWLEDGED, 1, 0};
        else if (acknowledge == 1 && abnormal == 0)
            *w = (struct window){RINGBACK, 3, 2};
        else if (silence == 1)
            w->horn = 0;
    } else if (w->state == ACKNOWLEDGED) {
        if (abnormal == 0 && test == 0)
            *w = (struct window){RINGBACK, 3, 2};
    } else if (w->state == RINGBACK) {
        if (abnormal == 1)
            *w = (struct window){ALERT, 2, 1};
        else if (reset == 1 && acknowledge == 0)
            *w = (struct window){NORMAL, 0, 0};
    }
}

/* One window for a group of alarms; a further alarm makes it flash again. */
int GroupAAS(struct window *w, const int now[GROUP], int before[GROUP], int n, int acknowledge, int reset)
{
    int active = 0, fresh = 0;
    if (n < 1 || n > GROUP)
        return -1;
    for (int i = 0; i < n; i++) {
        if (now[i] == 1) {
            active++;
            if (before[i] == 0)
                fresh++;
        }
        before[i] = now[i];
    }
    if (fresh > 0 && w->state != ALERT) {
        *w = (struct window){ALERT, 2, 1};
    } else if (w->state == ALERT && acknowledge == 1) {
        if (active > 0)
            *w = (struct window){ACKNOWLEDGED, 1, 0};
        else
            *w = (struct window){RINGBACK, 3, 2};
    } else if (w->state == ACKNOWLEDGED && active == 0) {
        *w = (struct window){RINGBACK, 3, 2};
    } else if (w->state == RINGBACK && reset == 1 && active == 0) {
        *w = (struct window){NORMAL, 0, 0};
    }
    if (active == GROUP && fresh >= 2)
        w->horn = 3;
    return active;
}
