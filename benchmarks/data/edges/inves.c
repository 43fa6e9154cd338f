/* Prints how an investment grows. It has no input. */
#include <stdio.h>

void print_heading(void) {
  printf("year");
  for (int percent = 4; percent <= 8; percent += 2)
    printf(" %7d%%", percent);
  printf("\n");
}

void inves(void) {
  long cents[3] = {100000, 100000, 100000};
  print_heading();
  for (int year = 1; year <= 10; year++) {
    printf("%4d", year);
    for (int column = 0; column < 3; column++) {
      cents[column] += cents[column] * (4 + 2 * column) / 100;
      printf(" %8ld", cents[column] / 100);
    }
    printf("\n");
  }
}
