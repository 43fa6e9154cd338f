#include "samples.h"

#include <string.h>

#include "feedback.h"
#include "input.h"
#include "language.h"
#include "random.h"
#include "values.h"

enum {
  MAX_SAMPLE_BYTES = 1 << 20, /* ProjectTexts.java has the same limit. */
  WORK_PER_SAMPLE_BYTE = 16,
  LONG_SAMPLE_BYTES = 16 << 10,
  WINDOW_BYTES = 16, /* One change stays within so many bytes. */
  HEADER_BYTES = 1024, /* Most formats describe their contents within so many bytes. */
  NEAR_BYTES = 64,
  RUNS_PER_ENTRY = 30, /* Shrinking and checking a new entry take about so many runs. */
};

/* Long samples get at least and at most this share of the work. */
#define LEAST_SHARE 0.05
#define MOST_SHARE 0.9

/* Work and gains count for about so much further work. */
#define MEMORY_WORK 1e8

/* Each kind of scenario counts as having this gain for this work, beside its real ones. */
#define PRIOR_GAINS 0.5
#define PRIOR_WORK 1e7

/* This is what the worker has lately done without long samples, and with them. */
static struct {
  double work;
  double gains;
} recent[2];

static double all_work;

text contents_of(const struct argument *argument) {
  static byte edited[MAX_SAMPLE_BYTES + MAX_EDITS * MAX_ADDED];
  if (!argument->sample) {
    return (text){argument->bytes, argument->size};
  }
  text whole = seeds.files[argument->sample - 1];
  if (edit_count(argument) == 0) {
    return whole;
  }
  int size = MIN(whole.size, MAX_SAMPLE_BYTES);
  memcpy(edited, whole.bytes, size);
  for (int i = 0; i < edit_count(argument); i++) {
    struct edit edit = edit_at(argument, i);
    int at = MIN(edit.at, size);
    int removed = MIN(edit.removed, size - at);
    if (removed != edit.size) {
      memmove(edited + at + edit.size, edited + at + removed, size - at - removed);
    }
    memcpy(edited + at, edit.added, edit.size);
    size += edit.size - removed;
  }
  return (text){edited, size};
}

int takes_sample(const struct step *step, int k) {
  const struct parameter *parameter = parameter_of(step, k);
  if (!seeds.file_count || !has_bytes(step, k)) {
    return 0;
  }
  return step->arguments[k].mode == IN_FILE
         || (library.types[parameter->type].size == 1 && !parameter->elements
             && (language.is_cpp || !parameter->by_value) && !parameter->was_cell
             && !lists_elements(operation_of(step))
             && (parameter->partner < 0 || parameter_of(step, parameter->partner)->bits >= 32));
}

void choose_sample(struct argument *argument) {
  int index = below(seeds.file_count);
  *argument = (struct argument){.mode = argument->mode,
                                .sample = 1 + (one_in(2) ? index : MIN(index, below(index + 1)))};
}

void add_edit(struct argument *argument, int at, int removed, const void *added, int size) {
  byte all[MAX_EDITS * sizeof(struct edit)];
  struct edit edit = {.at = at, .removed = removed, .size = MIN(size, MAX_ADDED)};
  if (edit_count(argument) < MAX_EDITS && (removed > 0 || size > 0)) {
    memcpy(edit.added, added, edit.size);
    memcpy(mempcpy(all, argument->bytes, argument->size), &edit, sizeof edit);
    argument->size += sizeof edit;
    argument->bytes = temporary(all, argument->size);
  }
}

void remove_edit(struct argument *argument, int index) {
  byte all[MAX_EDITS * sizeof(struct edit)];
  int start = index * sizeof(struct edit);
  argument->size -= sizeof(struct edit);
  memcpy(mempcpy(all, argument->bytes, start), argument->bytes + start + sizeof(struct edit),
         argument->size - start);
  argument->bytes = temporary(all, argument->size);
}

