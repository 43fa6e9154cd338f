/* Linked into each program and shared library that the project's build makes.
 *
 * A process writes two files into FOLDER; see ProcessRecord. The flags of its instrumented files
 * are mapped to the second, so a crash loses nothing, and a forked child adds to its parent's. */
#include "system.h"

enum { id_bytes = 48, text_bytes = 4096, max_ancestors = 64 };

/* A process is named by its number and its start time, because numbers are reused. */
struct process {
  char number[24], parent[24], id[id_bytes];
};

static int equal(const char *a, const char *b) {
  while (*a && *a == *b) a++, b++;
  return *a == *b;
}

static void proc_path(char *path, const char *number, const char *name) {
  append(append(append(path, "/proc/"), number), name);
}

static int describe(const char *number, struct process *process) {
  enum { parent_field = 4, start_field = 22 };
  char path[64], stat[1024];
  proc_path(path, number, "/stat");
  long length = read_file(path, stat, sizeof stat - 1), at = length;
  stat[length] = 0;
  while (at > 0 && stat[at] != ')') at--; /* the name before it may hold blanks */
  for (long i = 0; i < length; i++) stat[i] = stat[i] == ' ' ? 0 : stat[i];
  for (int field = 2; at > 0 && at < length; at++) {
    if (stat[at]) continue;
    if (++field == parent_field) append(process->parent, stat + at + 1);
    if (field == start_field) {
      append(process->number, stat);
      append(append(append(process->id, stat), "-"), stat + at + 1);
      return 1;
    }
  }
  return 0;
}

static long open_record(const struct process *process, const char *suffix, long flags) {
  char path[sizeof FOLDER + 2 * id_bytes];
  append(append(append(path, FOLDER "/"), process->id), suffix);
  return open_file(path, read_write | create | flags);
}

/* Writes the id, the folder and the arguments. A NUL ends the first two, and \1\0 the last. */
static void write_process(long file, const struct process *process) {
  char path[64], text[id_bytes + 2 * text_bytes + 4];
  char *end = append(text, process->id) + 1;
  proc_path(path, process->number, "/cwd");
  long length = call(sys_readlink, (long)path, (long)end, text_bytes);
  end = append(end + (length < 0 ? 0 : length), "") + 1;
  proc_path(path, process->number, "/cmdline");
  end = append(end + read_file(path, end, text_bytes), "\1") + 1;
  call(sys_write, file, (long)text, end - text);
}

/* In a forked child this is still the parent, unless the child has loaded a library. */
static struct process self;

#ifdef RECORD_CALLS
#include "recorder.c"
#endif

/* Describes this process and its ancestors once, and opens its flags. */
static long open_hits(void) {
  static long described_by;
  long number = call(sys_getpid, 0, 0, 0);
  if (described_by != number) {
    if (!describe("self", &self)) return -1;
    described_by = number;
#ifdef RECORD_CALLS
    start_clock();
#endif
    long file = open_record(&self, ".process", exclusive);
    struct process each;
    int known = file >= 0 && describe(self.number, &each);
    for (int i = 0; known && i < max_ancestors && !equal(each.number, FARKAS_PROCESS); i++) {
      write_process(file, &each);
      known = describe(each.parent, &each);
    }
    call(sys_close, file, 0, 0);
  }
  return open_record(&self, ".hits", 0);
}

/* Extends the file if it is too short; the last byte of each part is unused. */
static char *map_part(long file, unsigned long offset, unsigned long size) {
  call(sys_lseek, file, offset + size - 1, 0);
  return call(sys_write, file, (long)"", 1) == 1 ? map_file(file, 0, offset, size) : 0;
}

/* Makes the flags of one instrumented file a part of the record. */
__attribute__((weak, visibility("hidden"))) void __farkas_attach(char *hits, unsigned long offset,
                                                                 unsigned long size) {
  long file = open_hits();
  char *part = map_part(file, offset, size);
  if (part) {
    for (unsigned long i = 0; i < size; i++) /* earlier constructors may have set some */
      if (hits[i]) part[i] = 1;
    call(sys_munmap, (long)part, size, 0);
    map_file(file, hits, offset, size);
  }
  call(sys_close, file, 0, 0);
}

#ifdef PROGRAM
/* The first page: whether the process has exited, and with which code. */
static char *ending;
static long owner;

static void note_exit(int code, void *unused) {
  if (ending && call(sys_getpid, 0, 0, 0) == owner) ending[1] = (char)code, ending[0] = 1;
}

int on_exit(void (*)(int, void *), void *);

__attribute__((constructor(101))) static void start(void) {
  long file = open_hits();
  ending = map_part(file, 0, page_bytes);
  owner = call(sys_getpid, 0, 0, 0);
  call(sys_close, file, 0, 0);
  on_exit(note_exit, 0);
}

__attribute__((weak, noreturn)) void _exit(int code) {
  note_exit(code, 0);
  for (;;) call(sys_exit_group, code, 0, 0);
}

__attribute__((weak, noreturn, alias("_exit"))) void _Exit(int code);
#endif
