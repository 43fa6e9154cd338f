/* Runs the scenarios that Java sends, and prints what each of them does. */
#ifndef FARKAS_BATCHES_H
#define FARKAS_BATCHES_H

#include "base.h"
#include "json.h"

/* Runs a command with scenarios on all workers. Returns the number of restarts of workers. */
int run_batch(const struct json *command);

#endif
