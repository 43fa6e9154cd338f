#include "system.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/futex.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/sysinfo.h>

#include "descriptors.h"
#include "faults.h"
#include "feedback.h"
#include "files.h"
#include "heap.h"
#include "language.h"
#include "program.h"

enum {
  WORK_PER_SYSTEM_CALL = 120,
  MAX_MAPPINGS = 64,
  MAX_MAPPED_BYTES = 64 << 20,
  USUAL_MASK = 022,
  FIRST_IDENTITY = 1000,
  OTHER_DATE_SECONDS = 400 * 86400 + 4000,
};

/* These bits say what a call takes and gives. */
enum {
  TAKES_DESCRIPTOR = 1, /* It is the first argument. */
  GIVES_DESCRIPTOR = 2,
  PATH_FIRST = 4,
  PATH_SECOND = 8,
  WRITES = 16, /* It may change the contents of a file. */
  ONLY_LOOKS = 32, /* If its path is missing, an argument with that text is meant to be a file. */
  KNOWN = 64,
};

#define ON_DESCRIPTOR (KNOWN | TAKES_DESCRIPTOR)
#define ON_PATH (KNOWN | PATH_FIRST)
#define ON_PATH_AT (KNOWN | TAKES_DESCRIPTOR | PATH_SECOND)

static const byte file_calls[] = {
    [SYS_read] = ON_DESCRIPTOR,
    [SYS_close] = ON_DESCRIPTOR,
    [SYS_lseek] = ON_DESCRIPTOR,
    [SYS_fstat] = ON_DESCRIPTOR,
    [SYS_write] = ON_DESCRIPTOR | WRITES,
    [SYS_writev] = ON_DESCRIPTOR | WRITES,
    [SYS_pwrite64] = ON_DESCRIPTOR | WRITES,
    [SYS_pwritev] = ON_DESCRIPTOR | WRITES,
    [SYS_ftruncate] = ON_DESCRIPTOR | WRITES,
    [SYS_fallocate] = ON_DESCRIPTOR | WRITES,
    [SYS_readv] = ON_DESCRIPTOR,
    [SYS_pread64] = ON_DESCRIPTOR,
    [SYS_preadv] = ON_DESCRIPTOR,
    [SYS_fsync] = ON_DESCRIPTOR,
    [SYS_fdatasync] = ON_DESCRIPTOR,
    [SYS_fadvise64] = ON_DESCRIPTOR,
    [SYS_flock] = ON_DESCRIPTOR,
    [SYS_fcntl] = ON_DESCRIPTOR,
    [SYS_ioctl] = ON_DESCRIPTOR,
    [SYS_fchmod] = ON_DESCRIPTOR,
    [SYS_fchdir] = ON_DESCRIPTOR,
    [SYS_getdents64] = ON_DESCRIPTOR,
    [SYS_dup] = ON_DESCRIPTOR | GIVES_DESCRIPTOR,
    [SYS_open] = ON_PATH | GIVES_DESCRIPTOR | ONLY_LOOKS,
    [SYS_openat] = ON_PATH_AT | GIVES_DESCRIPTOR | ONLY_LOOKS,
    [SYS_creat] = ON_PATH | GIVES_DESCRIPTOR | WRITES,
    [SYS_stat] = ON_PATH | ONLY_LOOKS,
    [SYS_lstat] = ON_PATH | ONLY_LOOKS,
    [SYS_access] = ON_PATH | ONLY_LOOKS,
    [SYS_newfstatat] = ON_PATH_AT | ONLY_LOOKS,
    [SYS_faccessat] = ON_PATH_AT | ONLY_LOOKS,
    [SYS_readlink] = ON_PATH,
    [SYS_readlinkat] = ON_PATH_AT,
    [SYS_getcwd] = KNOWN,
    [SYS_chdir] = ON_PATH,
    [SYS_truncate] = ON_PATH | WRITES | ONLY_LOOKS,
    [SYS_unlink] = ON_PATH | ONLY_LOOKS,
    [SYS_unlinkat] = ON_PATH_AT | ONLY_LOOKS,
    [SYS_mkdir] = ON_PATH,
    [SYS_mkdirat] = ON_PATH_AT,
    [SYS_rmdir] = ON_PATH,
    [SYS_chmod] = ON_PATH,
    [SYS_fchmodat] = ON_PATH_AT,
    [SYS_utimensat] = ON_PATH_AT,
    [SYS_rename] = ON_PATH | WRITES | ONLY_LOOKS,
    [SYS_link] = ON_PATH | WRITES,
    [SYS_symlink] = ON_PATH,
};

