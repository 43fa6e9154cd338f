/* Tests the parts of the engine that need no library. EngineUnitTest.java builds and runs it. */
#include "feedback.h"
#include "heap.h"
#include "input.h"
#include "json.h"
#include "samples.h"
#include "scenario.h"
#include "shadow.h"
#include "shared.h"
#include "thunks.h"
#include "tolerance.h"
#include "values.h"

#include <limits.h>
#include <sys/wait.h>

/* These stand in for the thunks. */
void (*const farkas_thunks[1])(word *arguments, word *result);
void *const farkas_callbacks[1];
long farkas_callback_countdown;

const char *farkas_calls(void) {
  return "";
}

unsigned long farkas_device_checksum(void) {
  return 0;
}

/* These stand in for the sandbox. */
long farkas_make_call(long number, const long *arguments) {
  return syscall(number, arguments[0], arguments[1], arguments[2], arguments[3]);
}

int farkas_call_in_folder(UNUSED long number, UNUSED const long *arguments, UNUSED long *result,
                          UNUSED const char **outside) {
  return 0;
}

int farkas_has_folder(void) {
  return 0;
}

static int failures;

static void expect_that(int holds, const char *condition, int line) {
  if (!holds) {
    dprintf(STDOUT_FILENO, "unit_tests.c:%d: expected %s\n", line, condition);
    failures++;
  }
}

#define EXPECT(condition) expect_that((condition) != 0, #condition, __LINE__)

