/*
 * Searches the states of an event loop: a unit that keeps asking a stub for a number, and holds its
 * state in a few variables. At each call of the stub, the search stores the variables, puts those of
 * a waiting state in their place, and answers with the next event. So no sequence is run twice.
 *
 * Local variables and the heap are not restored. A step that reaches a new goal therefore only
 * proposes its sequence of events, which is then run from the start like any other image.
 */

enum { farkas_most_state_bytes = 1024, farkas_most_wrong_proposals = 16, farkas_leading_finds = 8 };

static uint64_t farkas_state_size, farkas_state_work_limit;

/* Exchanges the variables with a stored state, in one direction. */
static void farkas_copy_state(uint32_t node, int store) {
  unsigned char *state = farkas_campaign->states.bytes + node * farkas_state_size;
  for (const struct farkas_variable *each = farkas_variables; each < farkas_variables + farkas_variable_count; each++) {
    farkas_move(store ? state : each->address, store ? each->address : state, each->size);
    state += farkas_padded(each->size);
  }
}

/* Keeps the sign and the three leading bits. */
static uint32_t farkas_rounded(int32_t word) {
  uint32_t size = word < 0 ? -(uint32_t)word : (uint32_t)word;
  uint32_t dropped = 29 - __builtin_clz(size | 4);
  return 2 * (size >> dropped << dropped) + (word < 0);
}

/* Queues the variables as the state after the current step, if it is new. It waits the longer, the more
   states have had about the same values. */
static void farkas_add_state(void) {
  struct farkas_states *all = &farkas_campaign->states;
  uint32_t node = all->count + 1, depth = all->nodes[all->current].depth + (all->count > 0);
  if (node >= farkas_most_states || (node + 1) * farkas_state_size > sizeof all->bytes
      || depth >= farkas_fields[all->field].capacity) {
    return;
  }
  farkas_copy_state(node, 1);
  uint64_t exact = 0, rough = 0;
  for (uint64_t at = 0; at < farkas_state_size; at += 4) {
    uint32_t word = *(const farkas_count *)(all->bytes + node * farkas_state_size + at);
    exact = ((exact ^ exact >> 29) + word + 1) * UINT64_C(0x9e3779b97f4a7c15);
    rough = ((rough ^ rough >> 29) + farkas_rounded((int32_t)word) + 1) * UINT64_C(0x9e3779b97f4a7c15);
  }
  uint32_t *seen = &all->seen[(exact >> 40) % farkas_most_states];
  uint32_t bits = 1u << (exact >> 35 & 31) | 1u << (exact >> 30 & 31) | 1u << (exact >> 25 & 31);
  if ((*seen & bits) != bits) {
    *seen |= bits;
    uint8_t *similar = &all->similar[(rough >> 40) % farkas_most_states];
    *similar += *similar < 255;
    uint32_t queue = 31 - __builtin_clz(*similar);
    all->nodes[node] = (struct farkas_node){all->current, 0, (uint16_t)depth, (uint16_t)all->event};
    *(all->first[queue] == 0 ? &all->first[queue] : &all->nodes[all->last[queue]].next) = node;
    all->last[queue] = all->count = node;
  }
}

static int farkas_reached_new_goal(void) {
  for (uint32_t i = 0; i < farkas_goal_count; i++) {
    if (!(farkas_campaign->goals[farkas_seen->goals[i]] & farkas_reached)) {
      return 1;
    }
  }
  return 0;
}

/* Ends one step and begins the next; returns its event. */
static const void *farkas_next_event(uint64_t call) {
  struct farkas_states *all = &farkas_campaign->states;
  if (call > 0 || all->count == 0) {
    farkas_add_state();
  }
  farkas_work += 100 + 2 * farkas_state_size + 6 * (uint64_t)farkas_marks;
  farkas_marks = 0;
  if (farkas_reached_new_goal() || (call > 0 && farkas_work >= farkas_state_work_limit)) {
    farkas_end_as(farkas_clean);
  }
  if (all->current == 0 || ++all->event >= all->event_count) {
    uint32_t queue = 0;
    while (queue + 1 < farkas_state_queues && all->first[queue] == 0) {
      queue++;
    }
    all->event = 0;
    all->current = all->first[queue];
    all->first[queue] = all->nodes[all->current].next;
    if (all->current == 0) {
      farkas_end_as(farkas_clean);
    }
  }
  farkas_copy_state(all->current, 0);
  return &all->events[all->event];
}

