/* An exact equality after a square root and a division. */
#include <math.h>

int root_is(double a, double b, double c)
{
    double discriminant = b * b - 4.0 * a * c;
    if (a == 0.0 || discriminant <= 0.0)
        return 0;
    if ((-b + sqrt(discriminant)) / (2.0 * a) == 2.5)
        return 1;
    return 2;
}
