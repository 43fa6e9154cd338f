/* A find is an image that reaches a wanted goal. It is trimmed first: a short test is cheap to
   confirm and easy to read. */
static uint32_t farkas_needed_goals[farkas_list_size], farkas_needed_count, farkas_trimming_runs;
static int farkas_image_is_short; /* so that trimming would be in vain */

/* Marks the wanted goals of the last run, and counts them. A faulty run must be the first to reach one. */
static uint32_t farkas_mark_needed_goals(void) {
  farkas_needed_count = 0;
  for (uint32_t i = 0; i < farkas_goal_count && farkas_ending != farkas_invalid; i++) {
    uint8_t *state = &farkas_campaign->goals[farkas_seen->goals[i]];
    if (*state & farkas_wanted && (farkas_ending == farkas_clean || !(*state & farkas_reached))) {
      *state |= farkas_needed;
      farkas_needed_goals[farkas_needed_count++] = farkas_seen->goals[i];
    }
  }
  return farkas_needed_count;
}

static int farkas_runs_alike(enum farkas_ending ending, uint32_t mark_limit) {
  farkas_execute(mark_limit);
  /* With hundreds of finds, trimming their long runs would take most of the time. */
  farkas_trimming_runs += 1 + farkas_marks * (1 + farkas_campaign->finder_count / 32) / 2000;
  uint32_t reached = 0;
  for (uint32_t i = 0; i < farkas_goal_count; i++) {
    reached += (farkas_campaign->goals[farkas_seen->goals[i]] & farkas_needed) != 0;
  }
  return farkas_ending == ending && reached == farkas_needed_count;
}

/* Keeps the last change of the image if its run ends alike and reaches the needed goals, perhaps with
   another checksum; else undoes it. */
static int farkas_keep_if_alike(enum farkas_ending ending, uint32_t mark_limit) {
  unsigned char *kept = farkas_spare_images[1];
  if (farkas_same(kept, farkas_image, farkas_image_size)) {
    return 0;
  }
  int alike = farkas_runs_alike(ending, mark_limit);
  uint8_t encoding = alike || farkas_mismatch.site < 0 ? 0 : farkas_campaign->sites[farkas_mismatch.site].encoding;
  if (encoding > 0 && farkas_fix_mismatch(encoding - 1u)) {
    alike = farkas_runs_alike(ending, mark_limit);
  }
  farkas_move(alike ? kept : farkas_image, alike ? farkas_image : kept, farkas_image_size);
  return alike;
}

/* Clears the fields of a range at once, or else those of its halves. Pointers stay as they are. */
static void farkas_clear_fields(uint32_t from, uint32_t to, enum farkas_ending ending, uint32_t mark_limit) {
  for (uint32_t i = from; i < to; i++) {
    const struct farkas_field *field = &farkas_fields[i];
    if (field->capacity > 0) {
      farkas_splice(field, 0, UINT32_MAX, 0);
    } else if (farkas_blocks[field->block].kind != farkas_pointer_block && field->length_of == 0) {
      farkas_clear(field, 0);
    }
  }
  if (!farkas_same(farkas_spare_images[1], farkas_image, farkas_image_size)
      && !farkas_keep_if_alike(ending, mark_limit) && to - from > 1
      && farkas_trimming_runs < farkas_most_trimming_runs / 2) {
    farkas_clear_fields(from, from + (to - from) / 2, ending, mark_limit);
    farkas_clear_fields(from + (to - from) / 2, to, ending, mark_limit);
  }
}

/* Removes the end of a sequence, then ever smaller parts of it. */
static void farkas_shorten(const struct farkas_field *field, enum farkas_ending ending, uint32_t mark_limit) {
  for (int anywhere = 0; anywhere < 2; anywhere++) {
    for (uint32_t size = farkas_length(farkas_image, field) / 2; size > 0; size /= 2) {
      uint32_t end = farkas_length(farkas_image, field);
      for (; end >= size && farkas_trimming_runs < farkas_most_trimming_runs; end -= size) {
        farkas_splice(field, end - size, size, 0);
        if (!farkas_keep_if_alike(ending, mark_limit) && !anywhere) {
          break;
        }
      }
    }
  }
}

/* Replaces the unprintable characters of a text. */
static void farkas_make_printable(const struct farkas_field *field, enum farkas_ending ending, uint32_t mark_limit) {
  for (uint32_t i = 0; field->kind == farkas_textual && i < farkas_length(farkas_image, field); i++) {
    for (const char *plain = "a0 "; *plain != 0 && farkas_trimming_runs < 2 * farkas_most_trimming_runs; plain++) {
      uint64_t character = farkas_get(farkas_image, field, i);
      if (character != 0 && (character < ' ' || character > '~')) {
        farkas_set(field, i, *plain);
        farkas_keep_if_alike(ending, mark_limit);
      }
    }
  }
}

static void farkas_write_find(void) {
  uint64_t counts = farkas_padded(4 * farkas_stub_count);
  uint64_t words = (8 + counts + farkas_padded(farkas_image_size)) / 4;
  uint32_t *to = farkas_recorder.words + farkas_recorder.shared->word_count;
  farkas_find_count++;
  if (farkas_recorder.shared->word_count + words <= farkas_recorder.trace_capacity) {
    to[0] = farkas_ending;
    to[1] = 0;
    farkas_move(to + 2, farkas_recorder.stub_counts, counts);
    farkas_move(to + 2 + counts / 4, farkas_image, farkas_image_size);
    farkas_recorder.shared->word_count += (uint32_t)words;
  }
}

/* Trims and reports the image of the last run. Afterwards the trimmed image is that of the last run. */
static void farkas_report(uint32_t mark_limit) {
  struct farkas_campaign *campaign = farkas_campaign;
  enum farkas_ending ending = farkas_ending;
  farkas_drop_unused_results();
  farkas_move(farkas_spare_images[1], farkas_image, farkas_image_size);
  farkas_trimming_runs = 0;
  if (ending != farkas_too_long && !farkas_image_is_short) {
    farkas_clear_fields(0, farkas_field_count, ending, mark_limit);
    for (uint32_t i = 0; i < farkas_field_count; i++) {
      farkas_shorten(&farkas_fields[i], ending, mark_limit);
      farkas_make_printable(&farkas_fields[i], ending, mark_limit);
    }
    farkas_execute(mark_limit);
  }
  for (uint32_t i = 0; i < farkas_needed_count; i++) {
    campaign->goals[farkas_needed_goals[i]] &= ~farkas_needed;
  }
  for (uint32_t i = 0; farkas_ending == farkas_clean && i < farkas_goal_count; i++) {
    uint32_t goal = farkas_seen->goals[i];
    if (campaign->goals[goal] & farkas_wanted) {
      campaign->goals[goal] &= ~farkas_wanted;
      campaign->reports[goal] += campaign->reports[goal] < 12;
      campaign->next_report[goal] = campaign->batch + (1u << 2 * campaign->reports[goal]) / 2;
    }
  }
  farkas_write_find();
}
