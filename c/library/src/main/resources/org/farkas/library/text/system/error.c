/* The stub of functions that would reach other processes or machines. */
long farkas_system_error(void)
{
    errno = ENOENT;
    return -1;
}
