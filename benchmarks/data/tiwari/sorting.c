/* Textbook sorting and searching. */
#define LEN 8

static void exchange(int *a, int *b)
{
    int held = *a;
    *a = *b;
    *b = held;
}

/* Lets v[at] sink in a heap of n elements. */
void adjust(int v[LEN], int at, int n)
{
    int item = v[at];
    int child = 2 * at + 1;
    while (child < n) {
        if (child + 1 < n && v[child] < v[child + 1])
            child++;
        if (item >= v[child])
            break;
        v[at] = v[child];
        at = child;
        child = 2 * at + 1;
    }
    v[at] = item;
}

/* Builds a heap by letting each element rise. */
void heapify(int v[LEN], int n)
{
    for (int next = 1; next < n; next++) {
        int item = v[next], at = next;
        while (at > 0 && item > v[(at - 1) / 2]) {
            v[at] = v[(at - 1) / 2];
            at = (at - 1) / 2;
        }
        v[at] = item;
    }
}

void heapSort(int v[LEN], int n)
{
    heapify(v, n);
    for (int last = n - 1; last > 0; last--) {
        exchange(&v[0], &v[last]);
        adjust(v, 0, last);
    }
}

int insertionSort(int v[LEN], int n)
{
    if (n < 0 || n > LEN)
        return -1;
    for (int next = 1; next < n; next++) {
        int item = v[next], at = next;
        while (at > 0 && v[at - 1] > item) {
            v[at] = v[at - 1];
            at--;
        }
        v[at] = item;
    }
    return 0;
}

void bubbleSort(int v[LEN], int n)
{
    for (int pass = 0; pass < n - 1; pass++) {
        int moved = 0;
        for (int i = 0; i < n - 1 - pass; i++)
            if (v[i] > v[i + 1]) {
                exchange(&v[i], &v[i + 1]);
                moved = 1;
            }
        if (!moved)
            break;
    }
}

int partition(int v[LEN], int low, int high)
{
    int pivot = v[low], up = low, down = high;
    while (up < down) {
        while (up < high && v[up] <= pivot)
            up++;
        while (v[down] > pivot)
            down--;
        if (up < down)
            exchange(&v[up], &v[down]);
    }
    exchange(&v[low], &v[down]);
    return down;
}

void quickSort(int v[LEN], int low, int high)
{
    if (low < high) {
        int middle = partition(v, low, high);
        if (middle - 1 > low)
            quickSort(v, low, middle - 1);
        if (middle + 1 < high)
            quickSort(v, middle + 1, high);
    }
}

/* Merges the sorted runs v[low..middle] and v[middle+1..high]. */
void merge(int v[LEN], int low, int middle, int high)
{
    int merged[LEN];
    int left = low, right = middle + 1, n = 0;
    while (left <= middle && right <= high) {
        if (v[left] <= v[right])
            merged[n++] = v[left++];
        else
            merged[n++] = v[right++];
    }
    if (left > middle)
        while (right <= high)
            merged[n++] = v[right++];
    else
        while (left <= middle)
            merged[n++] = v[left++];
    for (int i = 0; i < n; i++)
        v[low + i] = merged[i];
}

int binarySearch(const int v[LEN], int n, int key)
{
    int low = 0, high = n - 1;
    if (n < 1 || n > LEN)
        return -2;
    while (low <= high) {
        int middle = (low + high) / 2;
        if (v[middle] == key)
            return middle;
        if (v[middle] < key)
            low = middle + 1;
        else
            high = middle - 1;
    }
    return -1;
}

/* The median of two sorted arrays of n elements each. */
int getMedian(const int a[LEN], const int b[LEN], int n)
{
    int i = 0, j = 0, previous = -1, current = -1;
    for (int taken = 0; taken <= n; taken++) {
        previous = current;
        if (i == n) {
            current = b[0];
            break;
        }
        if (j == n) {
            current = a[0];
            break;
        }
        current = a[i] < b[j] ? a[i++] : b[j++];
    }
    return previous / 2 + current / 2;
}
