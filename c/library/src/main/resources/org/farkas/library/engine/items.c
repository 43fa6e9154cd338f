#include "items.h"

#include "heap.h"
#include "shadow.h"

#include <sys/mman.h>

/* The items lie after the heap. Their area has room for every shift and spacing. */
#define ITEM_AREA ((byte *)0x500010000000)
enum { ITEM_BYTES = 1000, ITEM_AREA_BYTES = 5 * ITEMS * ITEM_BYTES };

static byte *first_item(void) {
  return ITEM_AREA + (1 + heap.address_shift + layout.spacing / 3) * ITEM_BYTES;
}

static int item_distance(void) {
  return (1 + layout.spacing / 16) * ITEM_BYTES;
}

EXPORTED void *farkas_item(int number) {
  long *item = (long *)(first_item() + number % ITEMS * item_distance());
  *item = number;
  return item;
}

EXPORTED long farkas_item_number(const void *pointer) {
  size_t offset = (byte *)pointer - first_item();
  size_t distance = item_distance();
  return offset < ITEMS * distance && offset % distance == 0 ? (long)(offset / distance) : -1;
}

void prepare_items(void) {
  map_shadow(map(ITEM_AREA, ITEM_AREA_BYTES, MAP_PRIVATE), ITEM_AREA_BYTES);
  memset(shadow(ITEM_AREA), AROUND_ARGUMENT, ITEM_AREA_BYTES / 8);
  for (int at = 0; at < ITEM_AREA_BYTES; at += ITEM_BYTES) {
    make_valid(ITEM_AREA + at, sizeof(long));
  }
}
