// A guess that answers the programs very question is no proof. A second call covers the targets of
// the static locals.
// options: --budget 30s --calls 2
// tier: all

unsigned long strlen(const char *);
int longer(const char *s) { return strlen(s) > 10 ? 1 : 0; }
int ninth(const char *s) { if (!s[8]) return 1; return 0; }
int counted(int x) { static int c = 3; if (c == 3 && x) { c = 4; return 1; } return 0; }
int g, h;
int pointed(void) { static int *p = &g; if (p == &g) { p = &h; return 1; } return 0; }
