#include "input.h"

#include "descriptors.h"
#include "feedback.h"
#include "json.h"
#include "model.h"
#include "samples.h"
#include "scenario.h"
#include "shared.h"
#include "switches.h"
#include "tolerance.h"

struct seeds seeds;

#define READ_ENUM(object, name, names) json_choice(object, name, names, COUNT(names))

static const char *const role_names[] = {ROLES(AS_NAME)};
static const char *const domain_names[] = {DOMAINS(AS_NAME)};
static const char *const purpose_names[] = {PURPOSES(AS_NAME)};
static const char *const mode_names[] = {MODES(AS_NAME)};

/* Returns an array that must fit into a table of the engine. */
static const struct json *limited_array(const struct json *object, const char *name, int limit) {
  const struct json *array = json_array(object, name);
  if (array->count > limit) {
    stop(EXIT_BAD_INPUT, "the field '%s' has more than %d elements", name, limit);
  }
  return array;
}

static text read_bytes(const struct json *string) {
  byte *bytes = share(string->count / 2);
  return (text){bytes, json_decode_bytes(string, bytes)};
}

static text *read_texts(const struct json *array, int *count) {
  text *all = share(array->count * sizeof *all);
  JSON_EACH(each, array) {
    all[(*count)++] = read_bytes(each);
  }
  return all;
}

/* Turns a list of indexes into one flag for each index below the count. */
static const byte *read_flags(const struct json *array, int count) {
  byte *flags = share(count);
  JSON_EACH(each, array) {
    long index = json_as_number(each);
    if (index >= 0 && index < count) {
      flags[index] = 1;
    }
  }
  return flags;
}

void read_settings(const struct json *json) {
  settings = (struct settings){
      .seed = json_number(json, "seed"),
      .workers = json_number(json, "workers"),
      .counted = json_flag(json, "counted"),
      .search_millis = json_number(json, "searchMillis"),
      .patience_millis = json_number(json, "patienceMillis"),
      .polish_millis = json_number(json, "polishMillis"),
      .strengthen_millis = json_number(json, "strengthenMillis"),
      .deadline_millis = json_number(json, "deadlineMillis"),
      .millis_per_test = json_number(json, "millisPerTest"),
      .compares = json_flag(json, "compares"),
      .least_millis = json_number(json, "leastMillis"),
      .rival_millis = json_number(json, "rivalMillis"),
      .has_folder = json_flag(json, "hasFolder"),
  };
}

static void read_goals(const struct json *request) {
  library.slot_count = json_number(request, "slots");
  library.goal_count = library.slot_count + 2 * NOTES;
  library.wanted = read_flags(json_array(request, "wantedSlots"), library.slot_count);
  switches.mutant_count = json_number(request, "mutants");
  switches.mutants = share(switches.mutant_count * sizeof *switches.mutants);
  const byte *alive = read_flags(json_array(request, "wantedMutants"), switches.mutant_count);
  for (int i = 0; i < switches.mutant_count; i++) {
    switches.mutants[i].is_killed = !alive[i];
  }
}

static void read_type(struct type *type, const struct json *json) {
  *type = (struct type){
      .size = json_number(json, "size"),
      .is_data = json_flag(json, "data"),
      .is_text = json_flag(json, "text"),
      .is_real = json_flag(json, "real"),
      .is_state = json_flag(json, "state"),
      .is_class = json_flag(json, "cppClass"),
      .is_shown = json_flag(json, "shown"),
      .is_polymorphic = json_flag(json, "polymorphic"),
      .is_list = json_flag(json, "list"),
  };
  const struct json *bases = json_array(json, "bases");
  type->bases = share(bases->count * sizeof *type->bases);
  JSON_EACH(each, bases) {
    type->bases[type->base_count++] = json_as_number(each);
  }
}

static void read_parameter(struct parameter *parameter, const struct json *json) {
  const struct json *member = json_member(json, "member");
  *parameter = (struct parameter){
      .role = READ_ENUM(json, "role", role_names),
      .type = json_number(json, "type"),
      .partner = json_number(json, "partner"),
      .bits = json_number(json, "bits"),
      .is_signed = json_flag(json, "signed"),
      .constant = json_flag(json, "constant"),
      .by_value = json_flag(json, "byValue"),
      .is_reference = json_flag(json, "reference"),
      .moves = json_flag(json, "moves"),
      .is_error = json_flag(json, "error"),
      .elements = json_number(json, "elements"),
      .domain = READ_ENUM(json, "domain", domain_names),
      .list_type = json_number(json, "listType"),
      .offset_bits = json_number(member, "offsetBits"),
      .member_bits = json_number(member, "bits"),
      .union_number = json_number(member, "union"),
      .alternative = json_number(member, "alternative"),
  };
  const struct json *choices = json_array(json, "choices");
  /* any_choice() reads a zero if there are no choices. */
  parameter->choices = share((choices->count + 1) * sizeof *parameter->choices);
  JSON_EACH(each, choices) {
    parameter->choices[parameter->choice_count++] = json_as_number(each);
  }
}

