/*
 * Gives a program real files in a private folder, which lies beside the program.
 *
 * Landlock lets the program write only there. The filter traps each call with a path, and the
 * handler makes the call itself if the path stays in the folder. Its calls come from one
 * instruction, the gate, which the filter knows by its address.
 */

/*
 * A program asks for a folder by defining this text. It is the path of the project from the folder
 * in which the program starts, with a slash at its end. The program may read files below it.
 */
extern const char farkas_project[] __attribute__((weak));

/* A program that defines this function gets nearly all its own calls, and decides on each. */
extern long farkas_watch_call(long number, long *arguments) __attribute__((weak));

#ifdef __x86_64__
long farkas_gate(long number, const long *arguments);
extern const char farkas_after_gate[];

__asm__(".text\n"
        "farkas_gate:\n"
        "  mov %rdi, %rax\n"
        "  mov (%rsi), %rdi\n"
        "  mov 16(%rsi), %rdx\n"
        "  mov 24(%rsi), %r10\n"
        "  mov 32(%rsi), %r8\n"
        "  mov 40(%rsi), %r9\n"
        "  mov 8(%rsi), %rsi\n"
        "  syscall\n"
        "farkas_after_gate:\n"
        "  ret\n");

enum { farkas_no_path = -1 };

/* The calls that a program with a folder may make, and the positions of their paths. */
static const struct farkas_file_call {
  uint32_t number;
  int path;
  int second_path;
} farkas_file_calls[] = {
#define FARKAS_PATHS(name, first, second) {__NR_##name, first, second}
#define FARKAS_PATH(name, position) FARKAS_PATHS(name, position, farkas_no_path)
#define FARKAS_NO_PATH(name) FARKAS_PATH(name, farkas_no_path)
    FARKAS_PATH(open, 0), FARKAS_PATH(openat, 1), FARKAS_PATH(creat, 0), FARKAS_PATH(stat, 0),
    FARKAS_PATH(lstat, 0), FARKAS_PATH(newfstatat, 1), FARKAS_PATH(statx, 1),
    FARKAS_PATH(access, 0), FARKAS_PATH(faccessat, 1), {439 /* faccessat2 */, 1, farkas_no_path},
    FARKAS_PATH(readlink, 0), FARKAS_PATH(readlinkat, 1), FARKAS_PATH(chdir, 0),
    FARKAS_PATH(truncate, 0), FARKAS_PATH(unlink, 0), FARKAS_PATH(unlinkat, 1),
    FARKAS_PATH(mkdir, 0), FARKAS_PATH(mkdirat, 1), FARKAS_PATH(rmdir, 0), FARKAS_PATH(chmod, 0),
    FARKAS_PATH(fchmodat, 1), FARKAS_PATH(utimensat, 1), FARKAS_PATHS(rename, 0, 1),
    FARKAS_PATHS(renameat, 1, 3), FARKAS_PATHS(renameat2, 1, 3), FARKAS_PATHS(link, 0, 1),
    FARKAS_PATHS(linkat, 1, 3), FARKAS_PATHS(symlink, 0, 1), FARKAS_PATHS(symlinkat, 0, 2),
    FARKAS_NO_PATH(getdents64), FARKAS_NO_PATH(getcwd), FARKAS_NO_PATH(fchdir),
    FARKAS_NO_PATH(fchmod), FARKAS_NO_PATH(ftruncate), FARKAS_NO_PATH(fallocate),
    FARKAS_NO_PATH(fadvise64), FARKAS_NO_PATH(flock), FARKAS_NO_PATH(fcntl), FARKAS_NO_PATH(ioctl),
    FARKAS_NO_PATH(readv), FARKAS_NO_PATH(pread64), FARKAS_NO_PATH(pwrite64),
    FARKAS_NO_PATH(preadv), FARKAS_NO_PATH(pwritev), FARKAS_NO_PATH(sendfile),
    FARKAS_NO_PATH(copy_file_range), FARKAS_NO_PATH(fsync), FARKAS_NO_PATH(fdatasync),
    FARKAS_NO_PATH(msync), FARKAS_NO_PATH(umask), FARKAS_NO_PATH(memfd_create),
};

/* The calls that even a watched program makes directly. Most cannot be made in a signal handler. */
static const uint32_t farkas_unwatched_calls[] = {
    __NR_rt_sigaction, __NR_rt_sigreturn, __NR_sigaltstack, __NR_clock_gettime, __NR_getppid,
    __NR_alarm, __NR_setitimer, __NR_set_robust_list, __NR_rseq, __NR_gettid, __NR_madvise,
};

