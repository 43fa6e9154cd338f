/* Programs that read their inputs by scanf. With -DPARAMETERS they take them as parameters. */
#include <stdio.h>

#ifdef PARAMETERS
char findGrade(int physics, int chemistry, int maths) {
#else
char findGrade(void) {
  int physics, chemistry, maths;
  scanf("%d", &physics);
  scanf("%d", &chemistry);
  scanf("%d", &maths);
#endif
  int failed = 0;
  if (physics < 35)
    failed++;
  if (chemistry < 35)
    failed++;
  if (maths < 35)
    failed++;
  if (failed > 0)
    return 'F';
  int average = (physics + chemistry + maths) / 3;
  if (average >= 80 && maths >= 90)
    return 'A';
  if (average >= 60)
    return 'B';
  if (average >= 45)
    return 'C';
  return 'D';
}

#ifdef PARAMETERS
int classify(short a, short b, short c) {
#else
int classify(void) {
  short a, b, c;
  scanf("%hd,%hd,%hd", &a, &b, &c);
#endif
  if (a <= 0 || b <= 0 || c <= 0)
    return 0;
  if (a + b <= c || a + c <= b || b + c <= a)
    return 0;
  if (a == b && b == c)
    return 3;
  if (a == b || b == c || a == c)
    return 2;
  return 1;
}

#ifdef PARAMETERS
double fare(char zone, double distance) {
#else
double fare(void) {
  char zone;
  double distance;
  scanf(" %c %lf", &zone, &distance);
#endif
  if (zone == 'N')
    return 12;
  if (distance < 0.5)
    return 0;
  if (distance > 42.25)
    return 30;
  return 2 + distance / 2;
}
