/* What stubs store in the numbers that their arguments point to. */
static int farkas_reading;

static __attribute__((unused)) void farkas_set_reading(int value)
{
    farkas_reading = value;
}
