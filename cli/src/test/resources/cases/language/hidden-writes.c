// What may be written in ways that are no stores proves nothing. Compound literals, assembler
// code, sections, what literals' addresses are.
// options: --budget 30s
// tier: all

static int *unnamed = (int[]){1, 2};
static struct node { struct node *next; int v; } *list =
    &(struct node){&(struct node){0, 1}, 2};
static int own[2] __attribute__((section("mytab"))) = {1, 2};
extern int __start_mytab[];
struct grown { int n; int rest[]; };
static struct grown grown = {1, {2, 3}};
static const char *const words[] = {"tail", "detail"};

// open in keep: unnamed[0] == 7 true
int keep(int v) { if (unnamed[0] == 7) return 1; unnamed[0] = v; return 0; }
// open in linked: list->next->v == 7 true
int linked(int v) { if (list->next->v == 7) return 1; list->next->v = v; return 0; }
void put(int v) { __start_mytab[0] = v; }
int section(int i) { if (own[i & 1] == 5) return 1; return 0; }
// open in tails: words[1] + 2 == words[0] true
// open in tails: words[1] + 2 == words[0] false
int tails(void) { if (words[1] + 2 == words[0]) return 1; return 0; }
// open in heads: words[1] + 1 == words[0] true
int heads(void) { if (words[1] + 1 == words[0]) return 1; return 0; }
// open in flexible: grown.rest[1] == 5 true
int flexible(int i) { grown.rest[0] = i; if (grown.rest[1] == 5) return 1; return 0; }
