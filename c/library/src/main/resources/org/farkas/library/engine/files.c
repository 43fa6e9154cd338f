#include "files.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "descriptors.h"
#include "feedback.h"
#include "hash.h"
#include "heap.h"
#include "language.h"
#include "observations.h"
#include "samples.h"
#include "switches.h"
#include "system.h"
#include "thunks.h"

enum {
  MAX_FILES = 8,
  MAX_CHECKED_FILES = 8,
  MAX_FOLDER_DEPTH = 16,
  ENTRY_BYTES = 2048,
  BLOCK_BYTES = 1 << 16,
  WORK_PER_FILE = 1500,
  WORK_PER_FOLDER = 600,
  WRITTEN_BYTES_PER_WORK = 32,
};

/* This asks the sandbox for a folder. The search reads no file of the project. */
EXPORTED const char farkas_project[] = "";

struct file {
  char name[MAX_NAME];
  struct argument argument;
};

/* A test has checked, or has given, a file of this name with these contents. */
struct known_file {
  char name[MAX_NAME];
  long size;
  uint32_t sum;
};

static struct {
  /* One layout has another folder, so no test depends on its path. */
  long folders[2];
  long current; /* It is 0 until the run enters a folder. */
  int may_have_changed;
  int count;
  int written_count;
  struct file given[MAX_FILES];
  int known_count;
  struct known_file known[MAX_FILES + MAX_CHECKED_FILES];
} files;

static long open_folder(long parent, const char *name) {
  long folder = SYSTEM_CALL(openat, parent, (long)name, O_RDONLY | O_DIRECTORY | O_NOFOLLOW);
  long moved = SYSTEM_CALL(fcntl, folder, F_DUPFD, FIRST_OWN_DESCRIPTOR);
  SYSTEM_CALL(close, folder);
  return moved;
}

void prepare_worker_folders(void) {
  for (int i = 0; i < COUNT(files.folders) && farkas_has_folder(); i++) {
    char name[MAX_NAME];
    snprintf(name, sizeof name, "%s-%ld", i ? "other-worker" : "worker", SYSTEM_CALL(getpid, 0));
    SYSTEM_CALL(mkdirat, AT_FDCWD, (long)name, S_IRWXU);
    files.folders[i] = open_folder(AT_FDCWD, name);
  }
}

static struct file *add_file(struct step *step, int k) {
  if (files.count == MAX_FILES) {
    discard(LOST_BY_LIMIT, "");
  }
  if (!settings.has_folder || !farkas_has_folder()) {
    discard(LOST_BY_NO_FOLDER, "");
  }
  struct file *file = &files.given[files.count++];
  step->arguments[k].value = 0;
  step->times = 1;
  file->argument = step->arguments[k];
  sprintf(file->name, "file%d", files.count);
  return file;
}

char *make_file(struct step *step, int k) {
  const char *name = add_file(step, k)->name;
  farkas_lengths[k] = strlen(name);
  return strcpy((char *)allocate(farkas_lengths[k] + 1, MALLOC_ALIGNMENT, 1), name);
}

int make_descriptor(struct step *step, int k) {
  return promise_descriptor(add_file(step, k) - files.given);
}

/* Returns whether the file is new or has changed. */
static int take_note(const char *name, long size, uint32_t sum) {
  struct known_file *each = files.known;
  while (each < files.known + files.known_count && strcmp(each->name, name) != 0) {
    each++;
  }
  if (each == files.known + COUNT(files.known)) {
    return 0;
  }
  int is_new = each == files.known + files.known_count;
  int differs = is_new || each->size != size || each->sum != sum;
  files.known_count += is_new;
  strcpy(each->name, name);
  each->size = size;
  each->sum = sum;
  return differs;
}

static void fill(long descriptor, const struct file *file) {
  text contents = contents_of(&file->argument);
  if (SYSTEM_CALL(write, descriptor, (long)contents.bytes, contents.size) != contents.size) {
    discard(LOST_BY_LIMIT, "");
  }
  grant_work_for(&file->argument);
  run.work += WORK_PER_FILE + contents.size / WRITTEN_BYTES_PER_WORK;
  if (observer.current) {
    take_note(file->name, contents.size, checksum(contents.bytes, contents.size));
  }
}

void enter_folder(void) {
  if (!settings.has_folder || !farkas_has_folder()) {
    discard(LOST_BY_NO_FOLDER, "");
  }
  if (!files.current) {
    files.current = files.folders[layout.descends];
    SYSTEM_CALL(fchdir, files.current);
    run.work += WORK_PER_FOLDER;
  }
  while (files.written_count < files.count) {
    const struct file *file = &files.given[files.written_count++];
    long descriptor = adopt_descriptor(SYSTEM_CALL(openat, files.current, (long)file->name,
                                                   O_WRONLY | O_CREAT | O_TRUNC, DEFFILEMODE));
    fill(descriptor, file);
    SYSTEM_CALL(close, descriptor);
    forget_descriptor(descriptor);
  }
}

long open_for_descriptor(int file) {
  enter_folder();
  return SYSTEM_CALL(openat, files.current, (long)files.given[file].name, O_RDWR);
}

