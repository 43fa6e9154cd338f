/* Results of sin(), exp() and the like differ between C libraries in their last digits.
 * The tolerance is relative, but not less than that of 0.001. */
static int farkas_near(long double actual, long double expected, long double tolerance)
{
    if (actual == expected || expected - expected != 0) {
        return actual == expected || (actual != actual && expected != expected);
    }
    tolerance *= (expected < 0 ? -expected : expected) + 0.001L;
    return actual >= expected - tolerance && actual <= expected + tolerance;
}
