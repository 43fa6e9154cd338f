package org.farkas.jvm.relaxed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.farkas.base.DiagnosticException;
import org.farkas.jvm.classes.Goal;
import org.farkas.jvm.classes.LoopFact;
import org.farkas.jvm.classes.MethodFacts;
import org.farkas.schedule.Progress;
import org.farkas.solve.Answer;
import org.farkas.solve.sat.Sat4jSolver;
import org.farkas.testing.CountedWork;
import org.farkas.testing.Sampled;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DeadBranchesTest {
  /** A line has one dead branch for each {@code †}. Most of the others only look dead. */
  private static final String SOURCE =
      """
      import java.util.*;
      public class Unit {
        int field;
        static native int call(Object any);

        static int integers(int x, long n, byte b, char c) {
          if (x > 5 && x < 3) return 1; // †
          if (x + 1 < x) return 2;
          if (x < 0 && -x < 0) return 3;
          if ((x & 1) == 2 || b > 127 || c < 0) return 4; // †††
          if ((long) x > Integer.MAX_VALUE) return 5; // †
          if ((1 << x) == 0 || (n >>> 64) != n) return 6; // ††
          if (x % 4 < 0) return 7;
          int quotient = 10 / b;
          return b == 0 ? 8 : quotient; // †
        }
        static int floats(double d) { return d < 0 || d >= 0 ? 1 : 2; }
        int unconstrained(int[] a, List<String> list) {
          if (field > 0 && field < 0) return 1;
          if (a[0] == 1 && a[0] == 2) return 2;
          return list.size() < 0 ? 3 : 4;
        }
        int nulls(Object o, Object p, boolean flag) {
          Object q = flag ? new Object() : this;
          if (q == null) return 1; // †
          if (o == null && p != null && o == p) return 2; // †
          o.hashCode();
          return o == null ? 3 : o == p ? 4 : 5; // †
        }
        static int types(Object o, Number n, Comparable<?> c) {
          if (o instanceof Number && o == null) return 1; // †
          if (o instanceof Number && o instanceof Runnable) return 2;
          if (o instanceof Number && o instanceof Thread) return 3; // †
          if (o instanceof String && o instanceof Runnable) return 4; // †
          if (o instanceof List) return 5;
          if (o instanceof ArrayList) return 6; // †
          if (n != null && !(n instanceof Number)) return 7; // †
          if (c != null && !(c instanceof Comparable)) return 8;
          Thread cast = (Thread) o;
          return o instanceof Runnable ? 9 : cast == null ? 10 : 11; // †
        }
        static int lengths(int[] a, int i) {
          if (a.length < 0) return 1; // †
          if (new long[i].length != i) return 2; // †
          a[i] = 0;
          return i >= a.length ? 3 : 4; // †
        }
        static int loops(int n, int k) {
          int sum = 0;
          for (int i = 0; i < n; i++) {
            if (i < 0 || n <= 0) return 1; // ††
            if (i == 1000 && sum < 0) return 2;
            sum += k;
          }
          for (int i = 0; i < n; i += 2) if (i < 0) return 3;
          Object last = null;
          while (call(null) > 0) {
            if (last != null) return 4;
            last = "";
          }
          return 0;
        }
        static int handlers(int[] a, int x) {
          int stage = 0;
          try {
            stage = 1;
            a[0] = 10 / x;
            stage = 2;
            call(a);
            stage = 3;
          } catch (RuntimeException e) {
            if (a == null || x == 0 || stage == 2) return 1;
            if (stage == 3 || e == null) return 2; // ††
          }
          return 0;
        }
        static void retries() {
          int result = 0;
          while (true) {
            if (result != 0) return; // †
            try { result = call(null); break; } catch (RuntimeException e) { }
          }
        }
        static void copiesOfFinally(int x) {
          boolean done = false;
          try {
            call(null);
            done = true;
          } finally {
            if (done) call(1);
            if (x > 0 && x < 0) call(2); // †
          }
        }
        static int locks(Object lock, int x) {
          synchronized (lock) { return x > 0 && x < 0 ? 1 : 0; } // †
        }
        static int switches(int x, String s) {
          switch (x & 3) {
            case 0: case 9: return 1;
            case 4: return 2; // †
            default:
          }
          if (s.equals("a")) return 3;
          switch (s) {
            case "a": return 4; // †
            case "Aa": return 5;
            case "BB": return 6;
            default: return 7;
          }
        }
        static int asserts(int x) {
          assert x > 0;
          if (x <= 0) return 1;
          assert x != 0; // †
          return 2;
        }
        static int strings(String s, String t, int n) {
          if (s.equals("on") && (s.equals("no") || s.length() > 2 || s.isEmpty())) return 1; // †††
          if ("on".equals(t) && t == null) return 2; // †
          if (s.startsWith("ab") && s.charAt(1) != 'b') return 3; // †
          if (("id" + n).isEmpty() || !("x" + s).startsWith("x")) return 4; // ††
          if ((s + t).equals("anull") && t == null) return 5;
          if (s.equals("more than sixteen: a") && !s.equals("more than sixteen: b")) return 6;
          return s.equals("a") && s != "a" ? 7 : 0;
        }
        static int builders() {
          StringBuilder kept = new StringBuilder();
          return kept.append("a").append(call(kept)).toString().isEmpty() ? 1 : 0;
        }
      }
      """;

  /** The two examples of the thesis: its motivating unit, and its example of relaxation. */
  private static final String THESIS =
      """
      public class Unit {
        static native int fun(int x, int y);
        static int foo(int x, int y) {
          if (x <= 0 || y <= 0) return 0;
          if (x < y / 2 || y == 0) return 1;
          else if (y > 3 * x) return 2;
          int z = fun(x, y);
          if (z > 8 && y == 10) { if (z == y) return 3; }
          return 4;
        }
        static int withoutOverflow(short x, short y) {
          if (x <= 0 || y <= 0) return 0;
          if (x < y / 2 || y == 0) return 1;
          else if (y > 3 * x) return 2;
          return 4;
        }
        static int relaxed(int X, int Y, String S1, String S2) {
          int y = X << Y;
          int x = y + X / Y;
          String s = S1 + S2;
          if (s.equals("OK") && x > 0 && s.length() > x) return 1;
          return 0;
        }
      }
      """;

  @TempDir Path folder;

  private static List<Integer> lines(ProvedUnit proved, IntStream goals) {
    return goals.mapToObj(goal -> proved.unit().goals().get(goal).line()).sorted().toList();
  }

  private static MethodFacts method(ProvedUnit proved, String name) {
    return proved.unit().methods().stream()
        .filter(each -> each.name().equals(name))
        .findFirst()
        .orElseThrow();
  }

  @ParameterizedTest
  @ValueSource(ints = {8, 21})
  @Sampled(every = 2)
  void proverAndCheckerFindExactlyTheDeadBranches(int release) throws IOException {
    List<String> source = SOURCE.lines().toList();
    List<Integer> marked =
        IntStream.range(0, source.size())
            .flatMap(i -> source.get(i).chars().filter(each -> each == '†').map(_ -> i + 1))
            .boxed()
            .toList();
    try (ProvedUnit proved = ProvedUnit.of(SOURCE, release, folder)) {
      BitSet refuted = new BitSet();
      BitSet satisfiable = new BitSet();
      proved.unit().methods().forEach(each -> proved.check(each, refuted, satisfiable));

      assertThat(lines(proved, proved.dead().proved().keySet().stream().mapToInt(it -> it)))
          .isEqualTo(marked);
      assertThat(refuted.stream()).containsExactlyElementsOf(proved.dead().proved().keySet());
      assertThat(refuted.cardinality() + satisfiable.cardinality())
          .isEqualTo(proved.unit().goals().stream().filter(Goal::isBranch).count());
    }
  }

  @Test
  void theThesisTargetTwoIsDeadOnlyWithoutOverflow() throws IOException {
    try (ProvedUnit proved = ProvedUnit.of(THESIS, 8, folder)) {
      assertThat(proved.dead().proved().keySet())
          .map(proved.unit().goals()::get)
          .map(goal -> goal.method().name() + ": " + goal.text() + " " + goal.outcome())
          .containsExactly(
              "foo: y == 0 true",
              "withoutOverflow: y == 0 true",
              "withoutOverflow: y > (3 * x) true");
    }
  }

  @Test
  void theStringVersionOfTheThesisExampleGivesArguments() throws IOException {
    try (ProvedUnit proved = ProvedUnit.of(THESIS, 8, folder)) {
      BitSet branches = proved.branchesOf(method(proved, "relaxed"));
      int target = branches.length() - 2;

      Map<Integer, Arguments> solved =
          new DeadBranches(proved.unit(), Progress.NONE)
              .proveOrSolve(branches, CountedWork.budget(10_000));

      Arguments arguments = solved.get(target);
      int[] numbers = new int[2];
      arguments.numbers().forEach((each, value) -> numbers[each.index()] = value.intValue());
      assertThat(arguments.strings().get(2) + arguments.strings().get(3)).isEqualTo("OK");
      assertThat((numbers[0] << numbers[1]) + numbers[0] / numbers[1]).isEqualTo(1);
    }
  }

  @Test
  void theConstantConditionOfARecordPatternHasADeadOutcome() throws IOException {
    String source =
        """
        class Unit {
          record Box(int size) {}
          static int f(Object o) { return o instanceof Box(int size) ? size : 0; }
        }
        """;
    try (ProvedUnit proved = ProvedUnit.of(source, 25, folder)) {
      assertThat(proved.dead().proved().keySet())
          .map(proved.unit().goals()::get)
          .singleElement()
          .matches(Goal::isConstant);
    }
  }

  @Test
  void theCheckerRejectsALoopFactThatOverflowBreaks() throws IOException {
    String source = "class Unit { static void f(int n) { for (int i = 0; i < n; i += 2) {} } }";
    try (ProvedUnit proved = ProvedUnit.of(source, 8, folder)) {
      List<LoopFact> neverNegative = List.of(new LoopFact(2, 1, true));

      assertThat(
              ProvedUnit.ask(
                  new Sat4jSolver(),
                  proved.formula(method(proved, "f"), neverNegative).brokenFact()))
          .isInstanceOf(Answer.Sat.class);
    }
  }

  @Test
  void aRunThatCoversAProvedBranchIsAContradiction() throws IOException {
    String source = "class Unit { static int f(byte b) { return b > 127 ? 1 : 0; } }";
    try (ProvedUnit proved = ProvedUnit.of(source, 8, folder)) {
      int dead = proved.dead().proved().firstKey();
      proved.dead().checkAgainst(Set.of(dead + 1));

      assertThatThrownBy(() -> proved.dead().checkAgainst(Set.of(dead)))
          .isInstanceOf(DiagnosticException.class)
          .hasMessageContaining("`b > 127` true is proved infeasible, but a run covers it");
    }
  }
}
