/*
 * What a C++ library needs in the search and in the meter. These definitions also replace those
 * that the standard library calls.
 */
#ifndef FARKAS_CPP_H
#define FARKAS_CPP_H

#include "base.h"
#include "thunks.h"

/* The fakes log their calls here. */
extern char farkas_log[LOG_BYTES];

/* Tells whether a new object lies in the checked heap. The search and the meter each define it. */
int checks_object(size_t size, size_t alignment);

#endif
