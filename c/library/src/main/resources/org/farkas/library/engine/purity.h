/* Finds out whether a call changes any memory. */
#ifndef FARKAS_PURITY_H
#define FARKAS_PURITY_H

#include "base.h"

/* Only a run with learns set keeps the other fields up to date. */
struct purity {
  int learns;
  int has_changed_before; /* The variables had changed before a local static was initialised. */
  int static_depth;
  /* These are hashes. */
  uint64_t initial_variables;
  uint64_t known_variables;
};

extern struct purity purity;

/* Returns a hash of the library's variables. */
uint64_t variables_hash(void);

int has_changed_variables(void);

/* These two enclose the initialisation of a local static, which counts as no change. */
void before_static(void);

void after_static(void);

/* Returns a hash of the first blocks, the device and the library's variables. */
uint64_t state_hash(int count);

#endif
