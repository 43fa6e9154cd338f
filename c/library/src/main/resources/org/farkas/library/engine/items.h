/*
 * Items are opaque values for void pointers. They have ascending addresses, like those of a suite.
 */
#ifndef FARKAS_ITEMS_H
#define FARKAS_ITEMS_H

#include "base.h"

enum { ITEMS = 512 };

/* Returns the item with a number. */
void *farkas_item(int number);

/* Returns the number of an item, or -1 if the pointer is none. */
long farkas_item_number(const void *pointer);

void prepare_items(void);

#endif
