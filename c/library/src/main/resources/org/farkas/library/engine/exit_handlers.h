/*
 * The destructors of static objects in C++, and the functions that atexit() has got. They run only
 * when a program ends, and only for the copy of the library that has run.
 */
#ifndef FARKAS_EXIT_HANDLERS_H
#define FARKAS_EXIT_HANDLERS_H

/* Forgets those of the last run. The next one initialises its local statics again. */
void reset_exit_handlers(void);

/* Calls them in reverse order, and flushes the standard streams of C++. */
void run_exit_handlers(void);

#endif
