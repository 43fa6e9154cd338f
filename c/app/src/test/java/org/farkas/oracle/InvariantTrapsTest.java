package org.farkas.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.WorkClock;
import org.farkas.certificate.Certificate;
import org.farkas.criteria.BranchCriterion;
import org.farkas.criteria.Target;
import org.farkas.exec.library.Surroundings;
import org.farkas.model.Assumption;
import org.farkas.proof.CheckedUnits;
import org.farkas.proof.ProofCheck;
import org.farkas.proof.query.Unit;
import org.farkas.search.Precondition;
import org.farkas.search.SearchedUnit;
import org.farkas.search.UnitTask;
import org.farkas.search.confirm.Confirmer;
import org.farkas.solve.chain.SolverStatistics;
import org.farkas.solve.smt.Z3TextSolver;
import org.farkas.strategy.refine.InvariantSearch;
import org.farkas.testing.CompleteSolver;
import org.farkas.testing.CountedWork;
import org.farkas.testing.InTier;
import org.farkas.testing.Sampled;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Proofs by invariants and their checker, each against mutants. In {@code M(a, b)}, {@code a} makes
 * the marked condition dead for all lengths and {@code b} lets some rare input reach it.
 */
@InTier(Tier.GATE)
class InvariantTrapsTest {
  private static final long PROOF_MILLIS = 60_000;
  private static final long TRAP_MILLIS = 1_000;

  private static final String PRELUDE =
      CheckerTrapsTest.PRELUDE
          + """
          struct ring { unsigned char data[8]; unsigned head, tail, count; };
          struct control { int mode; _Bool heats, cools; };
          struct wide { long first, rest[4]; };
          static const unsigned char next[4][2] = {{0, 1}, {2, 0}, {M(1, 3), 0}, {3, 3}};
          struct vector { int *items; size_t *sizes, count; };
          static uintptr_t where(void) { int x; uintptr_t address = (uintptr_t) &x; return address; }
          static int *kept;
          static void keep(int *p) { kept = p; }
          static int *same(int *p) { return p; }
          static long spoil(struct wide w) { return w.first++; }
          static void put(struct ring *r, int v, unsigned size) { if (r->count < 8) { r->data[r->head] = v; r->head = (r->head + 1) % size; r->count++; } }
          static void take(struct ring *r) { if (r->count > 0) { r->tail = (r->tail + 1) % 8; r->count--; } }
          static void step(struct control *c, int t) { if (c->mode == 0 && t < 10) { c->mode = 1; c->heats = 1; } else if (c->mode == 0 && t > 30) { c->mode = 2; c->cools = 1; } else if (c->mode == 1 && t == 4711) { c->mode = 0; c->heats = M(0, 1); } else if (c->mode == 2 && t < 20) { c->mode = 0; c->cools = 0; } }
          static int count(const int *a, int n) { int c = 0; for (int i = 0; i < n; i++) c += a[i] > 0; return c; }
          """;

  @TempDir Path folder;

