/* confine FOLDER [COMMAND...]: runs a command that can open no socket, and can write only in the
 * folder. Without a command, it only tries whether this kernel can enforce that. */
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <sys/prctl.h>
#include <unistd.h>

/* The kernel's interface, because older systems lack its headers. */
enum { SOCKET = 41, TRUNCATE = 76, IO_URING_SETUP = 425 };
enum { CREATE_RULESET = 444, ADD_RULE = 445, RESTRICT_SELF = 446 };
enum { WRITE_FILE = 1 << 1, MAKE_AND_REMOVE = 0x1ff0, REFER = 1 << 13, SHORTEN = 1 << 14 };
enum { LOAD = 0x20, IF_EQUAL = 0x15, IF_AT_LEAST = 0x35, RETURN = 0x06 };
enum { ALLOW = 0x7fff0000, DENY = 0x50000 | EACCES, SIGNAL_SCOPE = 2 };
struct step {
  uint16_t code;
  uint8_t yes, no;
  uint32_t value;
};

static int allow(int rules, const char *path, uint64_t access) {
  struct __attribute__((packed)) {
    uint64_t access;
    int32_t file;
  } rule = {access, open(path, O_PATH | O_CLOEXEC)};
  return rule.file < 0 ? -1 : syscall(ADD_RULE, rules, 1, &rule, 0);
}

static int restrict_files(const char *folder, long version) {
  uint64_t access =
      WRITE_FILE | MAKE_AND_REMOVE | (version >= 2 ? REFER : 0) | (version >= 3 ? SHORTEN : 0);
  uint64_t handled[] = {access, 0, SIGNAL_SCOPE};
  int rules = version >= 6 ? syscall(CREATE_RULESET, handled, sizeof handled, 0) : -1;
  if (rules < 0) rules = syscall(CREATE_RULESET, handled, sizeof *handled, 0);
  if (rules < 0 || allow(rules, folder, access) != 0) return -1;
  allow(rules, "/dev/null", access & (WRITE_FILE | SHORTEN));
  return syscall(RESTRICT_SELF, rules, 0) || close(rules);
}

/* Sockets of all kinds are denied: a local one may lead to a daemon such as Docker's. */
static int restrict_calls(long version) {
  struct step steps[] = {
      {LOAD, 0, 0, 4},
      {IF_EQUAL, 0, 6, 0xc000003e}, /* other architectures number their calls otherwise */
      {LOAD, 0, 0, 0},
      {IF_AT_LEAST, 4, 0, 0x40000000},
      {IF_EQUAL, 3, 0, SOCKET},
      {IF_EQUAL, 2, 0, IO_URING_SETUP},
      {IF_EQUAL, 1, 0, version >= 3 ? SOCKET : TRUNCATE},
      {RETURN, 0, 0, ALLOW},
      {RETURN, 0, 0, DENY}};
  struct {
    unsigned short count;
    struct step *steps;
  } filter = {sizeof steps / sizeof *steps, steps};
  return prctl(PR_SET_SECCOMP, 2, &filter);
}

int main(int count, char **arguments) {
  long version = syscall(CREATE_RULESET, NULL, 0, 1);
  if (count < 2 || version < 1 || prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) != 0 ||
      restrict_files(arguments[1], version) != 0 || restrict_calls(version) != 0) {
    perror("the build cannot be confined");
    return 125;
  }
  if (count == 2) return 0;
  execvp(arguments[2], arguments + 2);
  perror(arguments[2]);
  return 127;
}