static struct {
  int has_changed_mask;
  int mapping_count;
  struct mapping {
    long start;
    long size;
  } mappings[MAX_MAPPINGS];
} process;

static _Noreturn void refuse(long number) {
  char words[DETAIL_BYTES];
  switch (number) {
    case SYS_socket:
    case SYS_socketpair:
      discard(LOST_BY_SYSTEM_CALL, "opens a socket");
    case SYS_clone:
    case SYS_fork:
    case SYS_vfork:
    case SYS_execve:
      discard(LOST_BY_SYSTEM_CALL, "starts a thread or a process");
    case SYS_futex:
    case SYS_nanosleep:
    case SYS_clock_nanosleep:
    case SYS_pause:
      discard(LOST_BY_SYSTEM_CALL, "waits");
    default:
      snprintf(words, sizeof words, "makes system call %ld", number);
      discard(LOST_BY_SYSTEM_CALL, words);
  }
}

static int is_mapped(long start, long size) {
  for (int i = 0; i < process.mapping_count; i++) {
    struct mapping *each = &process.mappings[i];
    if (start >= each->start && size >= 0 && start + size <= each->start + each->size) {
      return 1;
    }
  }
  return 0;
}

static long map_memory(long *arguments) {
  enum { ADDRESS, SIZE, FLAGS = 3, DESCRIPTOR, PAGE_BYTES = 4096 };
  int is_fixed = arguments[FLAGS] & MAP_FIXED;
  if ((unsigned long)arguments[SIZE] > MAX_MAPPED_BYTES || process.mapping_count == MAX_MAPPINGS
      || (is_fixed && !is_mapped(arguments[ADDRESS], arguments[SIZE]))) {
    discard(LOST_BY_MEMORY, "");
  }
  if (!(arguments[FLAGS] & MAP_ANONYMOUS)) {
    arguments[DESCRIPTOR] = real_descriptor(arguments[DESCRIPTOR]);
    note_written_files();
  }
  long start = farkas_make_call(SYS_mmap, arguments);
  if (start > 0 && !is_fixed) {
    process.mappings[process.mapping_count++] =
        (struct mapping){start, (arguments[SIZE] + PAGE_BYTES - 1) & -PAGE_BYTES};
  }
  return start;
}

/* In one layout, a file has another date, owner and place on the disk. So no test checks these. */
static void vary_status(struct stat *status) {
  status->st_atime += OTHER_DATE_SECONDS;
  status->st_mtime += OTHER_DATE_SECONDS;
  status->st_ctime += OTHER_DATE_SECONDS;
  status->st_ino++;
  status->st_dev++;
  status->st_uid += FIRST_IDENTITY;
  status->st_gid += FIRST_IDENTITY;
  status->st_blocks += 8;
  status->st_blksize /= 8;
  status->st_size += S_ISDIR(status->st_mode) ? FIRST_IDENTITY : 0;
}

/* Returns the path of a call. One that names a descriptor by an empty path has none. */
static const char *path_of(long number, const long *arguments) {
  int kind = file_calls[number];
  const char *path = kind & PATH_FIRST    ? (char *)arguments[0]
                     : kind & PATH_SECOND ? (char *)arguments[1]
                                          : 0;
  return number == SYS_newfstatat && arguments[3] & AT_EMPTY_PATH && !*path ? 0 : path;
}

/* The owner must keep the use of a new file, or the results would differ for root. */
static int locks_owner_out(long number, const long *arguments, long flags) {
  switch (number) {
    case SYS_openat:
      return flags & O_CREAT && !(arguments[3] & S_IRUSR);
    case SYS_mkdir:
      return (arguments[1] & S_IRWXU) != S_IRWXU;
    case SYS_mkdirat:
      return (arguments[2] & S_IRWXU) != S_IRWXU;
    case SYS_chmod:
    case SYS_fchmod:
      return !(arguments[1] & S_IRUSR);
    default:
      return 0;
  }
}

