/*
 * Reports what the container refuses during the trial of new tests. Outside the container such a
 * call would be made, so a test that makes one is not delivered. RefusedCall.java reads the lines.
 *
 * Every refused call is reported, except those that cannot reach beyond the process and its own
 * folder. A look at another path is reported too, because it fails here, and the trial cannot show
 * what the program would do with a file that exists.
 */

/* The linker defines it for such a trial. */
extern char farkas_reports_refusals[] __attribute__((weak));

enum {
  farkas_enoent = 2,
  farkas_eperm = 1,
  farkas_open_for_writing = 01 | 02 | 0100 | 01000, /* O_WRONLY, O_RDWR, O_CREAT, O_TRUNC */
  farkas_open_creating = 0100,
  farkas_open_without_name = 020000000, /* O_TMPFILE */
  farkas_no_argument = -1
};

/* Calls that act only on the process, or on descriptors that it has made itself. */
static const uint32_t farkas_local_calls[] = {
    __NR_ioctl, __NR_fcntl, __NR_flock, __NR_fsync, __NR_fdatasync, __NR_ftruncate,
    __NR_pread64, __NR_pwrite64, __NR_readv, __NR_poll, __NR_ppoll, __NR_select, __NR_pselect6,
    __NR_epoll_create1, __NR_eventfd2, __NR_timerfd_create, __NR_memfd_create, __NR_getcwd,
    __NR_sched_getaffinity, __NR_sched_setaffinity, __NR_sched_getparam, __NR_sched_getscheduler,
    __NR_sched_get_priority_max, __NR_sched_get_priority_min, __NR_getpriority, __NR_getcpu,
    __NR_prlimit64, __NR_getrlimit, __NR_sysinfo, __NR_prctl, __NR_umask, __NR_getitimer,
    __NR_getgroups, __NR_getresuid, __NR_getresgid, __NR_getsid, __NR_getpgid, __NR_getpgrp,
    __NR_setpgid, __NR_mlock, __NR_munlock, __NR_mincore, __NR_msync, __NR_pause,
    __NR_rt_sigpending, __NR_rt_sigsuspend, __NR_rt_sigtimedwait, __NR_set_tid_address,
    436, /* close_range */
#ifdef __i386__
    __NR_fcntl64, __NR_ftruncate64, __NR_ugetrlimit, __NR__newselect, __NR_waitpid,
#endif
};

enum farkas_path_use { farkas_looks, farkas_opens, farkas_changes };

/* Calls that stay within the folder if their paths do. An open call has its flags after the path. */
static const struct farkas_path_call {
  uint32_t number;
  enum farkas_path_use use;
  int path;
  int second_path;
} farkas_calls_with_paths[] = {
    {__NR_open, farkas_opens, 0, farkas_no_argument},
    {__NR_openat, farkas_opens, 1, farkas_no_argument},
    {__NR_statx, farkas_looks, 1, farkas_no_argument},
#ifdef __i386__
    {__NR_fstatat64, farkas_looks, 1, farkas_no_argument},
#else
    {__NR_newfstatat, farkas_looks, 1, farkas_no_argument},
#endif
    {__NR_stat, farkas_looks, 0, farkas_no_argument},
    {__NR_lstat, farkas_looks, 0, farkas_no_argument},
    {__NR_access, farkas_looks, 0, farkas_no_argument},
    {__NR_faccessat, farkas_looks, 1, farkas_no_argument},
    {439 /* faccessat2 */, farkas_looks, 1, farkas_no_argument},
    {__NR_readlink, farkas_looks, 0, farkas_no_argument},
    {__NR_readlinkat, farkas_looks, 1, farkas_no_argument},
    {__NR_chdir, farkas_changes, 0, farkas_no_argument},
    {__NR_creat, farkas_changes, 0, farkas_no_argument},
    {__NR_truncate, farkas_changes, 0, farkas_no_argument},
    {__NR_unlink, farkas_changes, 0, farkas_no_argument},
    {__NR_unlinkat, farkas_changes, 1, farkas_no_argument},
    {__NR_mkdir, farkas_changes, 0, farkas_no_argument},
    {__NR_mkdirat, farkas_changes, 1, farkas_no_argument},
    {__NR_rmdir, farkas_changes, 0, farkas_no_argument},
    {__NR_rename, farkas_changes, 0, 1},
    {__NR_renameat, farkas_changes, 1, 3},
    {__NR_renameat2, farkas_changes, 1, 3},
};