/* The folder in which the program has started. */
static long farkas_start_folder;

static int farkas_uses_gate(void) {
  return farkas_project != NULL || farkas_watch_call != NULL;
}

int farkas_has_folder(void) {
  return farkas_folder[0] != 0;
}

/* Adds a Landlock rule. A path that does not exist needs none. */
static int farkas_permit(const char *path, uint64_t rights) {
  enum { only_path = 010000000 /* O_PATH */, add_rule = 445, beneath = 1 };
  struct __attribute__((packed)) {
    uint64_t rights;
    int32_t file;
  } rule = {rights, (int32_t)farkas_call2(__NR_open, path, only_path)};
  long status = farkas_call4(add_rule, farkas_landlock_rules, beneath, &rule, 0);
  farkas_call1(__NR_close, rule.file);
  return status == 0;
}

/* Makes the folder and enters it. Without Landlock, the program gets none. */
static void farkas_prepare_folder(void) {
  enum { write_file = 1 << 1, read_file = 1 << 2, read_folder = 1 << 3, truncate = 1 << 14 };
  enum { change_entries = 1 << 4 | 1 << 5 | 1 << 7 | 1 << 8 | 1 << 12, move_entries = 1 << 13 };
  enum { duplicate_from = 0 /* F_DUPFD */, unused_number = 200, letters = 8, suffix_bytes = 16 };
  if (farkas_project == NULL || farkas_landlock_rules < 0) {
    return;
  }
  long length = farkas_call3(
      __NR_readlink, "/proc/self/exe", farkas_folder, sizeof farkas_folder - suffix_bytes);
  unsigned char chance[letters] = {0};
  farkas_call3(__NR_getrandom, chance, sizeof chance, 0);
  for (int i = 0; i <= letters && length > 0; i++) {
    farkas_folder[length + i] = i == 0 ? '-' : (char)('a' + chance[i - 1] % 26);
  }
  uint64_t truncates = farkas_landlock_version >= 3 ? truncate : 0;
  uint64_t rights = write_file | read_file | read_folder | change_entries | truncates
      | (farkas_landlock_version >= 2 ? move_entries : 0);
  if (farkas_call2(__NR_mkdir, farkas_folder, 0700) != 0 || !farkas_permit(farkas_folder, rights)) {
    farkas_folder[0] = 0;
    return;
  }
  farkas_permit("/dev/null", write_file | read_file | truncates);
  farkas_permit("/usr", read_file);
  farkas_permit(farkas_project, read_file);
  long start = farkas_call2(__NR_open, ".", 0);
  farkas_start_folder = farkas_call3(__NR_fcntl, start, duplicate_from, unused_number);
  farkas_call1(__NR_close, start);
  farkas_call1(__NR_chdir, farkas_folder);
}

static void farkas_filter_allow(uint32_t call) {
  farkas_filter_add(farkas_equal, call, 0, 1);
  farkas_filter_add(farkas_give, SECCOMP_RET_ALLOW, 0, 0);
}

/* Lets the calls of the gate through. The program's addresses have 32 bits. */
static void farkas_filter_gate(void) {
  uint32_t place = offsetof(struct seccomp_data, instruction_pointer);
  unsigned count = FARKAS_COUNT(farkas_file_calls) + farkas_allowed_count;
  if (!farkas_uses_gate()) {
    return;
  }
  farkas_filter_refuse_owners(__NR_fcntl, SECCOMP_RET_ERRNO | farkas_eperm);
  farkas_filter_add(farkas_load, place + sizeof(uint32_t), 0, 0);
  farkas_filter_add(farkas_equal, 0, 0, 2);
  farkas_filter_add(farkas_load, place, 0, 0);
  farkas_filter_add(farkas_equal, (uint32_t)(uintptr_t)farkas_after_gate, 1, 0);
  farkas_filter_add(BPF_JMP | BPF_JA, 2 * count + 2, 0, 0);
  farkas_filter_add(farkas_load, offsetof(struct seccomp_data, nr), 0, 0);
  for (unsigned i = 0; i < FARKAS_COUNT(farkas_file_calls); i++) {
    farkas_filter_add(farkas_equal, farkas_file_calls[i].number, 0, 1);
    int is_safe = farkas_has_folder() || farkas_file_calls[i].path == farkas_no_path;
    farkas_filter_add(farkas_give, is_safe ? SECCOMP_RET_ALLOW : SECCOMP_RET_ERRNO | farkas_eperm, 0, 0);
  }
  for (unsigned i = 0; i < farkas_allowed_count; i++) {
    farkas_filter_allow(farkas_allowed_calls[i]);
  }
  farkas_filter_add(farkas_give, SECCOMP_RET_ERRNO | farkas_eperm, 0, 0);
  farkas_filter_add(farkas_load, offsetof(struct seccomp_data, nr), 0, 0);
  if (farkas_watch_call != NULL) {
    for (unsigned i = 0; i < FARKAS_COUNT(farkas_unwatched_calls); i++) {
      farkas_filter_allow(farkas_unwatched_calls[i]);
    }
    farkas_filter_add(farkas_give, SECCOMP_RET_TRAP, 0, 0);
  }
}

