/*
 * Runs each function on all inputs: as it is, with its probes, and as each of its mutants. Prints
 * "differs K" for each mutant that does, and a line that starts with "wrong" for a broken probe.
 * tables.h defines FUNCTIONS(X), and MUTANTS as {function, condition of the probe}.
 */
#include <setjmp.h>
#include <stdio.h>
#include <string.h>
#include "tables.h"

typedef long long function(signed char, unsigned char, int *);
#define DECLARE(name) function name, probed_##name;
#define PLAIN(name) name,
#define PROBED(name) probed_##name,
FUNCTIONS(DECLARE)
static function *plain[] = {FUNCTIONS(PLAIN)}, *probed[] = {FUNCTIONS(PROBED)};
static const struct { int function, probe; } mutants[] = {MUTANTS};
enum { count = sizeof mutants / sizeof *mutants };
extern int g, m[2], probed_g, probed_m[2];

static jmp_buf stop;
static int chosen, steps;
static char passed[4096], differs[count];

int __farkas_condition(int word) { passed[word / 2] |= word & 1; return word & 1; }
int __farkas_begin(int decision) { return 0; }
int __farkas_end(int word) { return word & 1; }
void __farkas_switch(int number, long long value) {}

int __farkas_mutant(int number) {
  if (++steps > 20000) _longjmp(stop, 1);
  return number == chosen;
}

#define UNDEFINED(what) void __ubsan_handle_##what##_minimal(void) { _longjmp(stop, 1); }
UNDEFINED(add_overflow) UNDEFINED(sub_overflow) UNDEFINED(mul_overflow) UNDEFINED(negate_overflow)
UNDEFINED(divrem_overflow) UNDEFINED(shift_out_of_bounds) UNDEFINED(out_of_bounds)

struct end { long long defined, result, g, m0, m1; };

static struct end run(function *f, int *g, int *m, int a, int b) {
  *g = (a * 3 + b) % 7, m[0] = a, m[1] = b - 128, steps = 0;
  if (_setjmp(stop)) return (struct end){0};
  long long result = f(a, b, b & 1 ? g : m);
  return (struct end){1, result, *g, m[0], m[1]};
}

int main(void) {
  for (int f = 0; f < sizeof plain / sizeof *plain; f++)
    for (int a = -128; a < 128; a++)
      for (int b = 0; b < 256; b++) {
        chosen = -1;
        memset(passed, 0, CONDITIONS);
        struct end original = run(plain[f], &g, m, a, b);
        struct end other = run(probed[f], &probed_g, probed_m, a, b);
        if (memcmp(&original, &other, sizeof other))
          return printf("wrong: the probes change function %d on %d, %d\n", f, a, b), 0;
        for (chosen = 0; original.defined && chosen < count; chosen++) {
          int probe = mutants[chosen].probe;
          if (mutants[chosen].function != f || (passed[probe] && differs[chosen])) continue;
          other = run(plain[f], &g, m, a, b);
          if (!memcmp(&original, &other, sizeof other)) continue;
          if (!passed[probe]) return printf("wrong: mutant %d differs on %d, %d\n", chosen, a, b), 0;
          differs[chosen] = 1;
        }
      }
  for (int k = 0; k < count; k++)
    if (differs[k]) printf("differs %d\n", k);
}
