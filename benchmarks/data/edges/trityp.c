/* Classifies a triangle by its sides. */
enum kind { SCALENE = 1, ISOSCELES, EQUILATERAL, NO_TRIANGLE };

enum kind trityp(int a, int b, int c) {
  enum kind kind;
  int equal = 0;
  if (a <= 0 || b <= 0 || c <= 0)
    return NO_TRIANGLE;
  if (a == b)
    equal = equal + 1;
  if (a == c)
    equal = equal + 2;
  if (b == c)
    equal = equal + 3;
  if (equal == 0) {
    if (a + b <= c)
      kind = NO_TRIANGLE;
    else if (b + c <= a)
      kind = NO_TRIANGLE;
    else if (a + c <= b)
      kind = NO_TRIANGLE;
    else
      kind = SCALENE;
  } else if (equal > 3) {
    kind = EQUILATERAL;
  } else if (equal == 1) {
    kind = a + b > c ? ISOSCELES : NO_TRIANGLE;
  } else if (equal == 2) {
    kind = a + c > b ? ISOSCELES : NO_TRIANGLE;
  } else if (equal == 3) { /* never false */
    kind = b + c > a ? ISOSCELES : NO_TRIANGLE;
  } else {
    kind = NO_TRIANGLE;
  }
  return kind;
}
