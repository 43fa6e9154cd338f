/* The main loop: it picks an entry of the corpus, changes it, and considers the result. */
#ifndef FARKAS_SEARCH_H
#define FARKAS_SEARCH_H

#include "base.h"

/* Searches until the time ends or the search stalls. */
void search(void);

#endif
