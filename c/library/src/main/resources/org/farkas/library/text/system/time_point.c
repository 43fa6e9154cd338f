/* This is std::chrono::system_clock::now(), in nanoseconds. The clock stands still. */
long farkas_system_time_point(void)
{
    return 1700000000L * 1000000000L;
}
