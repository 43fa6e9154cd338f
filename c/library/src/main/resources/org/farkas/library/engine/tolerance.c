#include "tolerance.h"

#include <string.h>

#include "feedback.h"
#include "findings.h"
#include "run.h"

struct tolerance tolerance;

void on_passed(struct passed_fault *fault) {
  fault->step = run.step;
  fault->failures = run.failures;
  fault->oddities = run.oddities;
}

/* A path in the code can have many spellings. The trial of the suite compares the whole path. */
static int is_tolerated(const struct passed_fault *fault) {
  for (struct site *each = tolerance.sites; each < tolerance.sites + tolerance.count; each++) {
    if (each->kind == fault->kind && (!each->line || each->line == fault->where->line)
        && (!*each->file || strcmp(basename(each->file), basename(fault->where->file)) == 0)) {
      return 1;
    }
  }
  return 0;
}

void judge_passed_faults(void) {
  for (struct passed_fault *each = passed.all; each < passed.all + passed.count; each++) {
    if (each->code == tolerance.examined || !is_tolerated(each)) {
      tolerance.blocker = each;
      run.fault = PASSED;
      run.step = each->step;
      run.failures = each->failures;
      run.oddities = each->oddities;
      memset(run.frames, 0, sizeof run.frames);
      run.frames[0] = each->code;
      return;
    }
  }
}

void report_tolerated_faults(const struct scenario *scenario) {
  static struct scenario same;
  struct passed all = passed;
  for (int i = 0; i < all.count; i++) {
    /* All compilers give these the expected meaning. */
    if (all.all[i].kind == PASSED_NULL_PLUS_ZERO || all.all[i].kind == PASSED_OFFSET_OF_NULL) {
      continue;
    }
    copy(&same, scenario);
    tolerance.examined = all.all[i].code;
    if (!execute(&same, QUICK) && run.step < same.count && is_ordinary_fault(&same)) {
      same.count = run.step + 1;
      keep_fault(&same);
    }
    tolerance.examined = 0;
  }
}