#define EXPECT_FAULT(kind, statement) \
  do { \
    run = (struct run){.active = 1}; \
    if (_setjmp(feedback.run_start) == 0) { \
      statement; \
    } \
    run.active = 0; \
    expect_that(run.fault == (kind), #kind " from " #statement, __LINE__); \
  } while (0)

static void reads_json(void) {
  char source[] = " {\"n\": -9223372036854775808, \"on\": true, \"all\": [1, 2], \"e\": \"B\", "
                  "\"x\": \"00fe\", \"q\": \"\\\"\\n\"}";
  static const char *const names[] = {"A", "B"};
  struct json *root = json_parse(source);
  byte bytes[2];
  EXPECT(json_number(root, "n") == LONG_MIN);
  EXPECT(json_flag(root, "on"));
  EXPECT(json_array(root, "all")->count == 2);
  EXPECT(json_as_number(json_array(root, "all")->first->next) == 2);
  EXPECT(json_choice(root, "e", names, COUNT(names)) == 1);
  EXPECT(json_decode_bytes(json_member(root, "x"), bytes) == 2 && bytes[1] == 0xfe);
  EXPECT(strcmp(json_member(root, "q")->string, "\"\n") == 0);
  json_free(root);
}

/* Tells whether reading the bytes of the field "a" stops a process with a message. */
static int is_rejected(const char *source, const char *message) {
  int ends[2];
  int status;
  char printed[256] = {0};
  if (pipe(ends) != 0) {
    return 0;
  }
  if (fork() == 0) {
    output_descriptor = ends[1];
    json_decode_bytes(json_member(json_parse(strdup(source)), "a"), (byte *)printed);
    _exit(0);
  }
  close(ends[1]);
  wait(&status);
  ssize_t size = read(ends[0], printed, sizeof printed - 1);
  close(ends[0]);
  return size > 0 && WEXITSTATUS(status) == EXIT_BAD_INPUT && strstr(printed, message);
}

static void rejects_bad_json(void) {
  EXPECT(is_rejected("{\"b\":1}", "the field 'a' is missing in 'input'"));
  EXPECT(is_rejected("{\"a\":1}", "the field 'a' must be a string"));
  EXPECT(is_rejected("{\"a\":\"abc\"}", "pairs of hexadecimal digits"));
  EXPECT(is_rejected("{\"a\":\"ab", "the end of a string"));
  EXPECT(is_rejected("{\"a\":\"\\", "an escape"));
  EXPECT(is_rejected("{\"a\":[1,]}", "a value at byte 8"));
  EXPECT(is_rejected("{\"a\":9223372036854775808}", "64 bits"));
  EXPECT(is_rejected("{} {}", "expected the end"));
  EXPECT(is_rejected("", "a value"));
}

static void writes_json(void) {
  struct json_writer writer = {0};
  json_begin_object(&writer, NULL);
  json_put_string(&writer, "s", "\"\n[");
  json_begin_array(&writer, "all");
  json_put_number(&writer, NULL, LONG_MIN);
  json_put_flag(&writer, NULL, 0);
  json_end_array(&writer);
  json_put_bytes(&writer, "x", (const byte *)"\0\xfe", 2);
  json_end_object(&writer);
  EXPECT(strcmp(writer.buffer,
                "{\"s\":\"\\\"\\u000a[\",\"all\":[-9223372036854775808,false],\"x\":\"00fe\"}")
         == 0);
}

/* A reader that is not linear would exceed the time limit of the test. */
static void keeps_large_json_whole(void) {
  enum { STRINGS = 1 << 17, BYTES = 64 };
  static const byte zeros[BYTES];
  struct json_writer writer = {0};
  json_begin_array(&writer, NULL);
  for (int i = 0; i < STRINGS; i++) {
    json_put_bytes(&writer, NULL, zeros, BYTES);
  }
  json_end_array(&writer);
  EXPECT(writer.size > 16 << 20);
  int file = fileno(tmpfile());
  json_print_line(&writer, file);
  lseek(file, 0, SEEK_SET);
  char *source = json_read_line(file);
  EXPECT(json_parse(source)->count == STRINGS);
}

static void checks_the_heap(void) {
  byte *block = farkas_heap_malloc(13);
  byte *argument = allocate(8, MALLOC_ALIGNMENT, 1);
  EXPECT(block[12] == USUAL_PAINT && heap.live_blocks == 1);
  EXPECT(is_readable(block + 12) && !is_readable(block + 13) && !is_readable(NULL));
  EXPECT_FAULT(NO_FAULT, check(block, 13));
  EXPECT_FAULT(OUT_OF_BOUNDS, check(block, 14));
  EXPECT(run.address == block + 13);
  EXPECT_FAULT(OUT_OF_BOUNDS, check(block - 1, 2));
  EXPECT_FAULT(BEYOND_ARGUMENT, check(argument, 9));
  EXPECT_FAULT(INVALID_FREE, farkas_heap_free(argument));
  EXPECT_FAULT(INVALID_FREE, farkas_heap_free(block + 1));
  EXPECT_FAULT(INVALID_FREE, release(block, BY_NEW));
  EXPECT_FAULT(UNUSABLE, farkas_heap_malloc(HEAP_BYTES));

  block[0] = 7;
  byte *longer = farkas_heap_realloc(block, 100);
  EXPECT(longer[0] == 7 && heap.live_blocks == 1);
  EXPECT_FAULT(USE_AFTER_FREE, check(block, 1));
  EXPECT_FAULT(INVALID_FREE, farkas_heap_free(block));

  reset_heap();
  EXPECT(!is_readable(longer) && farkas_heap_malloc(1) == block);
}

static void edits_scenarios(void) {
  static struct operation operations[] = {{.count = 0}, {.count = 2}};
  static struct scenario scenario;
  static struct scenario unpacked;
  struct step bare = {.operation = 0};
  struct step full = {.operation = 1};
  library.operations = operations;
  splice(&full.arguments[1], 0, 0, "abc", 3);

  EXPECT(insert_step(&scenario, 0, &bare)->id == 0);
  EXPECT(insert_step(&scenario, 0, &full)->id == 1);
  EXPECT(insert_step(&scenario, 2, &bare)->id == 2);
  remove_step(&scenario, 1);
  EXPECT(scenario.count == 2 && scenario.steps[0].id == 1 && scenario.steps[1].id == 2);
  EXPECT(insert_step(&scenario, 2, &bare)->id == 0);
  scenario.steps[2].releases = 1;
  EXPECT(body_size(&scenario) == 2);

  unpack(&unpacked, pack(&scenario));
  const byte *kept = unpacked.steps[0].arguments[1].bytes;
  EXPECT(unpacked.count == 3 && unpacked.steps[1].id == 2 && unpacked.steps[2].releases);
  EXPECT(kept >= ARENA && kept < ARENA + shared->used && memcmp(kept, "abc", 3) == 0);

  while (scenario.count < MAX_STEPS) {
    insert_step(&scenario, 0, &bare);
  }
  EXPECT(insert_step(&scenario, 0, &bare) == NULL);
}

static int has_text(const struct argument *argument, const char *wanted) {
  return argument->size == (int)strlen(wanted) && !memcmp(argument->bytes, wanted, argument->size);
}

static void splices_data(void) {
  static const byte many[MAX_DATA];
  struct argument argument = {.size = 5, .bytes = (const byte *)"hello"};
  splice(&argument, 1, 3, "ipp", 3);
  struct argument earlier = argument;
  splice(&argument, 3, 100, "s", 1);
  EXPECT(has_text(&argument, "hips") && has_text(&earlier, "hippo"));
  splice(&argument, 2, 0, many, MAX_DATA);
  EXPECT(argument.size == MAX_DATA && argument.bytes[MAX_DATA - 1] == 's');
}

static void changes_numbers_within_their_domains(void) {
  static long choices[] = {1, 4, 32};
  struct parameter small = {.role = NUMBER, .bits = 8, .is_signed = 1, .domain = OPEN};
  struct parameter flags = {.role = NUMBER,
                            .bits = 32,
                            .domain = FLAGS,
                            .choice_count = COUNT(choices),
                            .choices = choices};
  struct parameter closed = flags;
  closed.domain = CLOSED;
  EXPECT(fitted(&small, 200) == -56 && is_allowed(&flags, 37) && !is_allowed(&closed, 5));
  int outside = 0;
  int changes = 0;
  for (int i = 0; i < 1000; i++) {
    long number = changed_number(&small, 127);
    changes += number != 127;
    outside += number < -128 || number > 127;
    outside += (changed_number(&flags, 5) & ~37) != 0;
    outside += !is_allowed(&closed, changed_number(&closed, 4));
  }
  EXPECT(outside == 0 && changes > 900);
}

static void edits_samples(void) {
  static text file = {(const byte *)"0123456789", 10};
  struct argument argument = {.sample = 1};
  seeds.files = &file;
  add_edit(&argument, 2, 3, "ab", 2);
  add_edit(&argument, 8, 100, "!!", 2);
  text edited = contents_of(&argument);
  EXPECT(edited.size == 10 && memcmp(edited.bytes, "01ab5678!!", 10) == 0);
  remove_edit(&argument, 0);
  EXPECT(memcmp(contents_of(&argument).bytes, "01234567!!", 10) == 0);
  EXPECT(memcmp(file.bytes, "0123456789", 10) == 0);
}

void __ubsan_handle_add_overflow(const struct location *where);

static void judges_passed_faults(void) {
  static const struct location here = {"src/a.c", 7, 1};
  static const struct location there = {"src/a.c", 9, 1};
  static struct site site = {PASSED_SIGNED_OVERFLOW, "src/a.c", 7};
  tolerance = (struct tolerance){.count = 1, .sites = &site};
  run = (struct run){0};
  __ubsan_handle_add_overflow(&here);
  __ubsan_handle_add_overflow(&here);
  judge_passed_faults();
  EXPECT(passed.count == 1 && run.fault == NO_FAULT);
  __ubsan_handle_add_overflow(&there);
  judge_passed_faults();
  EXPECT(run.fault == PASSED && tolerance.blocker->where == &there);
}

EXPORTED int main(void) {
  prepare_shared();
  reads_json();
  rejects_bad_json();
  writes_json();
  keeps_large_json_whole();
  checks_the_heap();
  edits_scenarios();
  splices_data();
  changes_numbers_within_their_domains();
  edits_samples();
  judges_passed_faults();
  return failures > 0;
}
