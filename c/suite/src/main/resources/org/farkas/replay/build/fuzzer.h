/*
 * Coverage-guided fuzzing in one child of a build for searches. The corpus lies in the server's
 * memory, so it outlasts a crash. A batch ends after counted work, so its results do not depend on
 * the machine's speed. org.farkas.replay.run.NativeFuzzer writes the request.
 *
 * The answer is in the place of the trace: work, runs, entries that were added, then for each find
 * its ending, the calls of each stub (32 bits each, padded) and its image (padded).
 */
enum {
  farkas_first_marks = 20000,
  farkas_most_fuzzed_marks = 400000,
  farkas_most_finds = 48,
  farkas_most_crashes_in_a_row = 200,
  farkas_most_trimming_runs = 300
};

static struct farkas_totals {
  uint64_t work, runs, added;
} *farkas_totals;

static void (*farkas_precondition)(void **);
static const unsigned char *farkas_defaults;
static unsigned char *farkas_spare_images[2];
static uint32_t farkas_find_count, farkas_crashes_in_a_row;
static int farkas_heap_damaged;

static void *farkas_reserve(uint64_t size) {
  void *memory = farkas_map(0, size + 8, farkas_map_private | farkas_map_no_reserve);
  if (memory == 0) {
    farkas_die(farkas_end_memory);
  }
  return memory;
}

static void farkas_on_signal(int signal) {
  if (!farkas_fuzzing || signal == 26 /* SIGVTALRM */) {
    farkas_die(signal == 26 ? farkas_end_timeout : farkas_end_damaged);
  }
  farkas_heap_damaged |= signal == farkas_sigabrt; /* the unit's own abort() sends no signal */
  farkas_crashes_in_a_row++;
  farkas_work += 3000;
  farkas_end_as(farkas_faulty);
}

/* A crash ends only its run. A loop that passes no mark ends the batch after a second. */
static void farkas_catch_signals(void) {
  static const int signals[] = {4 /* ILL */, 5 /* TRAP */, 6 /* ABRT */, 7 /* BUS */, 8 /* FPE */, 11 /* SEGV */, 26};
  long stack[3] = {(long)farkas_reserve(1 << 16), 0, 1 << 16};
  long flags = 0x08000000 /* SA_ONSTACK */ | 0x40000000 /* SA_NODEFER */ | 0x04000000 /* SA_RESTORER */;
  long action[5] = {(long)farkas_on_signal, flags, (long)farkas_on_signal, 0, 0};
  long timer[4] = {0, 0, 1, 0};
  farkas_call2(__NR_sigaltstack, stack, 0);
  for (unsigned i = 0; i < sizeof signals / sizeof *signals; i++) {
    farkas_call4(__NR_rt_sigaction, signals[i], action, 0, 8);
  }
  farkas_call3(__NR_setitimer, 1 /* ITIMER_VIRTUAL */, timer, 0);
}

static __attribute__((noinline)) void farkas_call_unit(void) {
  volatile char gap[4096]; /* takes a small overflow of the unit's stack */
  gap[0] = 0;
  if (farkas_precondition != 0) {
    farkas_ending = farkas_invalid;
    farkas_precondition(farkas_arguments);
    if (!farkas_returned_true()) {
      return;
    }
    farkas_ending = farkas_clean;
    farkas_load_image();
  }
  farkas_wrapper(farkas_arguments);
  gap[0] = 1;
}

/* Runs the image. Its observations stay until the next run. */
static __attribute__((noinline)) void farkas_execute(uint32_t mark_limit) {
  for (uint32_t i = 0; i < farkas_edge_count && i < farkas_edge_space; i++) {
    farkas_seen->hits[farkas_seen->edges[i]] = 0;
  }
  for (uint32_t i = 0; i < farkas_goal_count; i++) {
    farkas_campaign->goals[farkas_seen->goals[i]] &= ~farkas_listed;
  }
  farkas_edge_count = farkas_goal_count = farkas_approach_count = farkas_previous = farkas_marks = 0;
  farkas_mismatch.site = -1;
  farkas_mark_limit = mark_limit;
  farkas_ending = farkas_clean;
  farkas_recorder.shared->undefined = 0;
  farkas_load_image();
  farkas_fuzzing = 1;
  if (__builtin_setjmp(farkas_run_end) == 0) {
    farkas_call_unit();
    farkas_crashes_in_a_row = 0;
  }
  farkas_fuzzing = 0;
  if (farkas_ending == farkas_clean && farkas_recorder.shared->undefined != 0) {
    farkas_ending = farkas_faulty;
  }
  farkas_work += 80 + 12 * (uint64_t)farkas_marks + 3 * farkas_edge_count;
  farkas_totals->work = farkas_work;
  farkas_totals->runs++;
}

