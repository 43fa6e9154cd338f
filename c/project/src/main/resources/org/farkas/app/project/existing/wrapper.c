/* Stands in for a compiler. It reports its folder and arguments, each with a NUL at the end.
 *
 * With SOCKET_PATH it sends them to Farkas, and runs the command that it gets back. The first text
 * of the answer is the PATH. With LOG_FOLDER it writes them to a new file there, and runs the
 * compiler that the link of its name in that folder points to. This needs no socket. */
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

static int fail(const char *what) {
  perror(what);
  return 1;
}

static int report(int file, char **arguments) {
  char *folder = getcwd(NULL, 0);
  if (file < 0 || !folder) return -1;
  dprintf(file, "%s%c", folder, 0);
  while (*arguments) dprintf(file, "%s%c", *arguments++, 0);
  return 0;
}

#ifdef LOG_FOLDER
int main(int count, char **arguments) {
  static char log[] = LOG_FOLDER "/calls/XXXXXX", link[PATH_MAX], compiler[PATH_MAX];
  int file = mkstemp(log);
  if (report(file, arguments) != 0 || close(file) != 0) return fail(log);
  char *name = strrchr(arguments[0], '/');
  snprintf(link, sizeof link, "%s/real/%s", LOG_FOLDER, name ? name + 1 : arguments[0]);
  if (readlink(link, compiler, sizeof compiler - 1) < 0) return fail(link);
  setenv("PATH", REAL_PATH, 1);
  char **command = calloc(count + 4, sizeof *command);
  if (!command) return fail("the compiler wrapper");
  memcpy(command, arguments, count * sizeof *command);
  command[0] = compiler;
  /* Nobody needs the objects of such a build, and optimising them takes most of its time. */
  int compiles = 0;
  for (int i = 1; i < count; i++) compiles |= strcmp(arguments[i], "-c") == 0;
  if (compiles && getenv("FARKAS_QUICK_BUILD")) {
    command[count] = "-O0";
    command[count + 1] = "-g0";
    command[count + 2] = "-w";
  }
  execv(compiler, command);
  return fail(compiler);
}
#else
int main(int count, char **arguments) {
  struct sockaddr_un address = {AF_UNIX, SOCKET_PATH};
  int server = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
  if (server < 0 || connect(server, (struct sockaddr *)&address, sizeof address) != 0 ||
      report(server, arguments) != 0)
    return fail("the compiler wrapper cannot reach Farkas");
  shutdown(server, SHUT_WR);

  FILE *answer = fdopen(server, "r");
  char **texts = NULL;
  int length = 0;
  for (;; length++) {
    size_t size = 0;
    texts = realloc(texts, (length + 1) * sizeof *texts);
    if (!answer || !texts) return fail("the compiler wrapper");
    texts[length] = NULL;
    if (getdelim(&texts[length], &size, 0, answer) < 0) break;
  }
  texts[length] = NULL;
  if (length < 2) return fail("the compiler wrapper got no answer from Farkas");
  setenv("PATH", texts[0], 1);
  execv(texts[1], texts + 1);
  return fail(texts[1]);
}
#endif
