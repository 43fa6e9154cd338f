/* Conditions inside a macro, a switch, and a target that only a faulting test reaches. */
#define IN_RANGE(v, lo, hi) ((v) >= (lo) && (v) <= (hi))

static int share(int parts)
{
    if (parts == 7)
        return 100 / (parts - 7);
    return 1;
}

int admit(unsigned char level, int parts)
{
    if (!IN_RANGE(level, 0, 40))
        return share(parts);
    switch (level) {
    case 11: return 2;
    case 23: return 3;
    default: return 4;
    }
}
