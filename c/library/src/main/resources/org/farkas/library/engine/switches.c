#include "switches.h"

#include "faults.h"
#include "feedback.h"

struct switches switches;
EXPORTED int farkas_mutating;

void prepare_switches(void) {
  switches.nearness = calloc(switches.mutant_count, 1);
  switches.killed = calloc(switches.mutant_count, sizeof *switches.killed);
  switches.reached = calloc(switches.mutant_count, sizeof *switches.reached);
}

/* The second copy asks this at each mutant. */
EXPORTED _Bool __farkas_switch_on(int number) {
  if (!run.active) {
    return 0;
  }
  if (++run.work > feedback.work_limit) {
    fail(UNUSABLE, 0);
  }
  if (number == switches.active) {
    return 1;
  }
  if (switches.active == NO_MUTANT && number < switches.mutant_count
      && !switches.mutants[number].is_killed) {
    if (!switches.nearness[number]) {
      switches.nearness[number] = 1 << REACHED;
      switches.reached[switches.reached_count++] = number;
    }
    switches.before_comparison[switches.before_count++ % COUNT(switches.before_comparison)] =
        number;
  }
  return 0;
}
