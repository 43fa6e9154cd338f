#include "tally.h"

#include <stdio.h>
#include <stdlib.h>

struct tally {
    int limit;
    int sum;
};

tally *tally_new(int limit)
{
    tally *t = malloc(sizeof *t);
    if (t == NULL) {
        return NULL;
    }
    t->limit = limit;
    t->sum = 0;
    return t;
}

int tally_add(tally *t, int amount)
{
    if (amount < 0 || t->limit < 0 || amount > t->limit - t->sum) {
        return -1;
    }
    t->sum += amount;
    return 0;
}

int tally_sum(const tally *t)
{
    return t->sum;
}

int tally_save(const tally *t, const char *path)
{
    FILE *file = fopen(path, "w");
    if (file == NULL) {
        return -1;
    }
    fprintf(file, "%d\n", t->sum);
    return fclose(file);
}

void tally_free(tally *t)
{
    free(t);
}
