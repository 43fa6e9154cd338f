/* Vector and matrix routines of the kind that LINPACK has, rolled (_r) and unrolled (_ur). */
#define LEN 12
#define ORDER 3

static double magnitude(double v) { return v < 0 ? -v : v; }

int idamax(int n, const double x[LEN], int stride)
{
    if (n < 1)
        return -1;
    if (n == 1)
        return 0;
    int best = 0;
    double largest = magnitude(x[0]);
    if (stride != 1) {
        int at = stride;
        for (int i = 1; i < n; i++, at += stride)
            if (magnitude(x[at]) > largest) {
                best = i;
                largest = magnitude(x[at]);
            }
        return best;
    }
    for (int i = 1; i < n; i++)
        if (magnitude(x[i]) > largest) {
            best = i;
            largest = magnitude(x[i]);
        }
    return best;
}

void dscal_r(int n, double factor, double x[LEN], int stride)
{
    if (n <= 0)
        return;
    if (stride != 1) {
        for (int at = 0, end = n * stride; at < end; at += stride)
            x[at] *= factor;
        return;
    }
    for (int i = 0; i < n; i++)
        x[i] *= factor;
}

void dscal_ur(int n, double factor, double x[LEN], int stride)
{
    if (n <= 0)
        return;
    if (stride != 1) {
        for (int at = 0, end = n * stride; at < end; at += stride)
            x[at] *= factor;
        return;
    }
    int rest = n % 5;
    if (rest != 0) {
        for (int i = 0; i < rest; i++)
            x[i] *= factor;
        if (n < 5)
            return;
    }
    for (int i = rest; i < n; i += 5) {
        x[i] *= factor;
        x[i + 1] *= factor;
        x[i + 2] *= factor;
        x[i + 3] *= factor;
        x[i + 4] *= factor;
    }
}

double ddot_r(int n, const double x[LEN], int xs, const double y[LEN], int ys)
{
    double sum = 0;
    if (n <= 0)
        return 0;
    if (xs != 1 || ys != 1) {
        int p = 0, q = 0;
        if (xs < 0)
            p = (1 - n) * xs;
        if (ys < 0)
            q = (1 - n) * ys;
        for (int i = 0; i < n; i++, p += xs, q += ys)
            sum += x[p] * y[q];
        return sum;
    }
    for (int i = 0; i < n; i++)
        sum += x[i] * y[i];
    return sum;
}

double ddot_ur(int n, const double x[LEN], int xs, const double y[LEN], int ys)
{
    double sum = 0;
    if (n <= 0)
        return 0;
    if (xs != 1 || ys != 1) {
        int p = 0, q = 0;
        if (xs < 0)
            p = (1 - n) * xs;
        if (ys < 0)
            q = (1 - n) * ys;
        for (int i = 0; i < n; i++, p += xs, q += ys)
            sum += x[p] * y[q];
        return sum;
    }
    int rest = n % 5;
    if (rest != 0) {
        for (int i = 0; i < rest; i++)
            sum += x[i] * y[i];
        if (n < 5)
            return sum;
    }
    for (int i = rest; i < n; i += 5)
        sum += x[i] * y[i] + x[i + 1] * y[i + 1] + x[i + 2] * y[i + 2] + x[i + 3] * y[i + 3]
               + x[i + 4] * y[i + 4];
    return sum;
}

void daxpy_r(int n, double factor, const double x[LEN], int xs, double y[LEN], int ys)
{
    if (n <= 0)
        return;
    if (factor == 0)
        return;
    if (xs != 1 || ys != 1) {
        int p = 0, q = 0;
        if (xs < 0)
            p = (1 - n) * xs;
        if (ys < 0)
            q = (1 - n) * ys;
        for (int i = 0; i < n; i++, p += xs, q += ys)
            y[q] += factor * x[p];
        return;
    }
    for (int i = 0; i < n; i++)
        y[i] += factor * x[i];
}

