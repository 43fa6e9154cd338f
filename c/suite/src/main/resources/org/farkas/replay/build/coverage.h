/*
 * What the fuzzer observes of a run: goals, edges, the distances of comparisons and their operands.
 *
 * A goal is a number for an outcome: two for each condition, two for each decision, one for each
 * label of a switch, then hashes of the rows of decisions. An edge is a hash of two successive goals.
 * A site is a comparison in the program, known by its return address.
 */
enum {
  farkas_goal_space = 1 << 20,
  farkas_row_space = 1 << 17,
  farkas_edge_space = 1 << 16,
  farkas_site_space = 1 << 16,
  farkas_most_entries = 1 << 16,
  farkas_corpus_bytes = 48 << 20,
  farkas_list_size = 1 << 13,
  farkas_word_bytes = 32
};

/* The state of a goal. */
enum {
  farkas_reached = 1,
  farkas_reached_cleanly = 2,
  farkas_settled = farkas_reached | farkas_reached_cleanly,
  farkas_wanted = 4,
  farkas_listed = 8, /* in this run */
  farkas_needed = 16 /* by the input that is being trimmed */
};

enum farkas_ending { farkas_clean, farkas_faulty, farkas_too_long, farkas_invalid };

/* Two distances from a comparison's missing result: differing bits, and a logarithm of the difference. */
struct farkas_site {
  uint8_t results; /* a bit for each result that a clean run had */
  uint8_t nearness[2]; /* 255 minus the least distance */
  uint8_t encoding; /* that last repaired it, plus 1 */
  uint16_t entry[2]; /* that has the least distance */
};

enum { farkas_most_states = 1 << 18, farkas_most_events = 32, farkas_state_queues = 8 };

/* The search of states.h. States are numbered from 1. */
struct farkas_states {
  uint32_t active, too_many_events, finds, wrong;
  uint32_t entry, field; /* give the other inputs, and hold the events */
  uint32_t current, event, count, event_count;
  uint64_t events[farkas_most_events];
  uint32_t scanned; /* the entries whose events are known */
  uint32_t last_batch; /* that had a proposal */
  uint32_t first[farkas_state_queues], last[farkas_state_queues];
  uint32_t seen[farkas_most_states]; /* a Bloom filter */
  uint8_t similar[farkas_most_states];
  struct farkas_node {
    uint32_t parent, next; /* next in its queue */
    uint16_t depth, event;
  } nodes[farkas_most_states];
  unsigned char bytes[32 << 20];
};

/* What outlasts a batch. The server maps it; it starts as zeros. */
static struct farkas_campaign {
  uint32_t batch, most_marks, entry_count, used_bytes, site_count, finder_count;
  uint8_t goals[farkas_goal_space], reports[farkas_goal_space];
  uint32_t next_report[farkas_goal_space]; /* the first batch that may report the goal again */
  uint8_t edges[farkas_edge_space]; /* a bit for each class of hit counts */
  struct farkas_site sites[farkas_site_space];
  uint16_t open_sites[farkas_site_space];
  uint16_t finders[farkas_most_entries]; /* the entries that reached a new goal */
  struct farkas_entry {
    uint32_t start, size, marks;
  } entries[farkas_most_entries];
  unsigned char bytes[farkas_corpus_bytes];
  struct farkas_states states;
} *farkas_campaign;

enum farkas_operand_kind { farkas_integers, farkas_floats, farkas_strings };

struct farkas_operands {
  uint16_t site;
  uint8_t kind, constant; /* whether b is a literal */
  uint8_t size[2]; /* of strings */
  uint64_t a, b;
  unsigned char text[2][farkas_word_bytes];
};

/* What the current run has done. Private to the child. */
static struct farkas_observations {
  uint8_t hits[farkas_edge_space], logged[farkas_site_space];
  uint16_t last_logged[farkas_site_space];
  uint16_t edges[farkas_edge_space];
  uint32_t goals[farkas_list_size];
  struct farkas_approach {
    uint16_t site;
    uint8_t results, nearness[2];
  } approaches[farkas_list_size];
  struct farkas_operands log[farkas_list_size];
  uint32_t rows[farkas_goal_space / 2];
} *farkas_seen;

static uint32_t farkas_edge_count, farkas_goal_count, farkas_approach_count, farkas_log_count;
static uint32_t farkas_previous, farkas_mark_limit;
static int farkas_fuzzing, farkas_logging;
static enum farkas_ending farkas_ending;
static const struct farkas_block *farkas_event_block; /* while states are searched, which observes only goals */
static uint64_t farkas_work; /* in nanoseconds of a fast machine */
static uint64_t farkas_allocated_bytes;

