#include "stability.h"

#include "feedback.h"
#include "heap.h"
#include "items.h"
#include "leaks.h"
#include "model.h"
#include "objects.h"
#include "purity.h"
#include "random.h"
#include "run.h"

enum { MUTING_ROUNDS = 5, TRIED_ADDRESSES = 16 };

struct observations expected;

static uint64_t coverage_hash(void) {
  uint64_t sum = 0;
  for (int i = 0; i < run.touched_count; i++) {
    sum += feedback.touched[i] < library.slot_count ? mix(feedback.touched[i] + 1) : 0;
  }
  return sum;
}

int is_repeated(const struct observation *one, const struct observations *others) {
  for (const struct observation *each = others->all; each < others->all + others->count; each++) {
    if (each->step == one->step && each->id == one->id && each->part == one->part
        && each->kind == one->kind && each->shown.sum == one->shown.sum) {
      return 1;
    }
  }
  return 0;
}

static void mute(struct scenario *scenario, int id, int part) {
  for (struct step *step = scenario->steps; step < scenario->steps + scenario->count; step++) {
    step->muted |= (uint64_t)(step->id == id) << part;
  }
}

int execute_observed(struct scenario *scenario, enum variation variation) {
  for (int round = 0; round < MUTING_ROUNDS; round++) {
    if (execute(scenario, variation)) {
      return 1;
    }
    if (!observer.viewed) {
      return 0;
    }
    mute(scenario, observer.viewed->id, observer.viewed->part);
  }
  return 0;
}

/* A row can do without a view or an output, but not without what a call returns or throws. */
static int is_essential(const struct scenario *scenario, const struct observation *one) {
  int is_number = one->kind == SHOWS_VALUE && one->part == RESULT && one->step < scenario->count
                  && scenario->steps[one->step].id == one->id
                  && parameter_of(&scenario->steps[one->step], RESULT)->role != OBJECT;
  return is_number || (one->kind >= SHOWS_PRESENCE && one->kind <= SHOWS_CALLS);
}

/* Returns how many observations of the last run it has muted, or -1 if one of them is essential. */
static int mute_varying(struct scenario *scenario) {
  int count = 0;
  for (struct observation *each = observer.current->all;
       each < observer.current->all + observer.current->count; each++) {
    if (!is_repeated(each, &observer.by_variation[SECOND])
        || !is_repeated(each, &observer.by_variation[ZEROS])) {
      if (is_essential(scenario, each) && count == 0) {
        return -1;
      }
      mute(scenario, each->id, each->part);
      count++;
    }
  }
  return count;
}

int is_stable(struct scenario *scenario) {
  int count = scenario->count;
  for (int round = 0; round < MUTING_ROUNDS; round++) {
    uint64_t coverage = 0;
    int has_same_path = 1;
    for (int variation = ZEROS; variation >= FIRST; variation--) {
      purity.learns = variation == FIRST;
      int passes =
          execute_observed(scenario, variation) && scenario->count == count && leaked_blocks() == 0;
      purity.learns = 0;
      if (!passes) {
        return 0;
      }
      has_same_path &= variation == ZEROS || coverage == coverage_hash();
      coverage = coverage_hash();
    }
    int muted = mute_varying(scenario);
    if (muted <= 0) {
      return muted == 0 && has_same_path;
    }
  }
  return 0;
}

/*
 * A table that hashes pointers may look stable in three layouts, but not in many. Nor does any of
 * the three give an uninitialised real number a large negative value, or NaN.
 */
int ignores_addresses(struct scenario *scenario) {
  int same = execute(scenario, FIRST);
  uint64_t path = run.path;
  expect_last_run();
  for (int i = 1; i <= TRIED_ADDRESSES && same; i++) {
    heap.address_shift = mix(i) % (3 * ITEMS);
    enum variation variation = i == 1 ? GCC_FILL : i == 2 ? CLANG_FILL : FIRST;
    same = execute(scenario, variation) && run.path == path && !missed_observation();
  }
  heap.address_shift = 0;
  return same;
}

void expect_last_run(void) {
  memcpy(&expected, observer.current,
         (byte *)&observer.current->all[observer.current->count] - (byte *)observer.current);
}

const struct observation *missed_observation(void) {
  for (int i = 0; i < expected.count; i++) {
    if (!is_repeated(&expected.all[i], observer.current)) {
      return &expected.all[i];
    }
  }
  for (const struct observation *each = observer.current->all;
       each < observer.current->all + observer.current->count; each++) {
    if ((each->kind == SHOWS_THROWS || each->kind == SHOWS_CALLS)
        && !is_repeated(each, &expected)) {
      return each;
    }
  }
  return 0;
}
