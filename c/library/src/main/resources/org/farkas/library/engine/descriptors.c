#include "descriptors.h"

#include <errno.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <sys/uio.h>
#include <unistd.h>

#include "faults.h"
#include "files.h"
#include "heap.h"
#include "printed.h"
#include "program.h"
#include "system.h"

enum {
  STREAMS = 3,
  MAX_DESCRIPTORS = 64,
  FIRST_DESCRIPTOR = 600,
  LAYOUT_SHIFT = 111,
  /* A standard stream has one of these states, or else stands for a descriptor. */
  UNCHANGED = 0,
  CLOSED_STREAM = -1,
};

static struct {
  int first; /* The numbers of the run start here. */
  uint64_t open;
  uint64_t promised;
  int files[MAX_DESCRIPTORS]; /* A promised descriptor is for this given file. */
  int streams[STREAMS];
  long empty_file; /* It answers for a standard stream that has no file. */
} descriptors;

int input_descriptor;
int signal_descriptor;

void prepare_descriptors(void) {
  output_descriptor = SYSTEM_CALL(fcntl, STDOUT_FILENO, F_DUPFD, FIRST_OWN_DESCRIPTOR);
  long empty = SYSTEM_CALL(memfd_create, (long)"empty");
  descriptors.empty_file = SYSTEM_CALL(fcntl, empty, F_DUPFD, FIRST_OWN_DESCRIPTOR);
  input_descriptor = SYSTEM_CALL(fcntl, STDIN_FILENO, F_DUPFD, FIRST_OWN_DESCRIPTOR);
  signal_descriptor = SYSTEM_CALL(fcntl, STDERR_FILENO, F_DUPFD, FIRST_OWN_DESCRIPTOR);
  SYSTEM_CALL(dup3, empty, STDIN_FILENO);
  SYSTEM_CALL(close, empty);
}

static uint64_t bit_of(long number) {
  unsigned long index = number - descriptors.first;
  return index < MAX_DESCRIPTORS ? 1ul << index : 0;
}

static int free_number(void) {
  if (descriptors.open == UINT64_MAX) {
    discard(LOST_BY_LIMIT, "");
  }
  if (!descriptors.open) {
    descriptors.first = FIRST_DESCRIPTOR + LAYOUT_SHIFT * layout.descends;
  }
  int index = __builtin_ctzl(~descriptors.open);
  descriptors.open |= 1ul << index;
  return descriptors.first + index;
}

static long move(long descriptor, int number) {
  SYSTEM_CALL(dup3, descriptor, number);
  SYSTEM_CALL(close, descriptor);
  return number;
}

long adopt_descriptor(long descriptor) {
  if (descriptors.open == UINT64_MAX) {
    SYSTEM_CALL(close, descriptor);
  }
  return move(descriptor, free_number());
}

int promise_descriptor(int file) {
  int number = free_number();
  descriptors.promised |= bit_of(number);
  descriptors.files[number - descriptors.first] = file;
  return number;
}

int is_open_descriptor(long number) {
  return (descriptors.open & bit_of(number)) != 0;
}

void forget_descriptor(int number) {
  descriptors.open &= ~bit_of(number);
  descriptors.promised &= ~bit_of(number);
}

long real_descriptor(int number) {
  if (number < 0) {
    /* The library itself may pass -1 for a descriptor that it does not have. */
    if (number < -1) {
      learn_descriptor(number);
    }
    return number;
  }
  if (number < STREAMS) {
    if (!is_in_program()) {
      discard(LOST_BY_STANDARD_STREAM, "");
    }
    int stream = descriptors.streams[number];
    return stream == UNCHANGED ? descriptors.empty_file : stream;
  }
  if (!is_open_descriptor(number)) {
    learn_descriptor(number);
    discard(LOST_BY_MISUSE, "");
  }
  if (descriptors.promised & bit_of(number)) {
    descriptors.promised &= ~bit_of(number);
    move(open_for_descriptor(descriptors.files[number - descriptors.first]), number);
  }
  return number;
}

/* The size of a folder depends on the file system. */
static int is_folder(long descriptor) {
  struct stat status;
  return SYSTEM_CALL(fstat, descriptor, (long)&status) == 0 && S_ISDIR(status.st_mode);
}

int use_descriptor(long number, int is_status, long *arguments, long *result) {
  int given = arguments[0];
  int is_stream = given >= 0 && given < STREAMS;
  *result = 0;
  if (number == SYS_close && descriptors.promised & bit_of(given)) {
    forget_descriptor(given);
    return 1;
  }
  /* The C library asks this before it makes the buffer of a stream. */
  arguments[0] =
      is_stream && is_status && !is_in_program() ? descriptors.empty_file : real_descriptor(given);
  if (is_stream && number == SYS_close) {
    descriptors.streams[given] = CLOSED_STREAM;
    return 1;
  }
  /* The captured output has no positions. */
  if (number == SYS_lseek && given != STDIN_FILENO && arguments[0] == descriptors.empty_file) {
    discard(LOST_BY_STANDARD_STREAM, "");
  }
  if (number == SYS_lseek && arguments[2] == SEEK_END && is_folder(arguments[0])) {
    discard(LOST_BY_MISUSE, "");
  }
  /* What is written through a copy would not be captured. */
  if (arguments[0] == descriptors.empty_file
      && (number == SYS_dup || number == SYS_pwrite64 || number == SYS_write
          || number == SYS_ftruncate)) {
    discard(LOST_BY_STANDARD_STREAM, "");
  }
  return 0;
}

int capture_output(long number, const long *arguments, long *result) {
  int stream = arguments[0];
  if (!descriptors.empty_file || (stream != STDOUT_FILENO && stream != STDERR_FILENO)
      || descriptors.streams[stream] != UNCHANGED) {
    return 0;
  }
  struct iovec whole = {(void *)arguments[1], arguments[2]};
  const struct iovec *parts = number == SYS_write ? &whole : (void *)arguments[1];
  *result = 0;
  for (int i = 0; i < (number == SYS_write ? 1 : arguments[2]); i++) {
    take_printed(stream == STDOUT_FILENO ? STDOUT : STDERR, parts[i].iov_base, parts[i].iov_len);
    *result += parts[i].iov_len;
  }
  return 1;
}

long redirect_stream(int descriptor, int stream) {
  if (stream < 0 || stream >= STREAMS || descriptor < STREAMS || !is_in_program()) {
    discard(LOST_BY_STANDARD_STREAM, "");
  }
  descriptors.streams[stream] = adopt_descriptor(SYSTEM_CALL(dup, real_descriptor(descriptor)));
  return stream;
}

void reset_descriptors(void) {
  for (uint64_t left = descriptors.open & ~descriptors.promised; left; left &= left - 1) {
    SYSTEM_CALL(close, descriptors.first + __builtin_ctzl(left));
  }
  descriptors.open = 0;
  descriptors.promised = 0;
  for (int i = 0; i < STREAMS; i++) {
    descriptors.streams[i] = UNCHANGED;
  }
}
