#include "stability.h"

#include "feedback.h"
#include "leaks.h"
#include "model.h"
#include "objects.h"
#include "observations.h"
#include "purity.h"
#include "random.h"
#include "run.h"
#include "scenario.h"

/* The first bytes of an observation say what it is about, and the next one is its kind. */
enum { SUBJECT_BYTES = __builtin_offsetof(struct observation, kind) };

static uint64_t coverage_hash(void) {
  uint64_t sum = 0;
  for (int i = 0; i < run.touched_count; i++) {
    sum += feedback.touched[i] < library.slot_count ? mix(feedback.touched[i] + 1) : 0;
  }
  return sum;
}

int is_repeated(const struct observation *one, const struct observations *others) {
  for (const struct observation *each = others->all; each < others->all + others->count; each++) {
    if (!memcmp(each, one, SUBJECT_BYTES + 1)) {
      return each->value == one->value && each->size == one->size
             && !memcmp(each->bytes, one->bytes, MIN(one->size, MAX_TEXT));
    }
  }
  return 0;
}

int is_seen(const struct observation *one, const struct observations *others) {
  for (int i = 0; i < others->count; i++) {
    if (!memcmp(&others->all[i], one, SUBJECT_BYTES) && others->all[i].kind != IS_NULL) {
      return 1;
    }
  }
  return 0;
}

int is_stable(struct scenario *scenario) {
  uint64_t coverage = 0;
  int count = scenario->count;
  int kept = 0;
  for (int variation = ZEROS; variation >= FIRST; variation--) {
    purity.learns = variation == FIRST;
    int passes = execute(scenario, variation) && scenario->count == count && leaked_blocks() == 0;
    purity.learns = 0;
    if (!passes || (variation != ZEROS && coverage != coverage_hash())) {
      return 0;
    }
    coverage = coverage_hash();
  }
  for (struct observation *each = observer.current->all;
       each < observer.current->all + observer.current->count; each++) {
    int is_result = each->part == RESULT && each->field == WHOLE;
    int is_zero = each->field != WHOLE && each->value == 0 && each->size == 0;
    if (!is_repeated(each, &observer.by_variation[SECOND])
        || !(is_zero || is_repeated(each, &observer.by_variation[ZEROS]))) {
      if (each->kind == CALLS || each->kind == THROWS || (is_result && each->kind < IS_TEXT)) {
        return 0;
      }
      struct object *object = find_object(each->id, RESULT);
      int type = object ? object->type : parameter_of(&scenario->steps[each->step], RESULT)->type;
      if (!is_result || library.types[type].is_shown
          || !is_seen(each, &observer.by_variation[SECOND])
          || !is_seen(each, &observer.by_variation[ZEROS])) {
        continue;
      }
      each->kind = NOT_NULL;
      each->size = 0;
    }
    observer.current->all[kept++] = *each;
  }
  observer.current->count = kept;
  return 1;
}