/* Results that no call has asked for are no part of the input. */
static void farkas_drop_unused_results(void) {
  for (uint32_t i = 0; i < farkas_field_count; i++) {
    const struct farkas_field *field = &farkas_fields[i];
    const struct farkas_block *block = &farkas_blocks[field->block];
    if (block->kind == farkas_result_block
        && farkas_recorder.stub_counts[block->address] < farkas_length(farkas_image, field)) {
      farkas_splice(field, farkas_recorder.stub_counts[block->address], UINT32_MAX, 0);
    }
  }
}

static uint8_t farkas_class_of(uint8_t hits) {
  return hits < 4 ? 1 << (hits - 1) : hits < 8 ? 8 : hits < 16 ? 16 : hits < 32 ? 32 : hits < 128 ? 64 : 128;
}

/* Notes the distances of a clean run, for the entry that it may become; whether one is less. */
static int farkas_note_approaches(uint16_t entry) {
  int nearer = 0;
  for (uint32_t i = 0; i < farkas_approach_count; i++) {
    const struct farkas_approach *now = &farkas_seen->approaches[i];
    struct farkas_site *site = &farkas_campaign->sites[now->site];
    if (site->results == 0) {
      farkas_campaign->open_sites[farkas_campaign->site_count++ % farkas_site_space] = now->site;
    }
    nearer |= now->results & ~site->results;
    site->results |= now->results;
    for (int k = 0; k < 2; k++) {
      if (now->nearness[k] > site->nearness[k]) {
        site->nearness[k] = now->nearness[k];
        site->entry[k] = entry;
        nearer = 1;
      }
    }
  }
  return nearer;
}

/* Adds the image to the corpus if its run did something new. Of a faulty run only goals count. */
static void farkas_learn(void) {
  struct farkas_campaign *campaign = farkas_campaign;
  int clean = farkas_ending == farkas_clean, finds = 0, differs = campaign->entry_count == 0;
  uint8_t state = clean ? farkas_settled : farkas_reached;
  for (uint32_t i = 0; i < farkas_goal_count; i++) {
    finds |= state & ~campaign->goals[farkas_seen->goals[i]];
    campaign->goals[farkas_seen->goals[i]] |= state;
  }
  uint32_t share = finds ? 4 : 3; /* the last quarter is for new goals */
  if (campaign->entry_count >= farkas_most_entries / 4 * share
      || campaign->used_bytes + farkas_image_size + 8 > farkas_corpus_bytes / 4 * share) {
    return;
  }
  for (uint32_t i = 0; clean && i < farkas_edge_count && i < farkas_edge_space; i++) {
    uint16_t edge = farkas_seen->edges[i];
    uint8_t class = farkas_class_of(farkas_seen->hits[edge]);
    differs |= class & ~campaign->edges[edge];
    campaign->edges[edge] |= class;
  }
  if ((clean && farkas_note_approaches((uint16_t)campaign->entry_count)) || finds || differs) {
    farkas_drop_unused_results();
    farkas_move(campaign->bytes + campaign->used_bytes, farkas_image, farkas_image_size);
    if (finds) {
      campaign->finders[campaign->finder_count++] = (uint16_t)campaign->entry_count;
    }
    campaign->entries[campaign->entry_count] =
        (struct farkas_entry){campaign->used_bytes, farkas_image_size, farkas_marks};
    campaign->entry_count++;
    campaign->used_bytes += farkas_image_size;
    farkas_totals->added++;
    if (clean && 2 * farkas_marks > campaign->most_marks) {
      campaign->most_marks = 2 * farkas_marks < farkas_most_fuzzed_marks ? 2 * farkas_marks : farkas_most_fuzzed_marks;
    }
  }
}

#include "finds.h"

