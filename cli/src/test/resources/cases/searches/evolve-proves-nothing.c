// A failed search proves nothing.
// options: --strategy evolve --budget 200ms
// tier: all

// open in f: c * c == 2 true
int f(unsigned char c) { if (c * c == 2) return 1; return 0; }
