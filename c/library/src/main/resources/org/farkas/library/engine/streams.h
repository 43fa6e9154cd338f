/* The functions of stdio.h, with checks of their streams and buffers. */
#ifndef FARKAS_STREAMS_H
#define FARKAS_STREAMS_H

#include "base.h"

int is_open_stream(const FILE *stream);

/* Closes and frees all streams but the standard ones. */
void free_all_streams(void);

#endif