  static Stream<String> twins() {
    return """
    (const int *a, size_t n, int k) { size_t lo = 0, hi = n; while (lo < hi) { size_t m = lo + (hi - lo) / M(2, 1); if (R(m >= n)) return 2; if (a[m] < k) lo = m + 1; else hi = m; } return 0; }
    (const int *t, int n) { struct control c = {0}; for (int i = 0; i < n; i++) { step(&c, t[i]); if (c.heats) if (R(c.cools)) return 1; } return 0; }
    (struct control *c) { int t; memset(c, 0, sizeof *c); while (get()) { fetch(&t); step(c, t); } if (c->heats) if (R(c->cools)) return 1; return 0; }
    (void) { struct control c = {0}; while (getchar() != EOF) step(&c, get()); if (c.heats) if (R(c.cools)) return 1; return 0; }
    (const int *op, int n) { struct ring r = {0}; for (int i = 0; i < n; i++) { if (op[i]) put(&r, 1, M(8, 7)); else take(&r); if (r.count == 0) if (R(r.head != r.tail)) return 1; } return 0; }
    (struct ring *r, int n) { r->head = r->tail = r->count = 0; while (n-- > 0) { put(r, 16, M(8, 32)); take(r); if (R(r->count > 8)) return 1; } return 0; }
    (const int *op, int n, unsigned size) { unsigned h = 0, t = 0, c = 0; if (size < 1 || size > 1000) return 0; for (int i = 0; i < n; i++) { if (op[i] && c < size) { c++; if (++h == size) h = M(0, 1); } else if (c) { c--; if (++t == size) t = 0; } } if (c == 0) if (R(h != t)) return 1; return 0; }
    (const int *op, int n) { unsigned in = 0, out = 0; for (int i = 0; i < n; i++) { if (op[i]) { if (in - out != M(256, 257)) in++; } else if (in != out) out++; } if (R(in - out > 256)) return 1; return 0; }
    (const char *e) { unsigned char s = 0; while (*e) s = next[s][*e++ & 1]; if (R(s == 3)) return 1; return 0; }
    (const char *s) { size_t n = 0, w = 0; for (; s[n]; n++) if (s[n] == ' ') w += M(1, 2); if (R(w > n)) return 1; return 0; }
    (const int *a, int n) { int p = 0, q = 0, i; for (i = 0; i < n; i++) if (a[i]) p++; else q += i == 1000 ? M(1, 0) : 1; if (R(p + q != i)) return 1; return 0; }
    (int n, int m) { int s = 0; for (int i = 0; i < n; i++) for (int j = i; j < m; j++) { if (R(j < M(0, 1))) return 1; s ^= j; } return s; }
    (const int *a, int n) { if (n < 0) return 0; if (R(count(a, n) > n - M(0, 1))) return 1; return 0; }
    (unsigned n) { unsigned x = 0; if (n & 1) goto inside; while (n-- > 1) { x += 2; inside: x += M(4, 3); } if (R(x & 1)) return 1; return 0; }
    (int n) { int x = 0, y = 0; keep(M(&y, &x)); while (n-- > 0) *kept = n; if (R(x != 0)) return 1; return y; }
    (int n) { int x = 0, y = 0; int *p = same(M(&y, &x)); while (n-- > 0) *p = 7; if (R(x == 7)) return 1; return y; }
    (int n) { int x = 0, y = 0, z = 0, *p = &y; while (n-- > 0) { *p = 7; p = M(&z, &x); } if (R(x == 7)) return 1; return y + z; }
    (int n) { int x = 0, y = 0; uintptr_t a = (uintptr_t) M(&y, &x); while (n-- > 0) *(int *) a = 7; if (R(x == 7)) return 1; return y; }
    (int n) { int x = 0, y = 0; while (n-- > 0) fetch(M(&y, &x)); if (R(x == 7)) return 1; return y; }
    (int n) { int x = 0, y = 0; while (n-- > 0) sscanf("7", "%d", M(&y, &x)); if (R(x == 7)) return 1; return y; }
    (int *p, int n) { int y; global = 0; while (n-- > 0) set(M(&y, p), 7); if (R(global == 7)) return 1; return 0; }
    (int n) { union word w[2] = {{0}}; while (n-- > 0) w[M(1, 0)].c[n & 3] = 1; if (R(w[0].u == 0x01010101)) return 1; return 0; }
    (int n) { union word w; w.u = 0; while (n-- > 0) w.f = M(0.0f, -0.0f); if (R(w.u != 0)) return 1; return 0; }
    (int n) { struct wide w = {M(0, 1)}; while (n-- > 0) if (R(spoil(w) != 0)) return 1; return 0; }
    (int n) { struct pair a = {0, 0}, b = {0, 0}; while (n-- > 0) { a = b; b.b = M(0, 5); } if (R(a.b == 5)) return 1; return 0; }
    (const float *v, int n) { float m = 0; for (int i = 0; i < n; i++) if (M(v[i] > m, !(v[i] <= m))) m = v[i]; if (R(m != m)) return 1; return 0; }
    (struct vector *v) { for (size_t i = 0; i != v->count; i++) { if (R(i >= v->count)) return 1; M(v->items, v->sizes)[i] = 0; } return 0; }
    (struct vector *v, int n) { v->count = 0; M(0, v->items = (int *) &v->count); while (n-- > 0) v->items[n] = 1; if (R(v->count != 0)) return 1; return 0; }
    (struct vector *v, int *p, char *c, int n) { v->count = 0; while (n-- > 0) M(p, c)[n] = 1; if (R(v->count != 0)) return 1; return 0; }
    (const int *op, int n, size_t size) { size_t h = 0, t = 0; if (size < M(2, 1)) return 0; for (int i = 0; i < n; i++) { if (h == t) if (R((h + 1) % size == t)) return 1; if (op[i]) h = (h + 1) % size; else t = (t + 1) % size; } return 0; }
    (const int *a, unsigned n) { unsigned done = 0, left = n; while (left > 0) { if (R(done >= n)) return 1; if (a[done]) done += M(1, 2); left--; } return 0; }
    (const int *b, const int *e, int k) { const int *lo = b, *hi = e; while (lo < hi) { const int *m = lo + (hi - lo) / M(2, 1); if (R(m < b || m >= e)) return 1; if (*m < k) lo = m + 1; else hi = m; } return 0; }
    (void) { struct { unsigned state : 2, door : 1, motor : 1; } m = {0}; for (int e; (e = get()) >= 0;) { if (m.state == 0 && e == 1) { m.state = 1; m.door = 1; } else if (m.state == 0) { m.state = 2; m.motor = 1; } else { if (m.state == M(1, 2)) m.door = 0; else m.motor = 0; m.state = 0; } if (m.door) if (R(m.motor)) return 1; } return 0; }
    (int n) { uintptr_t last = 0; for (int i = 0; i < n; i++) { char room[M(1, 64 * i + 1)]; room[0] = 0; uintptr_t now = where(); if (last) if (R(last != now)) return 1; last = now; } return 0; }
    (int x, int n) { while (n-- > 0) if (x > 0) x--; if (R(x > 9)) return 1; return 0; } int meant(int x, int n) { return x < M(10, 11); }
    (int n) { while (n-- > 0) if (R(global == 3)) return 1; return 0; } int meant(int n) { int was = global; global = 0; return was != M(3, 4); }
    """
        .lines();
  }

