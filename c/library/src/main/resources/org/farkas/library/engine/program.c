#include "program.h"

#include <errno.h>
#include <fcntl.h>
#include <setjmp.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "arguments.h"
#include "descriptors.h"
#include "feedback.h"
#include "files.h"
#include "heap.h"
#include "language.h"
#include "printed.h"
#include "switches.h"
#include "system.h"
#include "system_state.h"

enum { WORK_PER_PROGRAM = 400, MAX_EXTENSIONS = 5 };

static struct {
  int is_running;
  int has_run;
  int status;
  int extensions;
  int touched_count; /* The run had reached so many goals at its last extension. */
  jmp_buf end;
} program;

int fits_program(const struct scenario *scenario, int at) {
  if (program.has_run) {
    return 0;
  }
  for (int i = 0; operation_of(&scenario->steps[at])->purpose == PROGRAM && i < at; i++) {
    if (operation_of(&scenario->steps[i])->purpose < FEED) {
      return 0;
    }
  }
  return 1;
}

int run_program(const struct step *step) {
  char **words = (char **)allocate((MAX_LISTED + 2) * sizeof *words, MALLOC_ALIGNMENT, 1);
  char **variables = (char **)allocate(sizeof *variables, MALLOC_ALIGNMENT, 1);
  const char *input = call.values[MAX_LISTED].pointer;
  int count = 1;
  words[0] = strcpy((char *)allocate(sizeof "program", MALLOC_ALIGNMENT, 1), "program");
  for (int k = 0; k < MAX_LISTED; k++) {
    if (call.values[k].pointer) {
      words[count++] = call.values[k].pointer;
    }
  }
  words[count] = 0;
  *variables = 0;
  /* A suite has another name, which some messages of the C library contain. */
  program_invocation_name = layout.descends ? "./another_name" : "./name";
  program_invocation_short_name = program_invocation_name + 2;
  if (!settings.has_folder || !farkas_has_folder()) {
    discard(LOST_BY_NO_FOLDER, "");
  }
  program.is_running = 1;
  program.has_run = 1;
  run.work += WORK_PER_PROGRAM;
  if (input) {
    give_standard_input(input);
  }
  forget_printed();
  prepare_exit();
  if (_setjmp(program.end) == 0) {
    word arguments[] = {{count}, {.pointer = words}, {.pointer = variables}};
    word result;
    errno = 0;
    (farkas_mutating ? language.mutated_thunks : farkas_thunks)[step->operation](arguments,
                                                                                 &result);
    exit(result.number);
  }
  program.is_running = 0;
  /* The end of its process frees all memory. */
  heap.live_blocks = 0;
  observe_program_output(step->id);
  return program.status;
}

int extend_program(void) {
  if (!program.is_running || farkas_mutating || program.extensions == MAX_EXTENSIONS
      || run.touched_count == program.touched_count) {
    return 0;
  }
  program.extensions++;
  program.touched_count = run.touched_count;
  feedback.work_limit += MAX_WORK;
  run.granted_work += MAX_WORK;
  return 1;
}

int is_in_program(void) {
  return program.is_running;
}

int has_run_program(void) {
  return program.has_run;
}

_Noreturn void end_program(int status) {
  if (!restores_system_state()) {
    /* The destructors of the standard library have run, so the worker is of no further use. */
    run.active = 0;
    _exit(EXIT_FAULT_OUTSIDE_RUN);
  }
  if (!program.is_running) {
    discard(LOST_BY_EXIT, "");
  }
  program.status = (byte)status;
  clear_stack(__builtin_frame_address(0));
  _longjmp(program.end, 1);
}

void reset_program(void) {
  program.is_running = 0;
  program.has_run = 0;
  program.extensions = 0;
  program.touched_count = 0;
}
