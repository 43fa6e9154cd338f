#include "mutants.h"

#include "corpus.h"
#include "feedback.h"
#include "heap.h"
#include "language.h"
#include "leaks.h"
#include "model.h"
#include "mutator.h"
#include "objects.h"
#include "observations.h"
#include "output.h"
#include "random.h"
#include "release.h"
#include "run.h"
#include "scenario.h"
#include "shared.h"
#include "stability.h"
#include "switches.h"
#include "trimming.h"
#include "workers.h"

enum {
  MAX_VICTIMS = 6, /* One new test is trimmed for at most this many mutants. */
  MAX_KILLER_COST = 900,
  TRIES_PER_WITNESS = 12,
  TRIM_PICKS = 12, /* Trimming a new test may take the work of so many picks. */
  SURVIVOR_TRIES = 2000,
  SURVIVOR_CANDIDATES = 3,
  SWITCH_SLOWDOWN = 8, /* The switches multiply the work of a run by at most this. */
  /* A mutant hangs if it needs this many times the expected work, and the margin. */
  HANG_FACTOR = 4,
  HANG_MARGIN = 20000,
  FIRST_PERSISTENCE = 8,
  SEARCH_PERSISTENCE = 6,
  MAX_PERSISTENCE = 64,
};

/* This is the work of the run that has made the expected observations. */
static long expected_work;

/* The current scenario kills these mutants. */
static int victims[MAX_VICTIMS];
static int victim_count;

/* A trimmed scenario may have this many failed calls and oddities. */
static int allowed_flaws;

/* A mutant is tried less often after this many scenarios have reached it in the same way. */
static int persistence = FIRST_PERSISTENCE;
static long limit_millis;
static int most_killers;

void limit_mutants(long millis) {
  limit_millis = millis;
}

void pace_mutants(int is_late) {
  persistence = is_late ? MAX(persistence / 2, 1) : MIN(persistence + 1, MAX_PERSISTENCE);
}

/* One slow scenario may reach thousands of mutants, so the clock is read between them too. */
static int is_out_of_time(void) {
  return worker.unshared_work > WORK_PER_PICK && now_millis() > limit_millis;
}

static int run_mutant(const struct scenario *scenario, int number) {
  static struct scenario same;
  copy(&same, scenario);
  while (number == NO_MUTANT && switches.reached_count) {
    switches.nearness[switches.reached[--switches.reached_count]] = 0;
  }
  feedback.work_limit =
      number == NO_MUTANT ? SWITCH_SLOWDOWN * MAX_WORK : HANG_FACTOR * expected_work + HANG_MARGIN;
  farkas_mutating = 1;
  switches.active = number;
  int passes = execute(&same, FIRST) && same.count == scenario->count;
  farkas_mutating = 0;
  feedback.work_limit = MAX_WORK;
  return passes;
}

/*
 * Notes which mutants a scenario reaches. With `checked`, the last run has the checks of its test.
 */
static int reach_mutants(const struct scenario *scenario, int checked) {
  if (checked) {
    expect_last_run();
  }
  if (!run_mutant(scenario, NO_MUTANT)) {
    return 0;
  }
  if (!checked) {
    expect_last_run();
  }
  expected_work = run.work;
  return !missed_observation();
}

static int kills(const struct scenario *scenario, int number, int checks_leaks) {
  switches.mutants[number].is_running = 1;
  int passes = run_mutant(scenario, number);
  switches.mutants[number].is_running = 0;
  if (passes) {
    return missed_observation() || (language.suite_checks_leaks && checks_leaks && leaked_blocks());
  }
  /* Without sanitizers, a suite may not notice an invalid access. */
  return run.fault != OUT_OF_BOUNDS && run.fault != USE_AFTER_FREE && run.fault != BEYOND_ARGUMENT
         && run.fault != UNDEFINED && run.fault != PASSED;
}

static int is_worth_a_try(int number) {
  int worth = 0;
  for (int kind = 0; kind < NEARNESS_KINDS && !switches.mutants[number].is_running; kind++) {
    unsigned *tries = &switches.mutants[number].tries[kind];
    unsigned beyond = 1 + *tries / persistence;
    if (switches.nearness[number] >> kind & 1 && one_in(beyond * beyond * beyond)) {
      worth = 1;
      ++*tries;
    }
  }
  return worth;
}

static int is_near(int number) {
  return (switches.nearness[number] & (1 << EQUAL | 1 << ONE_MORE | 1 << ONE_LESS)) != 0;
}

/* The best witness of a mutant comes near to its limit, and is cheap. */
static int is_better_witness(int number, int cost) {
  const struct mutant *mutant = &switches.mutants[number];
  return !mutant->witness
         || (is_near(number) != mutant->is_near
                 ? is_near(number)
                 : cost < mutant->witness->cost - mutant->witness->cost / 4);
}

static void take_witness(int number, struct entry *entry) {
  switches.mutants[number].witness = entry;
  switches.mutants[number].is_near = is_near(number);
}

int challenge(struct scenario *scenario, struct kills *killed) {
  int checks_leaks = !keeps_blocks();
  int cost = cost_of(scenario);
  struct entry *entry = 0;
  *killed = (struct kills){0, switches.killed};
  if (!reach_mutants(scenario, 1)) {
    return 0;
  }
  for (int i = 0; i < switches.reached_count && !is_out_of_time(); i++) {
    int number = switches.reached[i];
    if (switches.mutants[number].is_killed || !is_worth_a_try(number)) {
      continue;
    }
    if (kills(scenario, number, checks_leaks)) {
      switches.mutants[number].is_killed = 1;
      killed->mutants[killed->count++] = number;
    } else if (is_better_witness(number, cost) && shared->used < ARENA_BYTES / 8 * 7) {
      entry = entry ?: pack(scenario);
      entry->cost = cost;
      take_witness(number, entry);
    }
  }
  return killed->count > 0;
}

