// A table at file scope that nothing writes is what it was initialised to be.
// options: --budget 30s

static unsigned char table[4] = {1, 2, 3, 4};
static const char *words[] = {"one", "two"};
static char *word = "three";
static int set[4] = {1, 2};
static volatile int device[2] = {1, 2};
static int given[2] = {1, 2};
static int empty[2];
static int level = 1;
int shared[2] = {1, 2};
void use(int *);
void change(unsigned i) { set[i & 3] = 9; use(given); }

// infeasible in read: table[i & 3] == 5 true
// infeasible in read: words[i & 1][0] == 'x' true
// infeasible in read: word[0] != 't' true
int read(unsigned i) {
  if (table[i & 3] == 5) return 1;
  if (words[i & 1][0] == 'x') return 2;
  if (word[0] != 't') return 3;
  if (set[i & 3] == 9) return 4;
  if (device[i & 1] == 9) return 5;
  if (given[i & 1] == 9) return 6;
  if (empty[i & 1] == 9) return 7;
  if (level == 9) return 8;
  if (shared[i & 1] == 9) return 9;
  return table[i & 3] == 4;
}