static int choose_offset(const struct argument *argument, int size) {
  if (edit_count(argument) > 0 && one_in(3)) {
    int near = edit_at(argument, below(edit_count(argument))).at + below(NEAR_BYTES);
    return MIN(MAX(near - NEAR_BYTES / 2, 0), size);
  }
  return below(one_in(2) ? size : MIN(size, HEADER_BYTES));
}

/* Offsets in binary formats stay valid if a change keeps the size. */
static void change_window(struct argument *argument, const struct parameter *parameter,
                          text other) {
  text whole = contents_of(argument);
  int at = choose_offset(argument, whole.size);
  int size = MIN(1 + below(WINDOW_BYTES), whole.size - at);
  const byte *old = temporary(whole.bytes + at, size);
  struct argument window = {.size = size, .bytes = old};
  change_data(&window, parameter, other);
  int start = 0;
  int old_end = size;
  int new_end = window.size;
  while (start < MIN(old_end, new_end) && old[start] == window.bytes[start]) {
    start++;
  }
  while (MIN(old_end, new_end) > start && old[old_end - 1] == window.bytes[new_end - 1]) {
    old_end--;
    new_end--;
  }
  int added = MIN(new_end - start, MAX_ADDED);
  int removed = added > 0 && !one_in(4) ? MIN(added, whole.size - at - start) : old_end - start;
  add_edit(argument, at + start, removed, window.bytes + start, added);
}

void change_sample(struct argument *argument, const struct parameter *parameter, text other) {
  if (one_in(24)) {
    choose_sample(argument);
  } else if (one_in(24)) {
    int size = contents_of(argument).size;
    int at = choose_offset(argument, size);
    add_edit(argument, at, size - at, 0, 0);
  } else if (edit_count(argument) == MAX_EDITS || (edit_count(argument) > 0 && one_in(16))) {
    remove_edit(argument, below(edit_count(argument)));
  } else {
    change_window(argument, parameter, other);
  }
}

void grant_work_for(const struct argument *argument) {
  if (argument->sample) {
    long more = (long)WORK_PER_SAMPLE_BYTE * seeds.files[argument->sample - 1].size;
    feedback.work_limit += more;
    run.granted_work += more;
  }
}

/* The search also has the paragraphs of a text as short samples, which run much faster. */
static int is_long(text sample) {
  return sample.size > LONG_SAMPLE_BYTES
         || !memchr(sample.bytes, 0, MIN(sample.size, HEADER_BYTES));
}

long long_sample_bytes(const struct scenario *scenario) {
  long bytes = 0;
  for (int i = 0; i < scenario->count && seeds.file_count; i++) {
    FOR_PARAMETERS(&scenario->steps[i]) {
      int number = scenario->steps[i].arguments[k].sample;
      bytes += number && is_long(seeds.files[number - 1]) ? seeds.files[number - 1].size : 0;
    }
  }
  return bytes;
}

void note_sample_work(int has_long, long work, int has_paid) {
  double kept = MEMORY_WORK / (MEMORY_WORK + work);
  for (int i = 0; i < COUNT(recent); i++) {
    recent[i].work *= kept;
    recent[i].gains *= kept;
  }
  recent[has_long].work += work;
  recent[has_long].gains += has_paid;
  all_work += work;
}

int is_time_for_long_samples(long bytes) {
  double without = (recent[0].gains + PRIOR_GAINS) / (recent[0].work + PRIOR_WORK);
  double with = (recent[1].gains + PRIOR_GAINS) / (recent[1].work + PRIOR_WORK);
  double share = MIN(MAX(with / (with + without), LEAST_SHARE), MOST_SHARE);
  double for_entry = (double)RUNS_PER_ENTRY * WORK_PER_SAMPLE_BYTE * bytes;
  return recent[1].work <= share * (recent[0].work + recent[1].work)
         && for_entry <= share * (all_work + for_entry);
}
