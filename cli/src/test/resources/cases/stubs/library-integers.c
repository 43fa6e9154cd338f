// Integers of the library are inputs.
// options: --budget 10s

#include <time.h>
#include <unistd.h>
int rest(int count) { return optind++ < count && opterr == 7; }
int west(void) { return timezone == 3600 && daylight; }
