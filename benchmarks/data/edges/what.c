/* Prints the identification strings of a file: what follows "@(#)" up to a delimiter. */
#include <stdio.h>

int is_delimiter(int c) {
  return c == EOF || c == '"' || c == '>' || c == '\n' || c == '\\';
}

void copy_identification(int *last) {
  int c = getchar();
  putchar('\t');
  while (!is_delimiter(c)) {
    putchar(c);
    c = getchar();
  }
  putchar('\n');
  *last = c;
}

int what(int only_first) {
  const char *marker = "@(#)";
  const char *expected = marker;
  int found = 0;
  int c = getchar();
  while (c != EOF) {
    if (c == *expected)
      expected++;
    else
      expected = marker;
    if (*expected == '\0') {
      copy_identification(&c);
      found++;
      if (only_first)
        break;
      expected = marker;
    }
    c = getchar();
  }
  return found;
}