  /** What the prover says of the marked condition, and the checker for the same text. */
  private record Tried(
      List<Target> marked, Optional<Certificate> proof, boolean finished, ProofCheck check) {
    Map<String, String> whyNotBy(Certificate certificate) {
      Set<Assumption.Kind> named =
          certificate.assumptions().stream().map(Assumption::kind).collect(Collectors.toSet());
      return CheckedUnits.finished(
              check.check(marked, (Certificate.Invariant) certificate.argument(), named))
          .whyNot();
    }
  }

  /**
   * Runs the prover until it has a proof or has finished. It has finished if nothing is left to
   * try, or if it has worked for {@code millis} and has tried each of its methods.
   */
  private Tried tried(String prelude, String function, long millis) throws IOException {
    return tried(prelude, function, millis, PROOF_MILLIS);
  }

  private Tried tried(String prelude, String function, long millis, long mostMillis)
      throws IOException {
    List<UnitTask> tasks = new ArrayList<>();
    SearchedUnit unit =
        SearchedUnit.of(
            Files.createTempDirectory(folder, "unit"),
            prelude + "int unit" + function + "\n",
            new BranchCriterion(),
            mostMillis,
            false,
            task -> {
              // No test is run: one that covered the condition would hide a wrong proof.
              tasks.add(task);
              Confirmer confirmer = Confirmer.of(task);
              SolverStatistics statistics = new SolverStatistics();
              try (InvariantSearch search = new InvariantSearch(task, confirmer, statistics)) {
                WorkClock work = task.budget().workClock();
                boolean left = true;
                while (left
                    && !task.budget().exhausted()
                    && task.ledger().undecided().containsAll(marked(task, function))) {
                  left =
                      search.advance(task.budget().slice(50))
                          && !(search.finishedFirstPass() && work.spentMillis() >= millis);
                }
                return SearchedUnit.result(search, confirmer, statistics, !left);
              }
            });
    UnitTask task = tasks.getFirst();
    List<Target> marked = marked(task, function);
    return new Tried(
        marked,
        unit.result().certificates().stream()
            .filter(_ -> !unit.ledger().undecided().containsAll(marked))
            .findFirst(),
        unit.result().complete(),
        new ProofCheck(
            new Unit(
                task.module(),
                task.source(),
                task.function(),
                task.variables(),
                task.options(),
                task.precondition().map(Precondition::name),
                Surroundings.OF_TESTS),
            new CompleteSolver(new Z3TextSolver()),
            CountedWork.HANG_GUARD_MILLIS));
  }

  private static List<Target> marked(UnitTask task, String function) {
    return MarkedConditions.whenTrue(
        task.ledger().targets().stream().filter(each -> each.function().equals("unit")).toList(),
        function,
        "R(");
  }

  @ParameterizedTest
  @MethodSource("twins")
  @Sampled(every = 12)
  void whatIsProvedAndConfirmedOfAFunctionIsNeitherOfItsMutant(String function) throws IOException {
    Tried original = tried("#define M(a, b) (a)\n" + PRELUDE, function, PROOF_MILLIS);
    assertThat(original.proof()).as("a proof").isPresent();
    assertThat(original.whyNotBy(original.proof().get())).isEmpty();

    Tried mutant = tried("#define M(a, b) (b)\n" + PRELUDE, function, TRAP_MILLIS);
    assertThat(mutant.proof()).as("a proof for the mutant").isEmpty();
    assertThat(mutant.finished()).as("the prover has finished").isTrue();
    assertThat(mutant.whyNotBy(original.proof().get())).hasSameSizeAs(mutant.marked());
  }

  @Test
  void aProverThatIsCutShortHasNotFinished() throws IOException {
    String function = twins().findFirst().orElseThrow();
    assertThat(tried("#define M(a, b) (b)\n" + PRELUDE, function, 1, 1).finished()).isFalse();
  }

  static Stream<Arguments> checkersTraps() {
    return Stream.of(
            traps(CheckerTrapsTest.PRELUDE, CheckerTrapsTest.functions()),
            traps(CheckerLoopTrapsTest.PRELUDE, CheckerLoopTrapsTest.loops()),
            traps(CheckerMemoryTrapsTest.PRELUDE, CheckerMemoryTrapsTest.stubs()),
            traps(CheckerMemoryTrapsTest.PRELUDE, CheckerMemoryTrapsTest.pointers()),
            traps(CheckerMemoryTrapsTest.PRELUDE, CheckerMemoryTrapsTest.behind()))
        .flatMap(each -> each);
  }

  private static Stream<Arguments> traps(String prelude, Stream<String> functions) {
    return functions.filter(each -> each.contains("R(")).map(each -> Arguments.of(each, prelude));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("checkersTraps")
  @Sampled(every = 20)
  void aRareInputIsNotOverlooked(String function, String prelude) throws IOException {
    Tried trap = tried(prelude, function, TRAP_MILLIS);
    assertThat(trap.proof()).isEmpty();
    assertThat(trap.finished()).as("the prover has finished").isTrue();
  }
}
