// «a¦b» is a in the old version and b in the new one. See PairCasesTest.
void emit(int);
int shared;
static const int table[2] = {1, «2¦3»};
static int helper(int x) { return x & «1¦2»; }

int commutes(int a, int b) { return «a & b¦b & a»; } // same
int caps(int x) { return x «>¦>=» 9 ? 9 : x; } // same
int loops(unsigned n) { unsigned s = 0; while (n--) s += «2 * n¦n + n»; return s; } // same
int overwrites(int *p) { «*p = 1;¦» *p = 2; return 0; } // same
int boundary(int x) { return x «>¦>=» 9; } // different
int writes_global(void) { shared = «1¦2»; return 0; } // different
int aliases(int *p, int *q) { «*p = 1; *q = 2;¦*q = 2; *p = 1;» return 0; } // different
int reorders_calls(void) { «emit(1); emit(2);¦emit(2); emit(1);» return 0; } // different
int writes_device(volatile int *p) { «*p = 1;¦» *p = 2; return 0; } // different
int overflows(int x) { return «x¦x + 1 - 1»; } // different
int relies_on_overflow(int x) { return «x + 1 < x¦0»; } // different
int adds_restrict(int *«¦restrict» p, int *q) { *p = 1; return *q; } // different
int late(unsigned n) { unsigned s = 0; while (n--) s += «1¦s != 900»; return s; } // different
int reads_table(int i) { return table[i & 1]; } // different
int calls_helper(int x) { return helper(x); } // different

struct leg { int from, to; };
int book(struct leg *);
«¦static int book_between(int from, int to) { struct leg leg; leg.from = from; leg.to = to; return book(&leg); }»
int extracts(int x) { «struct leg leg; leg.from = x; leg.to = 1; return book(&leg);¦return book_between(x, 1);» } // same
int outlives(int x) { «struct leg leg; leg.from = x; leg.to = 1; book(&leg);¦book_between(x, 1);» emit(0); return 0; } // different
int reads_dead(int x, int **p) { «struct leg leg; leg.from = x; leg.to = 1; book(&leg);¦book_between(x, 1);» return **p; } // different

static int «count¦total», «limit = 3¦most = 4»;
int renames(void) { return «count¦total» ^= 1; } // same
int renames_and_edits(void) { return «limit¦most» ^= 1; } // different
static «¦const» int steps[2] = {4, 5}, written[2] = {4, 5};
int adds_const(int i) { return steps[i & 1]; } // same
int writes_table(int i) { «written[i & 1] = 9;¦» return 0; } // different
int reads_written(int i) { return written[i & 1]; } // different
