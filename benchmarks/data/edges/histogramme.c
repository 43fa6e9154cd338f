/* Counts marks from 0 to 99 in ten classes and draws the counts. */
#include <stdio.h>

#define CLASSES 10

void histogramme(const int *marks, int count) {
  int classes[CLASSES];
  for (int i = 0; i < CLASSES; i++)
    classes[i] = 0;
  for (int i = 0; i < count; i++) {
    int mark = marks[i];
    if (mark < 0 || mark > 99)
      printf("bad mark %d\n", mark);
    else
      classes[mark / 10]++;
  }
  if (classes[CLASSES - 1] > 1)
    printf("several excellent marks\n");
  for (int i = 0; i < CLASSES; i++) {
    for (int star = 0; star < classes[i]; star++)
      putchar('*');
    putchar('\n');
  }
}
