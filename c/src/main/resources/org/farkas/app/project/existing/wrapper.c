/* Stands in for a compiler. It sends its folder and arguments to Farkas, and runs the command
 * that it gets back. All texts end with a NUL. The first text of the answer is the PATH. */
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

int main(int count, char **arguments) {
  struct sockaddr_un address = {AF_UNIX, SOCKET_PATH};
  int server = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
  char *folder = getcwd(NULL, 0);
  if (server < 0 || !folder || connect(server, (struct sockaddr *)&address, sizeof address) != 0)
    return fail("the compiler wrapper cannot reach Farkas");
  dprintf(server, "%s%c", folder, 0);
  for (int i = 0; i < count; i++) dprintf(server, "%s%c", arguments[i], 0);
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
