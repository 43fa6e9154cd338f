/* The functions of stdio.h, with checks of their streams and buffers. */
#ifndef FARKAS_STREAMS_H
#define FARKAS_STREAMS_H

#include "base.h"

/* This is the fclose of glibc, which the engine may have replaced. */
int _IO_fclose(FILE *stream);

/*
 * The stream keeps its memory, so that no later stream gets its address and hides a stale pointer.
 */
int close_stream(FILE *stream);

#endif
