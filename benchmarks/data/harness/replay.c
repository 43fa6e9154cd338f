/* Runs tests for gcov, each in a process of its own: replay values|bytes|seed LIST. */
#include <sys/time.h>
#include <sys/wait.h>

#include "inputs.h"

/* Of processor time. */
enum { LIMIT_SECONDS = 1 };

void __gcov_dump(void);

static void end_test(void) {
  setitimer(ITIMER_VIRTUAL, &(struct itimerval){0}, NULL);
  __gcov_dump();
  _exit(0);
}

static void run(const char *format, FILE *test) {
  static uint8_t data[1 << 20];
  if (strcmp(format, "values") == 0) {
    values = test;
  } else {
    size_t size = fread(data, 1, sizeof data - 1, test);
    if (strcmp(format, "bytes") == 0) {
      use_bytes(data, size);
    } else {
      use_seed(strtoull((char *)data, NULL, 10));
    }
  }
  handle_signals(on_crash);
  setitimer(ITIMER_VIRTUAL, &(struct itimerval){.it_value = {LIMIT_SECONDS, 0}}, NULL);
  task_main();
  end_test();
}

int main(int count, char **arguments) {
  FILE *list = count == 3 ? fopen(arguments[2], "r") : NULL;
  char path[4096];
  while (list && fgets(path, sizeof path, list)) {
    path[strcspn(path, "\n")] = 0;
    FILE *test = fopen(path, "r");
    pid_t child = test ? fork() : -1;
    if (child < 0) {
      perror(path);
      return 1;
    }
    if (child == 0) {
      run(arguments[1], test);
    }
    waitpid(child, NULL, 0);
    fclose(test);
  }
  return list ? 0 : 2;
}
