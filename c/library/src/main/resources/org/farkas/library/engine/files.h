/*
 * The folder of a run, and the files that a test gives to the library. A run pays for them only
 * when the library touches a file.
 */
#ifndef FARKAS_FILES_H
#define FARKAS_FILES_H

#include "scenario.h"

enum { MAX_NAME = 64 };

/* Makes the folders of a worker. */
void prepare_worker_folders(void);

/* Returns the path of the file of an argument. */
char *make_file(struct step *step, int k);

/* Returns the number of a descriptor for the file of an argument. */
int make_descriptor(struct step *step, int k);

/* Makes the run's folder the current one, and writes the given files. */
void enter_folder(void);

/* Opens the given file with an index for reading and writing. */
long open_for_descriptor(int file);

/* A parameter is a path if the library looks for a file of its text, which no other argument has.
 */
void learn_path(const char *path);

/* A parameter is a descriptor if the library uses its number as one. */
void learn_descriptor(int number);

/* Says that a file may have changed. */
void note_written_files(void);

/* Observes the files that have changed since the last call. */
void observe_files(int id);

/* Observes the contents of one file. Only their start is given. */
void observe_file(int id, const char *name, text start, long size, uint32_t sum);

/* Reverses the entries that getdents64() has returned, so that no test depends on their order. */
void reverse_entries(byte *entries, long size);

/* Tells whether the test of the last run needs a folder. */
int uses_folder(void);

/* Empties the folder. */
void reset_files(void);

#endif
