// Buffers of the usual size may be read into.
// options: --budget 30s
// tier: all

#include <unistd.h>
int fill(int file)
{
  char buffer[8192];
  long got = pread(file, buffer, sizeof buffer, 0);
  if (got < 0) return -1;
  if (got > 3) return buffer[0] == 'x' ? 1 : 2;
  return 0;
}