static void read_operation(struct operation *operation, const struct json *json) {
  operation->purpose = READ_ENUM(json, "purpose", purpose_names);
  operation->wanted = json_flag(json, "wanted");
  operation->favoured = json_flag(json, "favoured");
  operation->sets_up = json_flag(json, "setsUp");
  operation->is_variadic = json_flag(json, "variadic");
  operation->further_count = json_number(json, "further");
  JSON_EACH(each, limited_array(json, "parameters", MAX_PARAMETERS)) {
    read_parameter(&operation->parameters[operation->count++], each);
  }
  read_parameter(&operation->parameters[RESULT], json_member(json, "result"));
  if (operation->purpose == ARRAY) {
    library.types[operation->parameters[RESULT].type].array = operation;
  }
}

/* Returns data that lasts as long as that of temporary(). A seed may be too long, and is cut. */
static text read_briefly(const struct json *string) {
  byte bytes[MAX_DATA];
  struct json start = *string;
  start.count = MIN(start.count, 2 * MAX_DATA);
  int size = json_decode_bytes(&start, bytes);
  return (text){temporary(bytes, size), size};
}

static void read_argument(struct argument *argument, const struct json *json) {
  const struct json *source = json_member(json, "source");
  text contents = read_briefly(json_member(json, "bytes"));
  *argument = (struct argument){
      .mode = READ_ENUM(json, "mode", mode_names),
      .counted = json_flag(json, "counted"),
      .from = json_number(source, "step"),
      .part = json_number(source, "part"),
      .size = contents.size,
      .value = json_number(json, "value"),
      .bytes = contents.bytes,
      .sample = json_number(json, "sample") + 1,
  };
  JSON_EACH(each, limited_array(json, "edits", MAX_EDITS)) {
    text added = read_briefly(json_member(each, "added"));
    add_edit(argument, json_number(each, "at"), json_number(each, "removed"), added.bytes,
             added.size);
  }
}

static void read_step(struct step *step, const struct json *json) {
  step->operation = json_number(json, "operation");
  step->times = json_number(json, "times");
  step->id = json_number(json, "id");
  step->releases = json_number(json, "releases");
  step->quiet = json_flag(json, "quiet");
  step->muted = json_number(json, "muted");
  step->watched = json_number(json, "watched");
  int k = 0;
  JSON_EACH(each, limited_array(json, "arguments", operation_of(step)->count)) {
    read_argument(&step->arguments[k], each);
    k++;
  }
}

void read_scenario(struct scenario *scenario, const struct json *steps) {
  scenario->count = 0;
  JSON_EACH(each, steps) {
    if (scenario->count < MAX_STEPS) {
      read_step(&scenario->steps[scenario->count++], each);
    }
  }
}

static void read_seed_step(struct step *step, const struct json *json) {
  read_step(step, json);
  FOR_PARAMETERS(step) {
    struct argument *each = &step->arguments[k];
    each->bytes = memcpy(share(each->size), each->bytes, each->size);
    parameter_of(step, k)->is_path |= each->mode == IN_FILE;
  }
}

static void read_seeds(const struct json *array) {
  int total = 0;
  JSON_EACH(seed, array) {
    total += json_array(seed, "steps")->count;
  }
  seeds.steps = share(total * sizeof *seeds.steps);
  seeds.starts = share((array->count + 1) * sizeof *seeds.starts);
  JSON_EACH(seed, array) {
    JSON_EACH(each, json_array(seed, "steps")) {
      read_seed_step(&seeds.steps[seeds.step_count++], each);
    }
    seeds.starts[++seeds.count] = seeds.step_count;
  }
  for (int i = 0; i < seeds.step_count; i++) {
    struct operation *used = operation_of(&seeds.steps[i]);
    if (!used->uses) {
      used->uses = share(seeds.step_count * sizeof(int));
    }
    used->uses[used->use_count++] = i;
  }
}

static void read_tolerance(const struct json *array) {
  tolerance.sites = share(array->count * sizeof *tolerance.sites);
  JSON_EACH(each, array) {
    text file = read_bytes(json_member(each, "file"));
    tolerance.sites[tolerance.count++] = (struct site){
        .kind = READ_ENUM(each, "fault", passable_names),
        .file = memcpy(share(file.size + 1), file.bytes, file.size),
        .line = json_number(each, "line"),
    };
  }
}

void read_input(void) {
  char *source = json_read_line(input_descriptor);
  if (!source) {
    stop(EXIT_BAD_INPUT, "the input has no line");
  }
  struct json *request = json_parse(source);
  read_settings(json_member(request, "settings"));
  read_goals(request);
  library.types = share(json_array(request, "types")->count * sizeof *library.types);
  JSON_EACH(each, json_array(request, "types")) {
    read_type(&library.types[library.type_count++], each);
  }
  library.operations =
      share((json_array(request, "operations")->count + 1) * sizeof *library.operations);
  JSON_EACH(each, json_array(request, "operations")) {
    read_operation(&library.operations[library.operation_count++], each);
  }
  seeds.words = read_texts(json_array(request, "words"), &seeds.word_count);
  seeds.samples = read_texts(json_array(request, "samples"), &seeds.sample_count);
  seeds.files = read_texts(json_array(request, "files"), &seeds.file_count);
  read_tolerance(json_array(request, "tolerated"));
  read_seeds(json_array(request, "seeds"));
  seeds.earlier_count = json_number(request, "earlierSeeds");
  json_free(request);
  free(source);
}
