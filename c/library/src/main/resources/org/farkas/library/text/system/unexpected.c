/* No generated test reaches the functions that this one replaces. */
void farkas_system_unexpected(void)
{
    abort();
}
