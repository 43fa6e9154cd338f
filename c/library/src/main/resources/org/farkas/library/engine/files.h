/*
 * The files that a test passes by their paths. They lie in memory, and can only be read. The
 * files.c and files.cpp of org.farkas.library.text do the same in a suite.
 */
#ifndef FARKAS_FILES_H
#define FARKAS_FILES_H

#include "base.h"
#include "scenario.h"

/* Each language defines this format of a path, which takes a number. */
extern const char path_format[];

/* Opens a stream that reads some bytes. Each language defines it. */
FILE *open_contents(text contents);

/*
 * Makes the file of an argument, and returns its path. The path varies with the layout, so no test
 * depends on it.
 */
char *make_file(struct step *step, int k);

FILE *farkas_system_open(const char *path, const char *mode);

int farkas_system_close(FILE *stream);

void reset_files(void);

#endif
