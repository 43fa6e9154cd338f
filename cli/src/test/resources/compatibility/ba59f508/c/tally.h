#ifndef TALLY_H
#define TALLY_H

typedef struct tally tally;

tally *tally_new(int limit);
int tally_add(tally *t, int amount);
int tally_sum(const tally *t);
int tally_save(const tally *t, const char *path);
void tally_free(tally *t);

#endif
