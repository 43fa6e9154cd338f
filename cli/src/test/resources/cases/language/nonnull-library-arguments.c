// Behind calls that may not get null a pointer is not null even if nothing is read through it. C11
// 7.24.1p2: compilers take the tests away, so that no suite could keep its word.
// options: --budget 30s --criterion branch
// tier: all

#include <stdint.h>
#include <string.h>
// infeasible in at: to false
int at(uintptr_t number)
{
  char *to = (char *)number;
  memset(to, 1, 0);
  return to ? 1 : 2;
}
// infeasible in fill: to false
int fill(char *to, unsigned size)
{
  if (size > 3) return 0;
  memset(to, 1, size);
  return to ? 1 : 2;
}
// infeasible in copy: from false
int copy(const char *from, unsigned size)
{
  char to[4];
  if (size > 3) return 0;
  memcpy(to, from, size);
  return from ? 1 : 2;
}
// infeasible in compare: one false
int compare(const char *one, unsigned size)
{
  if (size > 2 || strncmp(one, "ab", size)) return 0;
  return one ? 1 : 2;
}
