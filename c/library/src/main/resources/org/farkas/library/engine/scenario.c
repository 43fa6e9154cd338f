#include "scenario.h"

#include "shared.h"

enum { RING_BYTES = 8 << 20 };

static byte ring[RING_BYTES];

void remove_step(struct scenario *scenario, int at) {
  for (scenario->count--; at < scenario->count; at++) {
    copy_step(&scenario->steps[at], &scenario->steps[at + 1]);
  }
}

struct step *insert_step(struct scenario *scenario, int at, const struct step *step) {
  if (scenario->count == MAX_STEPS) {
    return 0;
  }
  uint64_t taken = 0;
  for (int i = 0; i < scenario->count; i++) {
    taken |= 1ul << scenario->steps[i].id;
  }
  for (int i = scenario->count++; i > at; i--) {
    copy_step(&scenario->steps[i], &scenario->steps[i - 1]);
  }
  copy_step(&scenario->steps[at], step);
  scenario->steps[at].id = __builtin_ctzl(~taken);
  return &scenario->steps[at];
}

const byte *temporary(const void *bytes, int size) {
  static int used;
  if (used + size > RING_BYTES) {
    used = 0;
  }
  used += size;
  return memmove(ring + used - size, bytes, size);
}

void keep_bytes(struct scenario *scenario) {
  for (struct step *step = scenario->steps; step < scenario->steps + scenario->count; step++) {
    FOR_PARAMETERS(step) {
      struct argument *each = &step->arguments[k];
      if ((size_t)(each->bytes - ring) < sizeof ring) {
        each->bytes = memcpy(share(each->size), each->bytes, each->size);
      }
    }
  }
}

struct entry *pack(struct scenario *scenario) {
  struct entry *entry = share(sizeof *entry);
  size_t size = 0;
  keep_bytes(scenario);
  for (int i = 0; i < scenario->count; i++) {
    size += packed_size(&scenario->steps[i]);
  }
  entry->steps = share(size);
  for (byte *at = entry->steps; entry->count < scenario->count; at += packed_size((void *)at)) {
    copy_step((void *)at, &scenario->steps[entry->count++]);
  }
  return entry;
}

void unpack(struct scenario *scenario, const struct entry *entry) {
  byte *at = entry->steps;
  for (scenario->count = 0; scenario->count < entry->count; at += packed_size((void *)at)) {
    copy_step(&scenario->steps[scenario->count++], (void *)at);
  }
}
