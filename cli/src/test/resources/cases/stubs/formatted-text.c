// Formatted text is followed.
// options: --budget 10s

#include <stdio.h>
#include <string.h>
int label(unsigned char n, const char *name) {
  char text[8];
  if (!name) return -2;
  int length = snprintf(text, sizeof text, "%s-%02x", name, n);
  if (length >= (int)sizeof text) return -1;
  if (strcmp(text, "id-2a") == 0) return 1;
  return 0;
}