/* The C library loads the tables of iconv() from the system. */
static int farkas_is_inside(const char *path) {
  const char *rest = *path != '/' ? "" : farkas_after(path, farkas_folder);
  const char *device = farkas_after(path, "/dev/null");
  if (farkas_leads_up(path)) {
    return 0;
  }
  return (rest != NULL && (*rest == 0 || *rest == '/')) || (device != NULL && *device == 0)
      || (farkas_after(path, "/usr/") != NULL && farkas_contains(path, "/gconv/"));
}

static int farkas_reads_project(long number, const long *arguments) {
  const char *rest = number == __NR_openat && arguments[1] != 0 && *farkas_project != 0
      ? farkas_after((const char *)arguments[1], farkas_project)
      : NULL;
  return rest != NULL && !farkas_leads_up(rest) && (arguments[2] & farkas_open_for_writing) == 0;
}

/*
 * Makes a call that stays in the folder, and returns 1. For any other call it returns 0, and gives
 * the path that is the reason, if there is one.
 */
int farkas_call_in_folder(long number, const long *arguments, long *result, const char **outside) {
  enum { not_a_terminal = 25 /* ENOTTY */, bytes_to_read = 0x541b /* FIONREAD */ };
  const struct farkas_file_call *call = farkas_file_calls;
  const struct farkas_file_call *end = call + FARKAS_COUNT(farkas_file_calls);
  while (call < end && call->number != number) {
    call++;
  }
  *outside = NULL;
  if (call == end || !farkas_has_folder()) {
    return 0;
  }
  if (farkas_reads_project(number, arguments)) {
    long from_start[] = {farkas_start_folder, arguments[1], arguments[2], 0, 0, 0};
    *result = farkas_gate(number, from_start);
    return 1;
  }
  int changes_metadata = number == __NR_chmod || number == __NR_fchmodat || number == __NR_utimensat;
  for (int i = 0; i < 2; i++) {
    int position = i == 0 ? call->path : call->second_path;
    const char *path = position == farkas_no_path ? NULL : (const char *)arguments[position];
    /* Landlock does not guard modes and dates. */
    if (path != NULL && (!farkas_is_inside(path) || (changes_metadata && *path == '/'))) {
      *outside = path;
      return 0;
    }
  }
  if (number == __NR_fsync || number == __NR_fdatasync) {
    *result = 0; /* The folder does not outlive the program, and a disk is slow. */
  } else if (number == __NR_ioctl && (uint32_t)arguments[1] != bytes_to_read) {
    *result = -not_a_terminal;
  } else {
    *result = farkas_gate(number, arguments);
  }
  return 1;
}

/* Makes any call that the container allows. It is for the function that watches a program. */
long farkas_make_call(long number, const long *arguments) {
  long result;
  const char *outside;
  if (farkas_call_in_folder(number, arguments, &result, &outside)) {
    return result;
  }
  return outside != NULL ? farkas_usual_error((uint32_t)number) : farkas_gate(number, arguments);
}
#else
/* Library tests, which alone have files, need a 64-bit build. */
static int farkas_uses_gate(void) {
  return 0;
}

static int farkas_has_folder(void) {
  return 0;
}

static void farkas_prepare_folder(void) {}

static void farkas_filter_gate(void) {}

static int farkas_call_in_folder(long number, const long *arguments, long *result, const char **outside) {
  return 0;
}
#endif
