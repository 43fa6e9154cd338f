/*
 * Keeps the suites in this folder from harming your files. Written by Farkas.
 *
 * Link this file into a suite. Before any constructor runs, the suite then moves to a new temporary
 * folder, which is removed at the end. Where the kernel has Landlock (Linux 5.13), the suite can
 * write only in that folder.
 *
 * Relative paths still find your data files. Coverage data and test reports keep their places.
 * FARKAS_WRITABLE=FOLDER:FOLDER lets your own tests write in more folders, by absolute paths.
 *
 * The file is valid C89 and C++. It does nothing on a board, or on other systems than Linux.
 */
typedef int farkas_confine_is_not_empty;

#ifdef __linux__
#include <errno.h>
#include <fcntl.h>
#include <sys/syscall.h>
