/* The meter of a C++ library. */
#define FARKAS_CPP 1
#include "meter.c"