/* The last comparison of two variables that were not equal: perhaps a checksum. */
static struct {
  uint64_t a, b;
  int32_t site;
} farkas_mismatch;

/* From the request. */
static uint64_t farkas_decision_goals, farkas_row_goals; /* the first of each kind */
static const uint64_t *farkas_rows_of; /* by condition: its decision plus 1, if rows are wanted */
static const uint64_t *farkas_switches; /* three numbers each: first label, count, default's goal */
static const struct farkas_label {
  int64_t low, high, goal;
} *farkas_labels; /* sorted within a switch */

static __attribute__((noreturn)) void farkas_end_run(void);

static __attribute__((noinline, noreturn)) void farkas_end_as(enum farkas_ending ending) {
  farkas_ending = ending;
  farkas_end_run();
}

static inline void farkas_count_mark(void) {
  if (++farkas_marks > farkas_mark_limit) {
    farkas_end_as(farkas_too_long);
  }
}

static inline void farkas_reach(uint32_t goal) {
  uint8_t *state = &farkas_campaign->goals[goal % farkas_goal_space];
  if (*state != farkas_settled && !(*state & farkas_listed) && farkas_goal_count < farkas_list_size) {
    *state |= farkas_listed;
    farkas_seen->goals[farkas_goal_count++] = goal % farkas_goal_space;
  }
}

static inline void farkas_pass_edge(uint32_t place) {
  uint32_t edge = (farkas_previous + place) % farkas_edge_space;
  uint8_t hits = farkas_seen->hits[edge];
  if (hits == 0) {
    farkas_seen->edges[farkas_edge_count++ % farkas_edge_space] = (uint16_t)edge;
  }
  farkas_seen->hits[edge] = hits + (hits < 255);
  farkas_previous = place * 40503u >> 3;
  farkas_count_mark();
}

static inline void farkas_pass(uint32_t goal) {
  farkas_reach(goal);
  if (farkas_event_block == 0) {
    farkas_pass_edge(goal);
  } else {
    farkas_count_mark();
  }
}

static inline void farkas_pass_condition(uint32_t mark) {
  if (farkas_rows_of != 0 && farkas_rows_of[mark >> 1] != 0) {
    uint32_t *row = &farkas_seen->rows[farkas_rows_of[mark >> 1] - 1];
    *row = (*row + mark + 1) * 2654435761u;
  }
  farkas_pass(mark);
}

static inline void farkas_pass_decision(uint32_t mark) {
  farkas_reach((uint32_t)farkas_decision_goals + mark);
  farkas_work += farkas_event_block == 0 ? 12 : 4;
  uint32_t row = farkas_rows_of == 0 ? 0 : farkas_seen->rows[mark >> 1];
  if (row != 0) {
    uint32_t goal = ((uint32_t)farkas_row_goals + (row >> 15) % farkas_row_space) % farkas_goal_space;
    if (farkas_campaign->reports[goal] == 0) {
      farkas_campaign->goals[goal] |= farkas_wanted;
    }
    farkas_reach(goal);
  }
}

static uint64_t farkas_random_state;

static uint64_t farkas_random(void) { /* SplitMix64 */
  uint64_t z = farkas_random_state += UINT64_C(0x9e3779b97f4a7c15);
  z = (z ^ z >> 30) * UINT64_C(0xbf58476d1ce4e5b9);
  z = (z ^ z >> 27) * UINT64_C(0x94d049bb133111eb);
  return z ^ z >> 31;
}

static uint32_t farkas_below(uint32_t bound) {
  return (uint32_t)((farkas_random() >> 32) * bound >> 32);
}

static int farkas_one_in(uint32_t cases) {
  return farkas_below(cases) == 0;
}

/* A place in the log. A site keeps its first operands, its last, and some of those between. */
static struct farkas_operands *farkas_log_operands(uint32_t site, enum farkas_operand_kind kind) {
  uint8_t *count = &farkas_seen->logged[site];
  if (farkas_log_count < farkas_list_size && (*count < 3 || (*count < 12 && farkas_one_in(*count)))) {
    ++*count;
    farkas_seen->last_logged[site] = (uint16_t)farkas_log_count++;
  }
  struct farkas_operands *operands = &farkas_seen->log[farkas_seen->last_logged[site]];
  operands->site = (uint16_t)site;
  operands->kind = kind;
  operands->constant = 0;
  return operands;
}

static void farkas_log_numbers(uint32_t site, int kind, uint64_t a, uint64_t b, int constant) {
  struct farkas_operands *operands = farkas_log_operands(site, kind);
  operands->a = a;
  operands->b = b;
  operands->constant = (uint8_t)constant;
}

