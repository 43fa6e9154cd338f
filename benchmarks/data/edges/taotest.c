/* One function for each language feature: pointers, aliases, structures, the heap, function
   pointers, calls inside expressions, and increments inside expressions. */
#include <stdlib.h>

struct point {
  int x;
  int y;
};

struct box {
  struct point low;
  struct point high;
};

struct cell {
  int value;
  struct cell *next;
};

int twice(int n) { return 2 * n; }

int magnitude(int n) {
  if (n < 0)
    return -n;
  return n;
}

void exchange(int *a, int *b) {
  int kept = *a;
  *a = *b;
  *b = kept;
}

int aliases(int a, int b) {
  int *p = &a;
  int *q = &b;
  int **handle = &p;
  if (a > b)
    q = p;
  **handle = a + 3;
  *q = *q - 1;
  if (a == 10)
    return 1;
  exchange(&a, &b);
  if (*p - *q > 20)
    return 2;
  return 0;
}

int pointer_walk(int a, int b, int c) {
  int row[3];
  int *p = row;
  *p++ = a;
  *p++ = a + b;
  *p = a + b + c;
  if (*(p - 1) > *p)
    p = p - 2;
  else
    p--;
  if (*p == 7)
    return 1;
  return 0;
}

int structures(int x, int y) {
  struct box box = {{-5, 2}, {40, 9}};
  struct point point;
  struct point *p = &point;
  p->x = x;
  p->y = y + x;
  if (point.x < box.low.x || point.x > box.high.x)
    return -1;
  if (p->y < box.low.y || p->y > box.high.y)
    return -2;
  box.low = point;
  if (box.high.x - box.low.x == box.high.y - box.low.y)
    return 1;
  return 0;
}

int heap(int a, int b) {
  struct cell *first = malloc(sizeof *first);
  struct cell *second = malloc(sizeof *second);
  int result = 0;
  if (first != NULL && second != NULL) {
    first->value = a;
    first->next = second;
    second->value = b;
    second->next = first;
    if (first->next->next->value > second->value + 100)
      result = 1;
    else if (first->next->value == 3 * first->value + 1)
      result = 2;
  }
  free(first);
  free(second);
  return result;
}

int function_pointers(int n) {
  int (*table[2])(int) = {twice, magnitude};
  int (*chosen)(int) = table[0];
  if (n < 5)
    chosen = table[1];
  if (chosen(n) == 12)
    return 1;
  if ((*table[0])(chosen(n)) > 90)
    return 2;
  return 0;
}

int taotest(int a, int b) {
  int c = a++;
  int d = (b = c + --b);
  if (twice(2 + magnitude(twice(a) * 3)) == 40)
    return aliases(c, d);
  if (magnitude(d) + magnitude(c) < 4)
    return pointer_walk(a, b, c);
  if (structures(c, d) > 0)
    return heap(a, b);
  return function_pointers(d);
}
