/* Two numbers: their greatest common divisor by subtraction, and a report on it. */
#include <stdio.h>

int common_divisor(int a, int b) {
  if (a <= 0 || b <= 0)
    return 0;
  while (a != b) {
    if (a > b)
      a = a - b;
    else
      b = b - a;
  }
  return a;
}

void prog6(int a, int b) {
  int divisor = common_divisor(a, b);
  int distance = a - b;
  if (distance < 0)
    distance = -distance;
  printf("distance %d\n", distance);
  if (divisor == 0) {
    printf("not positive\n");
  } else if (divisor == 1 && distance > 1) {
    printf("coprime, but no neighbours\n");
  } else {
    printf("divisor %d\n", divisor);
  }
}
