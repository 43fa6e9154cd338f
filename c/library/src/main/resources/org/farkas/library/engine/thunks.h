/* What the engine shares with the thunks, which are the generated calls of the library. */
#ifndef FARKAS_THUNKS_H
#define FARKAS_THUNKS_H

#include "base.h"

/* A word is an argument or a result of a thunk. */
typedef union {
  long number;
  double real;
  void *pointer;
} word;

/* The thunks of C++ leave here what is no result. See thunks.cpp. */
struct thunk_extra {
  void (*destructor)(void *);
  int thrown;
  int is_empty;
  int text_size;
  const char *text;
};

enum { MAX_LENGTHS = 48, LOG_BYTES = 240 };

extern struct thunk_extra farkas_extra;

/* This holds the number of elements of each argument of the current call. */
extern long farkas_lengths[MAX_LENGTHS];

/* The generated file defines these. In C++, language_cpp.c defines all but the first. */
extern void (*const farkas_thunks[])(word *arguments, word *result);
extern void *const farkas_callbacks[];
extern long farkas_callback_countdown;
const char *farkas_calls(void);
unsigned long farkas_device_checksum(void);

#endif