/* Runs the image, and keeps and reports it if it deserves that. */
static void farkas_try(uint32_t mark_limit) {
  farkas_execute(mark_limit);
  if (farkas_mark_needed_goals() > 0) {
    farkas_report(mark_limit);
  }
  farkas_learn();
}

/* After a run that failed a checksum: runs the image with the expected value in the place of the given one. */
static void farkas_repair(void) {
  int32_t failed = farkas_mismatch.site;
  struct farkas_site *site = &farkas_campaign->sites[failed];
  if (site->encoding == 0 && !farkas_one_in(8)) {
    return;
  }
  uint32_t how = site->encoding > 0 && !farkas_one_in(16) ? site->encoding - 1u : farkas_below(2 * farkas_encodings);
  if (farkas_fix_mismatch(how)) {
    farkas_try(farkas_campaign->most_marks);
    if (farkas_mismatch.site != failed) {
      site->encoding = site->encoding == 0 ? (uint8_t)(how + 1) : site->encoding;
    } else if (how + 1 == site->encoding && farkas_one_in(4)) {
      site->encoding = 0;
    }
  }
}

/* An entry that is nearest to a missing result of a comparison, found a goal, or is recent. */
static uint32_t farkas_choose_parent(void) {
  struct farkas_campaign *campaign = farkas_campaign;
  farkas_aim = -1;
  for (int aim = farkas_one_in(3); aim && campaign->site_count > 0;) {
    uint16_t *place = &campaign->open_sites[farkas_below(campaign->site_count) % farkas_site_space];
    if (farkas_is_open(*place)) {
      farkas_aim = *place;
      return campaign->sites[*place].entry[farkas_below(2)];
    }
    *place = campaign->open_sites[--campaign->site_count % farkas_site_space];
  }
  int finder = campaign->finder_count > 0 && farkas_one_in(2);
  uint32_t count = finder ? campaign->finder_count : campaign->entry_count;
  uint32_t chosen[2];
  for (int i = 0; i < 2; i++) {
    uint32_t place = count - 1 - farkas_below(farkas_one_in(2) ? count : 1 + count / (4 << farkas_below(4)));
    chosen[i] = finder ? campaign->finders[place] : place;
  }
  return chosen[campaign->entries[chosen[0]].marks / 4 > campaign->entries[chosen[1]].marks];
}

/* Accesses outside the arena are not observed. */
static int farkas_may_be_read(uint64_t address) {
  uint64_t at = address - farkas_arena_base;
  return at >= farkas_shadow_size || farkas_shadow[at] == farkas_accessed;
}

/* A pointer that was read may have been passed to the C library, which reads unobserved. */
static void farkas_follow_pointers(void) {
  for (const struct farkas_block *block = farkas_blocks; block < farkas_blocks + farkas_block_count; block++) {
    uint32_t choice = *(const farkas_count *)(farkas_image + block->offset);
    if (block->kind == farkas_pointer_block && choice < block->size && farkas_may_be_read(block->address)) {
      uint64_t at = farkas_pool[block->extra + choice] - farkas_arena_base;
      if (at < farkas_shadow_size && farkas_shadow[at] == farkas_inside) {
        farkas_shadow[at] = farkas_accessed;
      }
    }
  }
}

static int farkas_is_live(const struct farkas_field *field) {
  const struct farkas_block *block = &farkas_blocks[field->block];
  if (block->kind == farkas_result_block) {
    return farkas_recorder.stub_counts[block->address] > 0;
  }
  /* A bit-field is read with its neighbours. */
  int unobserved = farkas_holds_bytes(field) || field->bits < 8 * field->stride;
  if (block->kind == farkas_character_block || (unobserved && farkas_may_be_read(block->address))) {
    return 1;
  }
  uint64_t size = field->stride * (field->capacity > 0 ? field->capacity : 1);
  for (uint64_t i = 0; i < size; i += field->stride) {
    if (farkas_may_be_read(block->address + field->offset - block->offset + i)) {
      return 1;
    }
  }
  return 0;
}

