/* The stub of functions that succeed without an effect, such as sleep(). */
long farkas_system_zero(void)
{
    return 0;
}
