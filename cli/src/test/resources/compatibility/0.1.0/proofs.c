/* One infeasible branch for each kind of certificate that the examples do not produce. */
int by_intervals(unsigned char c)
{
    int doubled = 2 * c;
    if (doubled > 600) return 1;
    return 0;
}

int by_induction(unsigned n)
{
    int a = 1, b = 2, c = 3;
    for (unsigned i = 0; i < n; i++) {
        if (a == b) return 1;
        int first = a;
        a = b;
        b = c;
        c = first;
    }
    return 0;
}

int by_invariants(unsigned n)
{
    unsigned a = 0, b = 0;
    while (a < n) {
        a++;
        b++;
    }
    if (a != b) return 1;
    return 0;
}

int by_refinement(unsigned n)
{
    int locked = 0;
    for (unsigned i = 0; i < n; i++) {
        if (locked) return 1;
        locked = 1;
        locked = 0;
    }
    return 0;
}
