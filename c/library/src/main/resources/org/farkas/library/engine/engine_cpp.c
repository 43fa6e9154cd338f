/* The search of a C++ library. */
#define FARKAS_CPP 1
#include "engine.c"