/* Runs the image to learn which fields it reads and what it compares. */
static void farkas_study(void) {
  for (uint32_t i = 0; i < farkas_log_count; i++) {
    farkas_seen->logged[farkas_seen->log[i].site] = 0;
  }
  for (farkas_bits *word = (farkas_bits *)farkas_shadow; (unsigned char *)word < farkas_shadow + farkas_shadow_size; word++) {
    *word = (*word | *word >> 1) & UINT64_C(0x0101010101010101);
  }
  farkas_log_count = farkas_open_count = farkas_live_count = farkas_live_sequence_count = 0;
  farkas_logging = 1;
  farkas_execute(farkas_campaign->most_marks);
  farkas_logging = 0;
  farkas_follow_pointers();
  for (uint32_t i = 0; i < farkas_log_count; i++) {
    if (farkas_is_open(farkas_seen->log[i].site)) {
      farkas_open_operands[farkas_open_count++] = i;
    }
  }
  for (uint32_t i = 0; i < farkas_field_count; i++) {
    if (farkas_is_live(&farkas_fields[i])) {
      farkas_live[farkas_live_count++] = i;
      if (farkas_fields[i].capacity > 0) {
        farkas_live_sequences[farkas_live_sequence_count++] = i;
      }
    }
  }
  farkas_work += farkas_shadow_size / 8 + 10 * (farkas_field_count + (uint64_t)farkas_marks);
}

static int farkas_batch_is_over(uint64_t work_limit) {
  return farkas_work >= work_limit || farkas_find_count >= farkas_most_finds || farkas_heap_damaged
      || farkas_allocated_bytes > 256 << 20 || farkas_crashes_in_a_row > farkas_most_crashes_in_a_row;
}

/* An entry from before the format grew gets the default values of the new fields. */
static void farkas_read_entry(const struct farkas_entry *entry, unsigned char *image) {
  farkas_move(image, farkas_defaults, farkas_image_size);
  farkas_move(image, farkas_campaign->bytes + entry->start, entry->size);
}

#include "states.h"

static void farkas_fuzz_entry(const struct farkas_entry *entry, uint64_t work_limit) {
  unsigned char *parent = farkas_spare_images[0];
  farkas_read_entry(entry, parent);
  farkas_move(farkas_image, parent, farkas_image_size);
  farkas_study();
  farkas_look_for_event_loop((uint32_t)(entry - farkas_campaign->entries));
  uint64_t start = farkas_work;
  for (uint32_t i = 0; i < 256 && (i < 12 || farkas_work - start < 200000) && !farkas_batch_is_over(work_limit); i++) {
    farkas_move(farkas_image, parent, farkas_image_size);
    farkas_mutate();
    farkas_try(farkas_one_in(512) ? farkas_most_fuzzed_marks : farkas_campaign->most_marks);
    if (farkas_mismatch.site >= 0) {
      farkas_repair();
    }
  }
  uint64_t mutating = farkas_work - start < work_limit / 8 ? farkas_work - start : work_limit / 8;
  uint32_t finds = farkas_campaign->states.finds;
  farkas_search_states(mutating * (1 + (finds < farkas_leading_finds ? finds : farkas_leading_finds)) / 4);
}

/* A count, then so many items; returns the first. */
static const void *farkas_table(uint32_t *count, uint64_t item_size) {
  *count = (uint32_t)farkas_next();
  const void *items = farkas_cursor;
  farkas_cursor += farkas_padded(*count * item_size) / 8;
  return items;
}

static void farkas_read_format(void) {
  uint32_t count;
  farkas_defaults = farkas_table(&farkas_image_size, 1);
  farkas_blocks = farkas_table(&farkas_block_count, sizeof *farkas_blocks);
  farkas_fields = farkas_table(&farkas_field_count, sizeof *farkas_fields);
  farkas_pool = farkas_table(&count, sizeof *farkas_pool);
  farkas_words = farkas_table(&farkas_word_count, sizeof *farkas_words);
  farkas_image = farkas_reserve(farkas_image_size);
  farkas_spare_images[0] = farkas_reserve(farkas_image_size);
  farkas_spare_images[1] = farkas_reserve(farkas_image_size);
  farkas_live = farkas_reserve(4 * (3 * farkas_field_count + farkas_list_size));
  farkas_live_sequences = farkas_live + farkas_field_count;
  farkas_lengths = farkas_live_sequences + farkas_field_count;
  farkas_open_operands = farkas_lengths + farkas_field_count;
  for (uint32_t i = 0; i < farkas_field_count; i++) {
    if (farkas_fields[i].length_of > 0) {
      farkas_lengths[farkas_length_count++] = i;
    }
  }
  farkas_results = farkas_reserve(farkas_stub_count * sizeof *farkas_results);
  for (uint32_t i = 0; i < farkas_block_count; i++) {
    if (farkas_blocks[i].kind == farkas_result_block) {
      farkas_results[farkas_blocks[i].address] = &farkas_blocks[i];
    }
  }
}

