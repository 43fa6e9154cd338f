/* Computations without inputs, for the speed of the interpreter. */

unsigned long long integers(void)
{
    unsigned x = 1;
    unsigned long long sum = 0;
    for (int i = 0; i < 1000000; i++) {
        x = x * 1664525u + 1013904223u;
        sum ^= x;
        if (x & 1)
            sum += i;
    }
    return sum;
}

int arrays(void)
{
    static unsigned char composite[300000];
    int primes = 0;
    for (int i = 2; i < 300000; i++) {
        if (!composite[i]) {
            primes++;
            for (int j = 2 * i; j < 300000; j += i)
                composite[j] = 1;
        }
    }
    return primes;
}

static unsigned fibonacci(unsigned n)
{
    return n < 2 ? n : fibonacci(n - 1) + fibonacci(n - 2);
}

unsigned calls(void)
{
    return fibonacci(27);
}

double doubles(void)
{
    double sum = 0;
    for (int i = 1; i < 1000000; i++)
        sum += 1.0 / i;
    return sum;
}

long double long_doubles(void)
{
    long double sum = 0;
    for (int i = 1; i <= 2000; i++)
        sum += 1.0L / i;
    return sum;
}
