#include <sys/wait.h>

/* Runs a block in a child process. Then farkas_exit_code is what it passed to exit(), or else -1. */
#define FARKAS_UNTIL_EXIT if (farkas_fork farkas_process{})
static int farkas_exit_code;
struct farkas_fork {
  pid_t child;
  farkas_fork() {
    int status = 0;
    std::fflush(nullptr);
    child = fork();
    if (child == 0) alarm(10);
    bool exited = child > 0 && waitpid(child, &status, 0) == child && WIFEXITED(status);
    farkas_exit_code = exited ? WEXITSTATUS(status) : -1;
  }
  ~farkas_fork() { if (child == 0) std::abort(); }
  explicit operator bool() const { return child == 0; }
};
