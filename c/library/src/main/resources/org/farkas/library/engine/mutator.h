/* Changes scenarios: it inserts, deletes and rewires their calls, and changes their arguments. */
#ifndef FARKAS_MUTATOR_H
#define FARKAS_MUTATOR_H

#include "base.h"
#include "run.h"
#include "scenario.h"

enum mutation {
  CHANGE,
  COMPARE,
  INSERT,
  APPEND,
  DELETE,
  REPLACE,
  DUPLICATE,
  MOVE,
  REPEAT,
  CROSS,
  SPLIT,
  FAIL,
  MUTATIONS
};

/* Notes the comparisons and effects of an entry, which guide its changes. */
void trace_parent(struct scenario *parent, const struct entry *entry);

/*
 * Inserts the last steps of another entry. They use this scenario's objects in place of those that
 * they lack.
 */
void cross(struct scenario *scenario, int at);

/* Changes a scenario that has no releases. trace_parent() must have seen its parent. */
void mutate(struct scenario *scenario, enum mutation mutation);

#endif
