/* Two versions in one text. Each name starts with its verdict or its first kind of difference; "unproved" is any but "same". */
#include <assert.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

struct pair { int a, b; };
struct big { long v[5]; };
extern void send(int), lock(void), fatal(void), fill(int *), say(const char *);
extern int sense(void);
extern volatile int port;
int first, second;

int same_algebra(unsigned a, unsigned b) { return «(a & b) + (a | b)¦a + b»; }
int same_less_overflow(int a) { return «a + 1 - 1¦a»; }
int same_renamed(int «a¦x») { return «a¦x» / 3; }
void same_members(struct pair *p) { «p->a = 1; p->b = 2;¦p->b = 2; p->a = 1;» }
void same_variables(int a) { «first = a; second = 2;¦second = 2; first = a;» }
int same_early_read(struct pair *p) { «if (p->a) return p->b;¦int b = p->b; if (p->a) return b;» return 0; }
void same_calls(int a) { «if (a) send(1); else send(2);¦send(a ? 1 : 2);» }
int same_output_parameter(void) { int x; fill(&x); return «x > 0¦x >= 1»; }
void same_register(int a) { «port = a; port |= 1;¦port = a; int v = port; port = 1 | v;» }
double same_floats(double x) { «return sin(x) * 2.5 + x;¦double s = 2.5 * sin(x); return x + s;» }
int same_table(unsigned i) { «return (i & 3) * (i & 3);¦static const int t[] = {0, 1, 4, 9}; return t[i % 4];» }
struct big same_structure(struct big b) { «b.v[1] = 0; b.v[2] = 1;¦b.v[2] = 1; b.v[1] = 0;» return b; }
unsigned same_sum(const unsigned *v, int n) { unsigned s = 0; «for (int i = 0; i < n; i++) s += v[i];¦int k = 0; while (n > k) { s = v[k] + s; ++k; }» return s; }
void same_nested(int *v, int n) { for (int i = 0; i < n; i++) for (int j = 0; j < i; j++) { «if (v[j] > 0) send(j);¦if (v[j] <= 0) continue; send(j);» } }
unsigned same_downwards(int n) { unsigned s = 1; for («int i = 0; i < n; i++¦int i = n; i > 0; i--») s *= 3; return s; }
unsigned same_recursive(unsigned n) { «return n == 0 ? 1 : n * same_recursive(n - 1);¦if (n) return same_recursive(n - 1) * n; return 1;» }
static int same_helper(int a«¦, int b») { return a ^ «5¦b»; }
int same_caller(int a) { return same_helper(a«¦, 5»); }
static int same_hidden(int a) { return «a < 0 ? 0 : a¦a»; }
int same_guard(int a) { return a > 0 ? same_hidden(a) : 1; }
static int «less¦by_value»(const void *a, const void *b) { return *(const int *)a - *(const int *)b; }
void same_renamed_callback(int *v) { qsort(v, 2, sizeof *v, «less¦by_value»); }
struct stack { int *items, size; };
void same_push(struct stack *s, int a) { s->items[s->size++] = «a | 0¦a»; }
«¦
»int unchanged_assertion(int a) { assert(a); return a; }

#define LIMIT «10¦11»
static int start = «3¦4»;
int result_macro(int a) { return a > LIMIT; }
int result_caller(int a) { return !result_macro(a); }
int result_initial(void) { return start++; }
int result_rare(unsigned a, unsigned b) { return «0¦a * 31 + b == 0x12345678 && b == 977»; }
int result_alias(int *p, int *q) { *p = 1; *q = 2; return «*p¦1»; }
«int¦unsigned» result_sign(int a) { return a; }
double result_rounding(double x) { return «x / 10¦x * 0.1»; }
const char *result_text(int a) { return a ? "on" : «"off"¦"of"»; }
int result_late(int n) { int s = 0; for (int i = 0; i < n; i++) s += «1¦i != 70»; return s; }
void memory_member(struct pair *«p¦q», int a) { «p->b = a¦q->b = a | 4»; }
void memory_variable(int a) { if (a == 99) «first¦second» = 1; }
void calls_count(int a) { send(1); «¦if (a == 7) lock();» }
void calls_argument(int a) { send(«a¦a & 255»); }
void calls_text(void) { say(«"yes"¦"no"»); }
void calls_order(void) { «lock(); send(1);¦send(1); lock();» }
void output_text(int a) { if (a «>¦>=» 5) puts("high"); }
void exit_status(int a) { if (a) exit(«1¦2»); }
int new_fault_overflow(int a) { return «a¦a + 1 - 1»; }
int new_fault_null(struct pair *p) { «¦int a = p->a;» return p ? «p->a¦a» : 0; }
int new_fault_index(unsigned i) { int t[4] = {0}; return i «<¦<=» 4 ? t[i] : 0; }
int new_fault_division(unsigned a, unsigned b) { «¦unsigned unused = a / b;» return 1; }
int new_fault_endless(int a) { «¦while (a == 3) {}» return 0; }
int fixed_fault_null(int *p) { «¦if (!p) return -1;» return *p; }

int unproved_callee_exits(int *p) { «if (!p) fatal();¦» return *p; }
int unproved_callee_writes(void) { «lock(); return first;¦int v = first; lock(); return v;» }
int unproved_callee_reads(void) { «first = 1; lock(); first = 2;¦lock(); first = 2;» return 0; }
int unproved_volatile(void) { «return port - port;¦return 0;» }
int unproved_twice(void) { return «sense() ^ sense()¦sense() & 0»; }
void unproved_smaller(void) { int v[«8¦4»]; fill(v); }
void unproved_unset(void) { int x« = 0¦»; fill(&x); }
void unproved_overlap(char *p, char *q) { «memmove¦memcpy»(p, q, 8); }
void unproved_assembly(void) { __asm__ volatile(«"nop"¦"pause"»); }
int unproved_atomic(int *p) { return __atomic_load_n(p, «__ATOMIC_SEQ_CST¦__ATOMIC_RELAXED»); }
unsigned unproved_very_late(unsigned n) { unsigned s = 0; for (unsigned i = 0; i < n; i++) s += «1¦i != 3000000000u»; return s; }
static int «up¦down»(const void *a, const void *b) { return *(const int *)«a¦b» - *(const int *)«b¦a»; }
void unproved_renamed_callback(int *v) { qsort(v, 2, sizeof *v, «up¦down»); }
static int «twice¦doubled»(int a) { return result_macro(a); }
int result_renamed_caller(int a) { return «twice¦doubled»(a); }
static int result_order(const void *a, const void *b) { return «1¦-1»; }
void unproved_callback(int *v) { qsort(v, 2, sizeof *v, result_order); }
«int removed_function(void) { return 1; }¦int added_function(void) { return 1; }»