/* Marks the parameter of the only argument so far that has a text or a number. */
static void learn_parameter(const char *path, int number) {
  struct parameter *found = 0;
  int count = 0;
  for (int i = 0; i <= MIN(run.step, run.scenario->count - 1); i++) {
    const struct step *step = &run.scenario->steps[i];
    /* A repeated call may have counted up to the number. */
    count += !path && step->times > 1 ? 2 : 0;
    FOR_PARAMETERS(step) {
      const struct argument *each = &step->arguments[k];
      struct parameter *parameter = parameter_of(step, k);
      int has_it = path ? parameter->role == DATA && each->size == strlen(path)
                              && memcmp(each->bytes, path, each->size) == 0
                        : parameter->role == NUMBER && each->value == number;
      if (each->mode == VALUE && has_it) {
        count++;
        found = operation_of(step)->sets_up && language.is_cpp ? 0 : parameter;
      }
    }
  }
  if (count == 1 && found && !farkas_mutating
      && (!path || (found->type == TEXT_TYPE && found->partner < 0 && !found->elements))) {
    found->is_path = 1;
  }
}

void learn_path(const char *path) {
  if (*path) {
    learn_parameter(path, 0);
  }
}

void learn_descriptor(int number) {
  if (settings.has_folder) {
    learn_parameter(0, number);
  }
}

void note_written_files(void) {
  files.may_have_changed = 1;
}

void observe_file(int id, const char *name, text start, long size, uint32_t sum) {
  struct shown before = showing.shown;
  start_showing();
  show_bytes(start.bytes, start.size);
  showing.shown.sum += hash((const byte *)name, strlen(name)) + (size << 32 | sum);
  observe(id, FILE_PART, SHOWS_FILE, name);
  showing.shown = before;
}

static void read_and_observe(int id, const char *name) {
  static byte block[BLOCK_BYTES];
  byte start[MAX_TEXT];
  long file = SYSTEM_CALL(openat, files.current, (long)name, O_RDONLY);
  long total = 0;
  uint32_t sum = FNV_OFFSET;
  for (long size; (size = SYSTEM_CALL(read, file, (long)block, sizeof block)) > 0; total += size) {
    if (total == 0) {
      memcpy(start, block, MIN(size, MAX_TEXT));
    }
    sum = continued_checksum(sum, block, size);
  }
  SYSTEM_CALL(close, file);
  run.work += WORK_PER_FOLDER + total / WRITTEN_BYTES_PER_WORK;
  if (file >= 0 && take_note(name, total, sum)) {
    observe_file(id, name, (text){start, MIN(total, MAX_TEXT)}, total, sum);
  }
}

#define FOR_ENTRIES(each, bytes, size) \
  for (struct dirent64 *each = (void *)(bytes); (byte *)each < (bytes) + (size); \
       each = (void *)each + each->d_reclen)

static int by_name(const void *one, const void *other) {
  return strcmp(*(char *const *)one, *(char *const *)other);
}

void observe_files(int id) {
  _Alignas(struct dirent64) byte entries[ENTRY_BYTES];
  const char *names[COUNT(files.known)];
  int count = 0;
  if (!files.current || !files.may_have_changed) {
    return;
  }
  files.may_have_changed = 0;
  SYSTEM_CALL(lseek, files.current, 0, SEEK_SET);
  long size = SYSTEM_CALL(getdents64, files.current, (long)entries, sizeof entries);
  FOR_ENTRIES(each, entries, size) {
    if (each->d_type == DT_REG && strlen(each->d_name) < MAX_NAME && count < COUNT(names)) {
      names[count++] = each->d_name;
    }
  }
  qsort(names, count, sizeof *names, by_name);
  for (int i = 0; i < count; i++) {
    read_and_observe(id, names[i]);
  }
}

void reverse_entries(byte *entries, long size) {
  static byte reversed[BLOCK_BYTES];
  if (size <= BLOCK_BYTES) {
    FOR_ENTRIES(each, entries, size) {
      memcpy(reversed + size - ((byte *)each - entries) - each->d_reclen, each, each->d_reclen);
    }
    memcpy(entries, reversed, size);
  }
}

int uses_folder(void) {
  return files.current || files.count > 0;
}

static void empty_folder(long folder, int depth) {
  _Alignas(struct dirent64) byte entries[ENTRY_BYTES];
  SYSTEM_CALL(lseek, folder, 0, SEEK_SET);
  for (long size; (size = SYSTEM_CALL(getdents64, folder, (long)entries, sizeof entries)) > 0;) {
    FOR_ENTRIES(each, entries, size) {
      const char *name = each->d_name;
      if (strcmp(name, ".") != 0 && strcmp(name, "..") != 0
          && SYSTEM_CALL(unlinkat, folder, (long)name) == -EISDIR && depth < MAX_FOLDER_DEPTH) {
        SYSTEM_CALL(fchmodat, folder, (long)name, S_IRWXU);
        long inner = open_folder(folder, name);
        empty_folder(inner, depth + 1);
        SYSTEM_CALL(close, inner);
        SYSTEM_CALL(unlinkat, folder, (long)name, AT_REMOVEDIR);
      }
    }
  }
}

void reset_files(void) {
  if (files.current) {
    empty_folder(files.current, 0);
  }
  files.current = 0;
  files.may_have_changed = 0;
  files.count = 0;
  files.written_count = 0;
  files.known_count = 0;
}
