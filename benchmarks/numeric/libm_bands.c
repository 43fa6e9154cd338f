/* Narrow bands over functions that no solver follows. */
#include <math.h>
int heading(float ang, float r)
{
    float x = r * cosf(ang), y = r * sinf(ang);
    if (x > 3.0f && x < 3.2f && y < -4.0f && y > -4.2f) return 1;
    return 0;
}
int clamp_sin(double a) { double s = sin(a); if (s > 1.0) return 1; if (s < -1.0) return -1; return 0; }
int ntc(unsigned adc)
{
    if (adc == 0 || adc >= 4095) return -1;
    double r = 10000.0 * adc / (4095 - adc);
    double t = 1.0 / (1.0 / 298.15 + log(r / 10000.0) / 3950.0) - 273.15;
    if (t > 84.5 && t < 85.5) return 1;
    if (t < -40.0) return 2;
    return 0;
}
int dist(double dx, double dy) { double d = sqrt(pow(dx, 2) + pow(dy, 2)); if (d > 99.9 && d < 100.1 && dx > 50 && dy > 50) return 1; return 0; }
int square_band(double x) { double p = pow(x, 2); if (p > 100.0 && p < 150.0) return 1; return 0; }
