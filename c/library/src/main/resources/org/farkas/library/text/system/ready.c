/* One descriptor is always ready, and each user and process has the number 1. */
int farkas_system_ready(void)
{
    return 1;
}
