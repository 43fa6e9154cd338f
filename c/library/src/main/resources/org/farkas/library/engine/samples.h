/*
 * Data that is too long for a test. Such an argument names a file of the project, and its bytes
 * are a list of edits to it.
 */
#ifndef FARKAS_SAMPLES_H
#define FARKAS_SAMPLES_H

#include "scenario.h"

enum { MAX_EDITS = 24, MAX_ADDED = 23 };

/* It replaces some bytes. Its offset counts after the edits before it. */
struct edit {
  int at;
  int removed;
  byte size;
  byte added[MAX_ADDED];
};

/* Returns the data of any argument. That of a sample lasts until the next call. */
text contents_of(const struct argument *argument);

/* Tells whether a parameter can take a sample. */
int takes_sample(const struct step *step, int k);

/* Gives an argument a sample without edits. Shorter ones are more likely. */
void choose_sample(struct argument *argument);

/* Does nothing if the argument has too many edits. */
void add_edit(struct argument *argument, int at, int removed, const void *added, int size);

void remove_edit(struct argument *argument, int index);

/* Changes a small part of a sample, as change_data() changes other data. */
void change_sample(struct argument *argument, const struct parameter *parameter, text other);

/* Lets the current run do more work, because it has so much data. */
void grant_work_for(const struct argument *argument);

/* Returns the size of all long samples among the arguments. */
long long_sample_bytes(const struct scenario *scenario);

/*
 * Notes the work for a scenario with or without such a sample, and whether it has paid. One run
 * with it can take as long as a thousand others.
 */
void note_sample_work(int has_long, long work, int has_paid);

/*
 * Tells whether long samples have lately had less work than their yield earns them, and whether
 * that share of the search so far pays for one entry with so many bytes.
 */
int is_time_for_long_samples(long bytes);

static inline int edit_count(const struct argument *argument) {
  return argument->size / sizeof(struct edit);
}

static inline struct edit edit_at(const struct argument *argument, int index) {
  struct edit edit;
  __builtin_memcpy(&edit, argument->bytes + index * sizeof edit, sizeof edit);
  return edit;
}

#endif