/* The C library and the test frameworks read there, and tmpfile() looks whether /tmp exists. */
static const char *const farkas_system_paths[] = {
    "/dev/", "/etc/", "/lib/", "/lib32/", "/lib64/", "/nix/store/", "/proc/", "/sys/", "/usr/"};

/* Writing to these changes no file. */
static const char *const farkas_stream_paths[] = {"/dev/null", "/dev/std", "/proc/self/fd/"};

#define FARKAS_COUNT(array) (sizeof(array) / sizeof *(array))

/* Copies of the standard output and error, since tests and frameworks redirect those. */
static long farkas_report_files[2];

/* Stands for every file that the program creates in its own folder. */
static long farkas_own_file;

static long farkas_first_process;

static void farkas_prepare_reports(void) {
  enum { duplicate_from = 0 /* F_DUPFD */, unused_number = 200 };
  farkas_report_files[0] = farkas_call3(__NR_fcntl, 1, duplicate_from, unused_number);
  farkas_report_files[1] = farkas_call3(__NR_fcntl, 2, duplicate_from, unused_number);
  long file = farkas_call2(__NR_memfd_create, "farkas", 0);
  farkas_own_file = farkas_call3(__NR_fcntl, file, duplicate_from, unused_number);
  farkas_call1(__NR_close, file);
  farkas_first_process = farkas_call0(__NR_getpid);
}

/* Returns the rest of the text, or NULL if it has another start. */
static const char *farkas_after(const char *text, const char *start) {
  for (; *start != 0; start++) {
    if (*text++ != *start) {
      return NULL;
    }
  }
  return text;
}

static int farkas_contains(const char *text, const char *part) {
  while (*text != 0 && farkas_after(text, part) == NULL) {
    text++;
  }
  return *text != 0;
}

static int farkas_starts_with_one(const char *path, const char *const *starts, unsigned count) {
  for (unsigned i = 0; i < count; i++) {
    if (farkas_after(path, starts[i]) != NULL) {
      return 1;
    }
  }
  return 0;
}

struct farkas_line {
  unsigned length;
  char text[400];
};

static void farkas_append(struct farkas_line *line, const char *text) {
  for (; *text != 0 && line->length < sizeof line->text - 1; text++) {
    line->text[line->length++] = (unsigned char)*text < ' ' ? '?' : *text;
  }
}

/*
 * A plain suite runs each test in a child, so what its first process does concerns all tests. So
 * does the start of another program, since no search delivers a test that starts one.
 */
static void farkas_report(const char *kind, const char *detail) {
  int all = farkas_call0(__NR_getpid) == farkas_first_process || farkas_after(kind, "starts") != NULL;
  struct farkas_line line;
  if (farkas_reports_refusals == NULL) {
    return;
  }
  line.length = 0;
  line.text[line.length++] = '\n';
  farkas_append(&line, all ? "@refused program " : "@refused test ");
  farkas_append(&line, kind);
  farkas_append(&line, " ");
  farkas_append(&line, detail);
  line.text[line.length++] = '\n';
  for (unsigned i = 0; i < FARKAS_COUNT(farkas_report_files); i++) {
    farkas_call3(__NR_write, farkas_report_files[i], line.text, line.length);
  }
}

static int farkas_leads_up(const char *path) {
  for (const char *part = path; *part != 0; part++) {
    if ((part == path || part[-1] == '/') && part[0] == '.' && part[1] == '.'
        && (part[2] == '/' || part[2] == 0)) {
      return 1;
    }
  }
  return 0;
}