/* A goal that is still wanted after its report was not confirmed: it waits longer each time. */
static void farkas_read_goals(void) {
  uint32_t count;
  farkas_decision_goals = farkas_next();
  farkas_row_goals = farkas_next();
  farkas_switches = farkas_table(&count, 3 * sizeof *farkas_switches);
  farkas_labels = farkas_table(&count, sizeof *farkas_labels);
  farkas_rows_of = farkas_table(&count, sizeof *farkas_rows_of);
  farkas_rows_of = count > 0 ? farkas_rows_of : 0;
  uint64_t goals = farkas_row_goals + (farkas_rows_of != 0 ? farkas_row_space : 0);
  for (uint32_t i = 0; i < goals && i < farkas_goal_space; i++) {
    farkas_campaign->goals[i] &= farkas_settled;
  }
  const uint64_t *wanted = farkas_table(&count, sizeof *wanted);
  for (uint32_t i = 0; i < count; i++) {
    if (farkas_campaign->next_report[wanted[i] % farkas_goal_space] <= farkas_campaign->batch) {
      farkas_campaign->goals[wanted[i] % farkas_goal_space] |= farkas_wanted;
    }
  }
}

static void farkas_prepare_memory(void) {
  unsigned char *pristine = farkas_pristine;
  for (uint64_t i = 0; i < farkas_variable_count; i++) {
    farkas_copy(pristine, farkas_variables[i].address, farkas_variables[i].size);
    pristine += farkas_padded(farkas_variables[i].size);
  }
  farkas_state_size = (uint64_t)(pristine - farkas_pristine);
  farkas_seen = farkas_reserve(sizeof *farkas_seen);
  farkas_shadow = farkas_reserve(farkas_arena_size);
  for (uint64_t i = 0; i < farkas_read_count; i++) {
    if (farkas_in_arena((void *)farkas_reads[2 * i])) {
      farkas_fill(farkas_shadow + (farkas_reads[2 * i] - farkas_arena_base), farkas_inside, farkas_reads[2 * i + 1]);
    }
  }
  farkas_shadow_size = farkas_arena_size;
}

static __attribute__((noreturn)) void farkas_fuzz(void) {
  struct farkas_campaign *campaign = farkas_campaign;
  farkas_totals = (struct farkas_totals *)(void *)farkas_recorder.words;
  *farkas_totals = (struct farkas_totals){0, 0, 0};
  farkas_recorder.shared->word_count = sizeof *farkas_totals / 4;
  campaign->batch++;
  campaign->most_marks = campaign->most_marks > 0 ? campaign->most_marks : farkas_first_marks;
  farkas_precondition = (void (*)(void **))farkas_next();
  farkas_text = (const uint16_t *)farkas_next();
  farkas_random_state = farkas_next();
  uint64_t work_limit = farkas_next();
  farkas_read_format();
  farkas_read_goals();
  farkas_prepare_memory();
  farkas_catch_signals();
  uint32_t seed_count;
  const unsigned char *seeds = farkas_table(&seed_count, farkas_padded(farkas_image_size));
  for (uint32_t i = 0; i < seed_count; i++) {
    farkas_move(farkas_image, seeds + i * farkas_padded(farkas_image_size), farkas_image_size);
    farkas_try(farkas_work < work_limit ? farkas_most_fuzzed_marks : campaign->most_marks);
  }
  if (farkas_states_lead()) {
    farkas_search_states(work_limit);
  }
  while (campaign->entry_count > 0 && farkas_field_count > 0 && !farkas_batch_is_over(work_limit)) {
    farkas_fuzz_entry(&campaign->entries[farkas_choose_parent() % farkas_most_entries], work_limit);
  }
  farkas_die(farkas_end_returned);
}
