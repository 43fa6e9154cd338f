// A variable that the file does not size or may not set is left open.
// options: --budget 30s

extern char *names[];
// open in named: names[0] true
// open in named: names[0] false
int named(void) { if (names[0]) return 1; return 0; }
const volatile int status = 0;
// open in ready: status == 3 true
int ready(void) { if (status == 3) return 1; return 0; }
