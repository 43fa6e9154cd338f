/* Selection, a series and a quadratic equation, as timing benchmarks have them. */
#define LEN 8

static void exchange(float *a, float *b)
{
    float held = *a;
    *a = *b;
    *b = held;
}

/* The k-th smallest of n numbers, by partitioning around a median of three. */
float select_kth(float v[LEN], int n, int k)
{
    int low = 0, high = n - 1;
    while (high > low + 1) {
        exchange(&v[(low + high) / 2], &v[low + 1]);
        if (v[low] > v[high])
            exchange(&v[low], &v[high]);
        if (v[low + 1] > v[high])
            exchange(&v[low + 1], &v[high]);
        if (v[low] > v[low + 1])
            exchange(&v[low], &v[low + 1]);
        float pivot = v[low + 1];
        int up = low + 1, down = high;
        for (;;) {
            do
                up++;
            while (v[up] < pivot);
            do
                down--;
            while (v[down] > pivot);
            if (down < up)
                break;
            exchange(&v[up], &v[down]);
        }
        v[low + 1] = v[down];
        v[down] = pivot;
        if (down >= k)
            high = down - 1;
        if (down <= k)
            low = up;
    }
    if (high == low + 1 && v[high] < v[low])
        exchange(&v[low], &v[high]);
    return v[k];
}

/* An exponential integral in integers: a continued fraction for large x, else a series. */
long expint(int n, long x)
{
    if (x > 1) {
        long b = x + n, c = 2000000, d = 30000000, h = d;
        for (int i = 1; i <= 8; i++) {
            long a = -(long)i * (n - 1 + i);
            b += 2;
            d = (a * d + b) % 100003;
            c = b + a / (c | 1);
            long change = c * d;
            h += change;
            if (change < 10000)
                return h;
        }
        return h;
    }
    long sum = n - 1 != 0 ? 2 / (n - 1) : 1000;
    long factor = 1;
    for (int i = 1; i <= 8; i++) {
        factor *= -x / i;
        if (i != n - 1) {
            sum -= factor / (i - n + 1);
        } else {
            long digamma = 255;
            for (int j = 1; j <= n - 1; j++)
                digamma += j + n;
            sum += digamma + factor;
        }
    }
    return sum;
}

double qurt_fabs(double v)
{
    if (v >= 0)
        return v;
    return -v;
}

/* Newton's iteration, with a fixed number of rounds. */
double qurt_sqrt(double v)
{
    double root = v / 10;
    int settled = 0;
    if (v == 0)
        return 0;
    for (int i = 1; i < 20; i++)
        if (!settled) {
            root += (v - root * root) / (2 * root);
            if (qurt_fabs(v - root * root) <= 0.00001)
                settled = 1;
        }
    return root;
}

/* The roots of c[0] x^2 + c[1] x + c[2], as real and imaginary parts. Returns their kind. */
int qurt(const double c[3], double first[2], double second[2])
{
    if (c[0] == 0)
        return 999;
    double discriminant = c[1] * c[1] - 4 * c[0] * c[2];
    double twice = 2 * c[0];
    double root = qurt_sqrt(qurt_fabs(discriminant));
    first[1] = second[1] = 0;
    if (discriminant > 0) {
        first[0] = (-c[1] + root) / twice;
        second[0] = (-c[1] - root) / twice;
        return 1;
    }
    first[0] = second[0] = -c[1] / twice;
    if (discriminant == 0)
        return 0;
    first[1] = root / twice;
    second[1] = -first[1];
    return -1;
}
