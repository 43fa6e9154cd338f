/* Lets one of the next allocations fail; the first has the number 1. */
static __attribute__((unused)) void farkas_fail_allocation(int number)
{
    static int failing;

    failing = farkas_allocations + number - 1;
    farkas_failing = &failing;
    farkas_failing_count = 1;
}