/* Adds the numbers after which an image has gone on. Returns the new count, which may be too large. */
static uint32_t farkas_collect_events(unsigned char *image, const struct farkas_field *field, uint64_t *events, uint32_t count) {
  for (uint32_t at = 1; at < farkas_length(image, field) && count <= farkas_most_events; at++) {
    uint32_t known = 0;
    for (events[count] = farkas_get(image, field, at - 1); events[known] != events[count];) {
      known++;
    }
    count += known == count;
  }
  return count;
}

/* Adds the neighbours of events after which the unit goes on too. Returns the new count. */
static uint32_t farkas_probe_events(const struct farkas_field *field, uint64_t *events, uint32_t count) {
  for (uint32_t i = 0; i < 2 * count && count < farkas_most_events / 2; i++) {
    farkas_splice(field, 0, UINT32_MAX, 2);
    farkas_set(field, 0, events[i / 2] + (i % 2 == 0 ? 1 : -1));
    farkas_execute(farkas_campaign->most_marks);
    if (farkas_recorder.stub_counts[farkas_blocks[field->block].address] > 1) {
      count = farkas_collect_events(farkas_image, field, events, count);
    }
  }
  return count;
}

/* Starts the search if the run of an entry has used up a sequence of events. More events start it again. */
static void farkas_look_for_event_loop(uint32_t entry) {
  struct farkas_states *all = &farkas_campaign->states;
  if (farkas_state_size == 0 || farkas_state_size > farkas_most_state_bytes || farkas_live_sequence_count != 1
      || farkas_precondition != 0 || all->too_many_events) {
    return;
  }
  const struct farkas_field *field = &farkas_fields[farkas_live_sequences[0]];
  const struct farkas_block *block = &farkas_blocks[field->block];
  uint32_t length = farkas_length(farkas_image, field);
  if (block->kind == farkas_result_block && field->kind != farkas_floating && length > 2
      && farkas_recorder.stub_counts[block->address] >= length) {
    uint64_t events[farkas_most_events + 1];
    farkas_move(events, all->events, sizeof all->events);
    uint32_t count = all->event_count;
    for (; all->scanned < farkas_campaign->entry_count; all->scanned++) {
      farkas_read_entry(&farkas_campaign->entries[all->scanned], farkas_spare_images[1]);
      count = farkas_collect_events(farkas_spare_images[1], field, events, count);
    }
    if (count > all->event_count && count > 1 && count <= farkas_most_events) {
      count = farkas_probe_events(field, events, count);
      farkas_fill(all, 0, __builtin_offsetof(struct farkas_states, nodes));
      farkas_move(all->events, events, count * sizeof *events);
      all->event_count = count;
      all->field = farkas_live_sequences[0];
      all->entry = entry;
      all->active = 1;
    }
    all->too_many_events = count > farkas_most_events;
    all->active &= !all->too_many_events;
  }
}

/* Whether the search has found so much that it gets most batches for itself. */
static int farkas_states_lead(void) {
  const struct farkas_states *all = &farkas_campaign->states;
  return all->active && all->finds >= farkas_leading_finds && farkas_campaign->batch % 16 != 0
      && farkas_campaign->batch - all->last_batch < all->finds;
}

/* Goes on with the search for so much work. */
static void farkas_search_states(uint64_t work) {
  struct farkas_states *all = &farkas_campaign->states;
  const struct farkas_field *field = &farkas_fields[all->field];
  farkas_state_work_limit = farkas_work + work;
  while (all->active && !farkas_batch_is_over(farkas_state_work_limit)) {
    farkas_read_entry(&farkas_campaign->entries[all->entry], farkas_image);
    farkas_event_block = &farkas_blocks[field->block];
    farkas_execute(farkas_campaign->most_marks);
    farkas_event_block = 0;
    if (all->current != 0 && farkas_reached_new_goal()) {
      const struct farkas_node *node = &all->nodes[all->current];
      farkas_splice(field, 0, UINT32_MAX, node->depth + 1u);
      farkas_set(field, node->depth, all->events[all->event]);
      for (; node->depth > 0; node = &all->nodes[node->parent]) {
        farkas_set(field, node->depth - 1u, all->events[node->event]);
      }
      uint32_t finders = farkas_campaign->finder_count;
      farkas_image_is_short = 1;
      farkas_try(farkas_most_fuzzed_marks);
      farkas_image_is_short = 0;
      ++*(farkas_campaign->finder_count > finders ? &all->finds : &all->wrong);
      all->last_batch = farkas_campaign->batch;
    }
    all->active = all->current != 0 && all->wrong < farkas_most_wrong_proposals + all->finds;
  }
}