static int kills_victims(struct scenario *scenario) {
  if (!execute(scenario, QUICK) || run.failures + run.oddities > allowed_flaws || leaked_blocks()
      || !reach_mutants(scenario, 0)) {
    return 0;
  }
  for (int i = 0; i < victim_count; i++) {
    if (!switches.nearness[victims[i]] || !kills(scenario, victims[i], 0)) {
      return 0;
    }
  }
  return 1;
}

/* Keeps the victims that the checks of a test would notice. */
static int confirm_victims(struct scenario *scenario) {
  int count = 0;
  if (!is_stable(scenario) || !reach_mutants(scenario, 1)) {
    return 0;
  }
  for (int i = 0; i < victim_count; i++) {
    if (switches.mutants[victims[i]].is_killed || !kills(scenario, victims[i], 0)) {
      continue;
    }
    victims[count++] = victims[i];
  }
  victim_count = count;
  return count;
}

static void add_killer(struct scenario *scenario) {
  if (!add_releases(scenario)) {
    return;
  }
  allowed_flaws = run.failures + run.oddities;
  if (!confirm_victims(scenario)) {
    return;
  }
  trim(scenario, kills_victims, TRIM_PICKS * WORK_PER_PICK);
  if (!ignores_addresses(scenario) || !confirm_victims(scenario) || !is_stable(scenario)) {
    return;
  }
  for (int i = 0; i < victim_count; i++) {
    switches.mutants[victims[i]].is_killed = 1;
  }
  struct kills killed;
  challenge(scenario, &killed);
  memcpy(killed.mutants + killed.count, victims, victim_count * sizeof *victims);
  killed.count += victim_count;
  if (execute(scenario, FIRST)) {
    print_row(scenario, NEXT(shared->killer_count), &killed);
  }
  shared->last_gain = now_millis();
}

/* Tries a scenario that lacks its releases. */
static void try_killer(struct scenario *scenario) {
  if (!scenario->count || !execute(scenario, QUICK) || run.oddities) {
    return;
  }
  int cost = cost_of(scenario);
  struct entry *entry = 0;
  if (cost % FAILURE_COST > MAX_KILLER_COST || !reach_mutants(scenario, 0)) {
    return;
  }
  victim_count = 0;
  for (int i = 0; i < switches.reached_count && victim_count < MAX_VICTIMS && !is_out_of_time();
       i++) {
    struct mutant *each = &switches.mutants[switches.reached[i]];
    /* An injected failure is worth only what no plain test reaches. */
    if (each->is_killed
        || (cost >= FAILURE_COST && each->witness && each->witness->cost < FAILURE_COST)) {
      continue;
    }
    if (!is_worth_a_try(switches.reached[i])) {
      continue;
    }
    if (is_better_witness(switches.reached[i], cost) && shared->used < ARENA_BYTES / 8 * 7) {
      entry = entry ?: pack(scenario);
      entry->cost = cost;
      take_witness(switches.reached[i], entry);
    }
    if (kills(scenario, switches.reached[i], 0)) {
      victims[victim_count++] = switches.reached[i];
    }
  }
  if (victim_count) {
    add_killer(scenario);
  }
}

/* Of a few survivors, returns the one whose witness was varied least. */
static struct mutant *pick_survivor(void) {
  struct mutant *best = 0;
  for (int tries = 0, found = 0; tries < SURVIVOR_TRIES && found < SURVIVOR_CANDIDATES; tries++) {
    struct mutant *each = &switches.mutants[below(switches.mutant_count)];
    if (each->is_killed || !each->witness) {
      continue;
    }
    if (found++ == 0 || each->turns < best->turns) {
      best = each;
    }
  }
  return best;
}

static void vary(struct entry *entry) {
  static struct scenario parent;
  static struct scenario child;
  trace_parent(&parent, entry);
  for (int i = 0; i < TRIES_PER_WITNESS; i++) {
    copy(&child, &parent);
    for (int more = i == 0 ? 0 : 1 + below(3); more > 0; more--) {
      enum mutation next = one_in(3) ? COMPARE : below(FAIL);
      mutate(&child, next);
    }
    /* Another entry's calls may show the effect. */
    if (i > 0 && one_in(3)) {
      cross(&child, child.count);
    }
    try_killer(&child);
  }
}

static void strengthen(void) {
  static struct scenario scenario;
  pid_t parent = getppid();
  shared->last_gain = now_millis();
  for (persistence = SEARCH_PERSISTENCE;
       getppid() == parent && shared->entry_count && shared->killer_count < most_killers;) {
    long now = now_millis();
    struct mutant *survivor = pick_survivor();
    if (!survivor || now >= limit_millis || now - shared->last_gain > limit_millis / 3) {
      return;
    }
    survivor->turns++;
    vary(survivor->witness);
    for (int i = 0; i < TRIES_PER_WITNESS / 2; i++) {
      unpack(&scenario, pick_entry());
      scenario.count = body_size(&scenario);
      try_killer(&scenario);
    }
  }
}

void revive_mutants(const struct json *command) {
  for (int i = 0; i < switches.mutant_count; i++) {
    switches.mutants[i] = (struct mutant){.is_killed = 1};
  }
  JSON_EACH(each, json_array(command, "mutants")) {
    switches.mutants[json_as_number(each)].is_killed = 0;
  }
  persistence = MAX_PERSISTENCE;
}

int search_killers(long millis, int most) {
  limit_millis = millis;
  most_killers = most;
  return switches.mutant_count && millis > 0 ? on_all_workers(strengthen) : 0;
}