static void farkas_judge_path(const char *path, int changes) {
  if (path == NULL) {
    return;
  }
  const char *in_tmp = farkas_after(path, "/tmp");
  int harmless = *path != '/'
      || farkas_starts_with_one(path, farkas_stream_paths, FARKAS_COUNT(farkas_stream_paths))
      || (!changes && in_tmp != NULL && *in_tmp == 0)
      || (!changes && farkas_starts_with_one(path, farkas_system_paths, FARKAS_COUNT(farkas_system_paths)));
  if (!harmless || farkas_leads_up(path)) {
    farkas_report(changes ? "changes" : "reads", path);
  }
}

/* A delivered suite can create a file in its own folder, so its tests must pass if that succeeds. */
static long farkas_judge_open(const char *path, long flags) {
  if ((flags & farkas_open_without_name) != 0) {
    return -farkas_enoent;
  }
  farkas_judge_path(path, (flags & farkas_open_for_writing) != 0);
  int creates = farkas_reports_refusals != NULL && (flags & farkas_open_creating) != 0 && path != NULL && *path != 0;
  return creates && !farkas_contains(path, "/") ? farkas_call1(__NR_dup, farkas_own_file) : -farkas_enoent;
}

/* The error that the filter gives when it does not trap. */
static long farkas_usual_error(uint32_t number) {
  for (unsigned i = 0; i < farkas_path_count; i++) {
    if (number == farkas_path_calls[i]) {
      return -farkas_enoent;
    }
  }
  return -farkas_eperm;
}

static int farkas_is_local(uint32_t number, const long *arguments) {
  for (unsigned i = 0; i < FARKAS_COUNT(farkas_local_calls); i++) {
    if (number == farkas_local_calls[i]) {
      return 1;
    }
  }
  /* Check signals the process group that it has made for a test. */
  int process = (int)arguments[0];
  return number == __NR_kill && (process < -1 || process == farkas_call0(__NR_getpid));
}

/* Reports a refused call if it matters, and returns its result. */
static long farkas_judge_call(uint32_t number, const long *arguments) {
  for (unsigned i = 0; i < FARKAS_COUNT(farkas_calls_with_paths); i++) {
    const struct farkas_path_call *call = &farkas_calls_with_paths[i];
    if (call->number != number) {
      continue;
    }
    const char *path = (const char *)arguments[call->path];
    if (call->use == farkas_opens) {
      return farkas_judge_open(path, arguments[call->path + 1]);
    }
    farkas_judge_path(path, call->use == farkas_changes);
    if (call->second_path != farkas_no_argument) {
      farkas_judge_path((const char *)arguments[call->second_path], 1);
    }
    return farkas_usual_error(number);
  }
  if (number == __NR_execve) {
    farkas_report("starts", (const char *)arguments[0]);
  } else if (!farkas_is_local(number, arguments)) {
    char digits[] = {(char)('0' + number / 100 % 10), (char)('0' + number / 10 % 10), (char)('0' + number % 10), 0};
    farkas_report("calls", digits);
  }
  return farkas_usual_error(number);
}

/*
 * Stands in for rt_sigprocmask, and keeps SIGSYS unblocked. The C library blocks all signals while
 * it starts a program, and the kernel would then end the process instead of calling the handler.
 */
static long farkas_change_mask(uint64_t *mask, const long *arguments) {
  uint64_t before = *mask;
  const uint64_t *given = (const uint64_t *)arguments[1];
  if (given != NULL) {
    int how = (int)arguments[0];
    *mask = how == SIG_BLOCK ? before | *given : how == SIG_UNBLOCK ? before & ~*given : *given;
    *mask &= ~(UINT64_C(1) << (SIGSYS - 1));
  }
  if (arguments[2] != 0) {
    *(uint64_t *)arguments[2] = before;
  }
  return 0;
}