/* Exact below 16, then three steps for each doubling or so. */
static inline uint32_t farkas_logarithm(uint64_t number) {
  uint32_t top = 63 - __builtin_clzll(number | 1);
  return number < 16 ? (uint32_t)number : 4 + 3 * top + (uint32_t)(number >> (top - 2) & 3) * 3 / 4;
}

static inline void farkas_approach(uint32_t site, int result, uint32_t bits, uint32_t far) {
  const struct farkas_site *known = &farkas_campaign->sites[site];
  struct farkas_approach now = {(uint16_t)site, (uint8_t)(1 << result), {255 - bits, 255 - far}};
  if (((now.results & ~known->results) || now.nearness[0] > known->nearness[0]
          || now.nearness[1] > known->nearness[1])
      && farkas_approach_count < farkas_list_size) {
    farkas_seen->approaches[farkas_approach_count++] = now;
  }
}

static inline int farkas_is_open(uint32_t site) {
  return farkas_campaign->sites[site].results != 3;
}

/* Flags of a comparison, as org.farkas.frontend.clang.nativecode.OperandRecording writes them. */
enum { farkas_order = 3, farkas_literal = 4, farkas_no_branch = 8 };

static inline void farkas_pass_integers(uint32_t site, uint64_t a, uint64_t b, int flags, int result) {
  if (farkas_is_open(site)) {
    int less = (flags & farkas_order) == 2 ? a < b : (int64_t)a < (int64_t)b;
    uint32_t bits = flags & farkas_order ? 0 : __builtin_popcountll(a ^ b);
    farkas_approach(site, result, bits, farkas_logarithm(less ? b - a : a - b));
  }
  if (!(flags & (farkas_order | farkas_literal)) && a != b) {
    farkas_mismatch.a = a;
    farkas_mismatch.b = b;
    farkas_mismatch.site = (int32_t)site;
  }
  if (farkas_logging) {
    farkas_log_numbers(site, farkas_integers, a, b, flags & farkas_literal);
  }
}

union farkas_double {
  double number;
  uint64_t bits;
};

static void farkas_pass_floats(uint32_t site, double a, double b, int flags, int result) {
  if (farkas_is_open(site)) {
    union farkas_double apart = {a < b ? b - a : a - b};
    int exponent = (int)(apart.bits >> 52 & 0x7ff) - 1023 + 100;
    farkas_approach(site, result, 0, exponent < 0 ? 0 : exponent > 254 ? 254 : exponent);
  }
  if (farkas_logging) {
    union farkas_double left = {a}, right = {b};
    farkas_log_numbers(site, farkas_floats, left.bits, right.bits, flags & farkas_literal);
  }
}

static void farkas_pass_strings(
    uint32_t site, const unsigned char *a, const unsigned char *b, uint64_t size, int text, uint64_t same) {
  int equal = same == size || (text && a[same] == b[same]);
  if (farkas_is_open(site)) {
    farkas_approach(site, equal, 0, same < 254 ? 254 - (uint32_t)same : 0);
  }
  if (farkas_logging && !equal) {
    struct farkas_operands *operands = farkas_log_operands(site, farkas_strings);
    for (int side = 0; side < 2; side++) {
      const unsigned char *from = side ? b : a;
      uint8_t length = 0;
      for (; length < size && length < farkas_word_bytes && !(text && from[length] == 0); length++) {
        operands->text[side][length] = from[length];
      }
      operands->size[side] = length;
    }
  }
}

static void farkas_pass_switch(uint32_t site, uint32_t id, int64_t value) {
  const uint64_t *choice = farkas_switches + 3 * id;
  const struct farkas_label *labels = farkas_labels + choice[0];
  uint32_t low = 0, high = (uint32_t)choice[1];
  while (low < high) {
    uint32_t middle = (low + high) / 2;
    if (labels[middle].high < value) {
      low = middle + 1;
    } else {
      high = middle;
    }
  }
  for (int i = 0; farkas_logging && choice[1] > 0 && i < 4; i++) {
    const struct farkas_label *other = &labels[farkas_below((uint32_t)choice[1])];
    farkas_log_numbers(site, farkas_integers, (uint64_t)value, (uint64_t)other->low, 1);
  }
  farkas_pass((uint32_t)(low < choice[1] && labels[low].low <= value ? labels[low].goal : choice[2]));
}

/* Called before each jump backwards, so that a loop without conditions ends too. */
void __farkas_loop(void) {
  if (farkas_fuzzing) {
    farkas_count_mark();
  }
}

/* Counts the work of allocating, filling or copying memory. */
static void farkas_handle_bytes(uint64_t size) {
  if (farkas_fuzzing) {
    if (size > 16 << 20) {
      farkas_end_as(farkas_too_long);
    }
    farkas_work += 10 + size / 16;
  }
}
