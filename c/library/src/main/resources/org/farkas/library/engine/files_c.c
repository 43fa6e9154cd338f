/* The files of a C library, whose suite has stubs for the system. */
#include "files.h"

const char path_format[] = "file%d";

FILE *open_contents(text contents) {
  return fmemopen((void *)(contents.bytes ?: (byte *)""), contents.size, "r");
}
