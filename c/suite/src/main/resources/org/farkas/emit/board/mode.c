/* Without an operating system, or with -DFARKAS_BOARD=1, the suite runs on a board. */
#if defined(FARKAS_BOARD) ? FARKAS_BOARD \
    : !(defined(__unix__) || defined(__linux__) || defined(__APPLE__) || defined(_WIN32))
#define FARKAS_FREESTANDING
#endif
