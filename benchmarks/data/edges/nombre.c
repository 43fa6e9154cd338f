/* Compares two numbers by their parity, their digits and their order. */
#include <stdio.h>

void nombre(int first, int second) {
  int digits = 1;
  int rest = first;
  if (first < 0) {
    printf("negative\n");
    rest = -first;
  }
  while (rest >= 10) {
    rest = rest / 10;
    digits++;
  }
  printf("%d digits\n", digits);
  if (first % 2 == 0)
    printf("even\n");
  else
    printf("odd\n");
  if (second == rest && digits > 1)
    printf("the second number is the leading digit\n");
  if (first > second)
    printf("descending\n");
  else if (first < second)
    printf("ascending\n");
  else
    printf("equal\n");
}
