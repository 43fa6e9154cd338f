package org.farkas.jvm.classes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.farkas.jvm.trial.Javac;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FaultAnalysisTest {
  private static List<Goal> goals;

  @BeforeAll
  static void compile(@TempDir Path folder) throws IOException {
    String source =
        """
        import java.util.*;
        class Risks {
          final List<String> names = new ArrayList<>();
          int[] counts;
          int branches(boolean c, int n, String s) { return c ? 100 / n : s.length(); }
          int body(int[] a, int n) { int x = a.length; if (n > 5) x = 7 / (n - 6); return x % n; }
          int handler(String s, int n) { try { return s.length(); } catch (Error e) { return 1 / n; } }
          int thrower(int n) { if (n < 0) throw new IllegalStateException("n: " + 10 / n + 1 / (n + 1)); return n; }
          int checked(String s, Object o, int n, long m) {
            int[] table = {1, 2};
            if (s == null || n <= 0 || m == 0 || !(o instanceof String)) return names.size() / 2;
            return (int) (s.length() / n % m) + ((String) o).length() + table.length;
          }
          int changed(String s, String t, int n) {
            if (s != null) { s = t; return s.length(); }
            while (n-- > 0) counts = new int[10 / n];
            return 0;
          }
          int top;
          int counted(Risks other) { return ++top + ++other.top; }
          void causes(Object o, int i) { counts[i] += ((String) o).charAt(i); }
        }
        """;
    Javac.Output output = Javac.compile(Map.of("Risks.java", source), List.of(), List.of(), 8);
    Files.write(folder.resolve("Risks.class"), output.classes().get("Risks"));
    try (ClassPath classPath = new ClassPath(List.of(folder))) {
      goals = new ClassUnit(classPath, "Risks").goals();
    }
  }

  private static List<String> goals(Goal.Kind kind, String method) {
    return goals.stream()
        .filter(each -> each.kind() == kind && each.method().name().equals(method))
        .map(each -> (each.text() + " " + each.outcome()).strip())
        .toList();
  }

  @Test
  void eachBranchThatCanFailHasOneExit() {
    assertThat(goals(Goal.Kind.ESCAPE, "branches")).containsExactly("100 / n", "s.length()");
    assertThat(goals(Goal.Kind.ESCAPE, "body")).containsExactly("a.length; x % n", "7 / (n - 6)");
    assertThat(goals(Goal.Kind.ESCAPE, "handler")).containsExactly("s.length()", "1 / n");
  }

  @Test
  void aThrowStatementIsTheExitOfItsBranch() {
    assertThat(goals(Goal.Kind.ESCAPE, "thrower")).isEmpty();
    assertThat(goals(Goal.Kind.FAULT, "thrower")).containsExactly("1 / (n + 1) a zero divisor");
  }

  @Test
  void aCheckedVariableCannotFailUntilItChanges() {
    assertThat(goals(Goal.Kind.FAULT, "checked")).isEmpty();
    assertThat(goals(Goal.Kind.FAULT, "changed"))
        .contains("s.length() null", "10 / n a zero divisor");
  }

  @Test
  void anIncrementOfAnOwnFieldCannotFail() {
    assertThat(goals(Goal.Kind.FAULT, "counted")).containsExactly("other.top null");
  }

  @Test
  void eachCauseOfAnOperationIsAGoal() {
    assertThat(goals(Goal.Kind.FAULT, "causes"))
        .contains(
            "counts[i] a bad index",
            "counts[i] null",
            "(String) o a wrong class",
            "o.charAt(i) a bad index")
        .doesNotHaveDuplicates();
  }
}
