/* Stands in for newlib's per-thread state. Written by Farkas. */
#ifndef FARKAS_REENT_H
#define FARKAS_REENT_H

struct _reent {
  int _errno;
};

extern struct _reent *_impure_ptr;
void _reclaim_reent(struct _reent *);

#define _REENT _impure_ptr
#define _REENT_INIT(state) {0}
#define _REENT_INIT_PTR(state) ((state)->_errno = 0)

#endif
