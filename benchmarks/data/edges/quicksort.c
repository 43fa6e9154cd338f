/* Quicksort of at most eight numbers. */
#define CAPACITY 8

void swap(int *a, int *b) {
  int kept = *a;
  *a = *b;
  *b = kept;
}

int partition(int items[CAPACITY], int low, int high) {
  int pivot = items[high];
  int border = low;
  for (int i = low; i < high; i++) {
    if (items[i] < pivot) {
      if (i != border)
        swap(&items[i], &items[border]);
      border++;
    }
  }
  swap(&items[border], &items[high]);
  return border;
}

void sort(int items[CAPACITY], int low, int high) {
  if (low >= high)
    return;
  int middle = partition(items, low, high);
  if (middle - low > 1)
    sort(items, low, middle - 1);
  if (high - middle > 1)
    sort(items, middle + 1, high);
}

int quicksort(int items[CAPACITY], int count) {
  int equal = 0;
  if (count < 0 || count > CAPACITY)
    return -1;
  sort(items, 0, count - 1);
  for (int i = 1; i < count; i++) {
    if (items[i - 1] == items[i])
      equal++;
  }
  return equal;
}
