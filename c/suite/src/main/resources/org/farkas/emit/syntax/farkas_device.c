/* The address of a device register. On a board, it is redirected to ordinary memory. */
#ifndef FARKAS_DEVICE
#define FARKAS_DEVICE(address) address
#endif
