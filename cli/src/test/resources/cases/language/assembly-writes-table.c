// Assembler code may write tables.
// options: --budget 30s

static int table[4] = {1, 2, 3, 4};
void change(int v) { __asm__ volatile("movl %1, %0" : "=m"(table[1]) : "r"(v)); }
int read(int i) { if (table[i & 3] == 7) return 1; return 0; }