void daxpy_ur(int n, double factor, const double x[LEN], int xs, double y[LEN], int ys)
{
    if (n <= 0)
        return;
    if (factor == 0)
        return;
    if (xs != 1 || ys != 1) {
        int p = 0, q = 0;
        if (xs < 0)
            p = (1 - n) * xs;
        if (ys < 0)
            q = (1 - n) * ys;
        for (int i = 0; i < n; i++, p += xs, q += ys)
            y[q] += factor * x[p];
        return;
    }
    int rest = n % 4;
    if (rest != 0) {
        for (int i = 0; i < rest; i++)
            y[i] += factor * x[i];
        if (n < 4)
            return;
    }
    for (int i = rest; i < n; i += 4) {
        y[i] += factor * x[i];
        y[i + 1] += factor * x[i + 1];
        y[i + 2] += factor * x[i + 2];
        y[i + 3] += factor * x[i + 3];
    }
}

/* LU factorisation with partial pivoting; a[j] is column j. Returns a zero pivot's index, or -1. */
int dgefa(double a[ORDER][ORDER], int n, int pivots[ORDER])
{
    int singular = -1;
    if (n - 1 >= 0) {
        for (int k = 0; k < n - 1; k++) {
            int row = k;
            for (int i = k + 1; i < n; i++)
                if (magnitude(a[k][i]) > magnitude(a[k][row]))
                    row = i;
            pivots[k] = row;
            if (a[k][row] != 0) {
                if (row != k) {
                    double held = a[k][row];
                    a[k][row] = a[k][k];
                    a[k][k] = held;
                }
                double scale = -1 / a[k][k];
                for (int i = k + 1; i < n; i++)
                    a[k][i] *= scale;
                for (int j = k + 1; j < n; j++) {
                    double held = a[j][row];
                    if (row != k) {
                        a[j][row] = a[j][k];
                        a[j][k] = held;
                    }
                    for (int i = k + 1; i < n; i++)
                        a[j][i] += held * a[k][i];
                }
            } else {
                singular = k;
            }
        }
        pivots[n - 1] = n - 1;
        if (a[n - 1][n - 1] == 0)
            singular = n - 1;
    }
    return singular;
}

/* Solves a x = b, or the transposed system, with the factors of dgefa. */
void dgesl(double a[ORDER][ORDER], int n, const int pivots[ORDER], double b[ORDER], int transposed)
{
    if (transposed == 0) {
        if (n - 1 >= 1)
            for (int k = 0; k < n - 1; k++) {
                double held = b[pivots[k]];
                if (pivots[k] != k) {
                    b[pivots[k]] = b[k];
                    b[k] = held;
                }
                for (int i = k + 1; i < n; i++)
                    b[i] += held * a[k][i];
            }
        for (int k = n - 1; k >= 0; k--) {
            b[k] /= a[k][k];
            for (int i = 0; i < k; i++)
                b[i] -= b[k] * a[k][i];
        }
        return;
    }
    for (int k = 0; k < n; k++) {
        double sum = 0;
        for (int i = 0; i < k; i++)
            sum += a[k][i] * b[i];
        b[k] = (b[k] - sum) / a[k][k];
    }
    if (n - 1 >= 1)
        for (int k = n - 2; k >= 0; k--) {
            for (int i = k + 1; i < n; i++)
                b[k] += a[k][i] * b[i];
            if (pivots[k] != k) {
                double held = b[pivots[k]];
                b[pivots[k]] = b[k];
                b[k] = held;
            }
        }
}

/* Fills a matrix with pseudo-random numbers and b with its row sums; returns the largest entry. */
double matgen(double a[ORDER][ORDER], int n, double b[ORDER])
{
    int state = 4711;
    double largest = 0;
    for (int j = 0; j < n; j++)
        for (int i = 0; i < n; i++) {
            state = (state * 1103 + 12345) % 65536;
            a[j][i] = (state - 32768) / 16384.0;
            largest = a[j][i] > largest ? a[j][i] : largest;
        }
    for (int i = 0; i < n; i++)
        b[i] = 0;
    for (int j = 0; j < n; j++)
        for (int i = 0; i < n; i++)
            b[i] += a[j][i];
    return largest;
}
