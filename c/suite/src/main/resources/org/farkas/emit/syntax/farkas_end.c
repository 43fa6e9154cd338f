/* Ends the test with exit status 0. Used by stubs of functions that never return. */
static __attribute__((noreturn)) void farkas_end(void)
{
#if FARKAS_PROCESSES
    exit(0);
#elif defined(FARKAS_FREESTANDING)
    farkas_end_test(FARKAS_EXITS, 0);
#endif
    __builtin_trap();
}
