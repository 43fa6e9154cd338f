/* The merge step on three separate arrays, which are variables for the data-flow criteria. */
#ifndef N
#define N 2
#endif

int a[N];
int b[N];
int out[2 * N];

int lengths_fit(int la, int lb)
{
    return la >= 0 && la <= N && lb >= 0 && lb <= N;
}

void merge(int la, int lb)
{
    int i = 0;
    int j = 0;
    int k = 0;
    while (i < la && j < lb) {
        if (a[i] < b[j])
            out[k++] = a[i++];
        else
            out[k++] = b[j++];
    }
    while (i < la)
        out[k++] = a[i++];
    while (j < lb)
        out[k++] = b[j++];
}