static long call_on_file(long number, long *arguments) {
  int kind = file_calls[number];
  const char *path = path_of(number, arguments);
  long flags = number == SYS_openat ? arguments[2] : number == SYS_open ? arguments[1] : 0;
  int is_status = number == SYS_fstat || (number == SYS_newfstatat && !path);
  int descriptor = arguments[0];
  long result;
  if (kind & TAKES_DESCRIPTOR && use_descriptor(number, is_status, arguments, &result)) {
    return result;
  }
  /* The C library looks for settings of the machine in this way, and can do without them. */
  if (language.is_cpp && path && *path == '/' && flags == (O_RDONLY | O_CLOEXEC)) {
    return -ENOENT;
  }
  if (path || number == SYS_getcwd) {
    enter_folder();
  }
  if (locks_owner_out(number, arguments, flags)) {
    discard(LOST_BY_MISUSE, "");
  }
  const char *outside;
  if (!farkas_call_in_folder(number, arguments, &result, &outside)) {
    if (outside) {
      discard(LOST_BY_OUTSIDE_PATH, outside);
    }
    result = farkas_make_call(number, arguments);
  }
  if (kind & WRITES || flags & (O_CREAT | O_TRUNC)) {
    note_written_files();
  }
  if (result == -ENOENT && path && kind & ONLY_LOOKS && !(flags & O_CREAT)) {
    learn_path(path);
  }
  if (result == -EAGAIN && number != SYS_flock && number != SYS_fcntl) {
    discard(LOST_BY_SYSTEM_CALL, "waits");
  }
  if (result < 0) {
    return result;
  }
  if (number == SYS_close) {
    forget_descriptor(descriptor);
  } else if (layout.descends && number == SYS_getdents64) {
    reverse_entries((byte *)arguments[1], result);
  } else if (layout.descends && number == SYS_newfstatat) {
    vary_status((struct stat *)arguments[2]);
  } else if (layout.descends && (is_status || number == SYS_stat || number == SYS_lstat)) {
    vary_status((struct stat *)arguments[1]);
  }
  int duplicates =
      number == SYS_fcntl && (arguments[1] == F_DUPFD || arguments[1] == F_DUPFD_CLOEXEC);
  return kind & GIVES_DESCRIPTOR || duplicates ? adopt_descriptor(result) : result;
}

/* No call on the pipe blocks. One that would have to wait ends the run. */
static long make_pipe(int *given, long flags) {
  int ends[2];
  long result = SYSTEM_CALL(pipe2, (long)ends, flags | O_NONBLOCK);
  for (int i = 0; i < COUNT(ends) && result == 0; i++) {
    given[i] = adopt_descriptor(ends[i]);
  }
  return result;
}

EXPORTED long farkas_watch_call(long number, long *arguments) {
  long result;
  if ((number == SYS_write || number == SYS_writev) && capture_output(number, arguments, &result)) {
    return result;
  }
  if (!run.active) {
    return farkas_make_call(number, arguments);
  }
  run.work += WORK_PER_SYSTEM_CALL;
  if (number >= 0 && number < COUNT(file_calls) && file_calls[number]) {
    return call_on_file(number, arguments);
  }
  switch (number) {
    case SYS_dup2:
    case SYS_dup3:
      return redirect_stream(arguments[0], arguments[1]);
    case SYS_pipe:
    case SYS_pipe2:
      return make_pipe((int *)arguments[0], number == SYS_pipe2 ? arguments[1] : 0);
    case SYS_mmap:
      return map_memory(arguments);
    case SYS_munmap:
    case SYS_mprotect:
    case SYS_msync:
      if (!is_mapped(arguments[0], arguments[1])) {
        discard(LOST_BY_MISUSE, "");
      }
      return farkas_make_call(number, arguments);
    case SYS_umask:
      process.has_changed_mask = 1;
      return farkas_make_call(number, arguments);
    case SYS_getrandom:
      return farkas_make_call(number, arguments);
    case SYS_getpid:
    case SYS_getuid:
    case SYS_geteuid:
    case SYS_getgid:
    case SYS_getegid:
      return FIRST_IDENTITY * layout.descends + 1;
    case SYS_futex:
      if ((arguments[1] & FUTEX_CMD_MASK) != FUTEX_WAKE) {
        refuse(number);
      }
      return 0;
    case SYS_sched_getaffinity:
      if (!language.is_cpp) {
        refuse(number);
      }
      return -EPERM;
    case SYS_sysinfo:
      /* qsort() asks how much memory there is. */
      *(struct sysinfo *)arguments[0] =
          (struct sysinfo){.totalram = (4ul + layout.descends) << 30, .mem_unit = 1};
      return 0;
    case SYS_sched_yield:
      return 0;
    case SYS_tgkill:
      fail(ASSERTION, 0);
    case SYS_exit_group:
      end_program(arguments[0]);
    default:
      refuse(number);
  }
}

void reset_system(void) {
  while (process.mapping_count > 0) {
    struct mapping *each = &process.mappings[--process.mapping_count];
    SYSTEM_CALL(munmap, each->start, each->size);
  }
  if (process.has_changed_mask) {
    SYSTEM_CALL(umask, USUAL_MASK);
    process.has_changed_mask = 0;
  }
  reset_descriptors();
  reset_files();
}
