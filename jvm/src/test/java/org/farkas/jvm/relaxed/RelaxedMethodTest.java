package org.farkas.jvm.relaxed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.farkas.evolve.fitness.Branch;
import org.farkas.expr.eval.Evaluator;
import org.farkas.jvm.classes.ClassPath;
import org.farkas.jvm.classes.ClassUnit;
import org.farkas.jvm.classes.Goal;
import org.farkas.jvm.generate.Numbers;
import org.farkas.jvm.trial.Javac;
import org.farkas.testing.CountedWork;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RelaxedMethodTest {
  private static final String SOURCE =
      """
      public class Units {
        int field;
        static native int fun(int x, int y);
        // The motivating unit of the thesis.
        static int foo(int x, int y) {
          if (x <= 0 || y <= 0) return 0;
          if (x < y / 2 || y == 0) return 1;
          if (y > 3 * x) return 2;
          int z = fun(x, y);
          if (z > 8 && y == 10) { if (z == y) return 3; }
          return 4;
        }
        static int nest(int x, int y, int z) {
          if (y == z) { if (y > 0) { if (x == 10) return 1; } }
          return 0;
        }
        int mixed(String s, double d, long n, int[] a, char c) {
          if (s.equals("OK") && d > 0.5 && a[field] > n && n > 40 && c == 'q') return 1;
          return 0;
        }
        static int loop(int n, int key) {
          int sum = 0;
          for (int i = 0; i < n; i++) sum += 3;
          return sum == 300 && key == 77 ? 1 : 0;
        }
        static int far(long a, long b) { return a < Long.MIN_VALUE + 9 && a - b == 1000 ? 1 : 0; }
        static int paths(boolean p, int x) {
          int y = p ? x + 5 : x - 5;
          return y == 100 ? 1 : 0;
        }
        static int divides(int x, int y) { int q = 7 / y; return x == 0 ? q : 0; }

        // Each of these returns whether its last condition holds, and has no fresh variable.
        public static boolean arithmetic(int a, int b) {
          return (-a * 3 + b / 7 - a % 5 ^ b & 12 | a & 1) > b / (a | 1);
        }
        public static boolean shifts(long a, int b) {
          return (a << b) + (a >> b) < (a >>> b) + (b << a) - (b >>> 3);
        }
        public static boolean narrow(byte a, short b, char c, long d) {
          return (byte) (a + c) + (char) b - (short) (c * 5) >= (int) d + c;
        }
        public static boolean joins(int a, boolean b, long c) {
          int r = Long.SIZE;
          switch (a & 7) { case 1: case 5: r = -3; break; case 2: r++; case 6: r += a; break; default: }
          if (b || c <= 0 && a != 2) r = -r;
          for (int i = 0; i < 1; i++) r -= b ? 1 : c == 1 ? 40 : 2;
          return r <= a;
        }
      }
      """;

  @TempDir static Path folder;
  private static ClassPath classPath;
  private static ClassUnit unit;

  @BeforeAll
  static void compile() throws IOException {
    Javac.Output output = Javac.compile(Map.of("Units.java", SOURCE), List.of(), List.of(), 8);
    Files.write(folder.resolve("Units.class"), output.classes().get("Units"));
    classPath = new ClassPath(List.of(folder));
    unit = new ClassUnit(classPath, "Units");
  }

  @AfterAll
  static void close() {
    classPath.close();
  }

  /** The true outcome of a jump, counted from the end of its method. */
  private record Target(RelaxedMethod model, List<Integer> edges) {
    static Target of(String method, int fromEnd) {
      Goal goal =
          unit.goals().reversed().stream()
              .filter(each -> each.method().name().equals(method) && each.outcome().equals("true"))
              .toList()
              .get(fromEnd);
      return new Target(
          RelaxedMethod.of(goal.method().code(), CountedWork.budget(1_000)), goal.edges());
    }

    Map<Parameter, Long> arguments(long... values) {
      Map<Parameter, Long> arguments = new HashMap<>();
      model.parameters().forEach(each -> arguments.put(each, values[arguments.size()]));
      return arguments;
    }

    List<List<Long>> solveAll(long... start) {
      return solve(model.parameters(), start);
    }

    List<List<Long>> solve(List<Parameter> free, long... start) {
      return new ArgumentSolver(model, arguments(start), free, new Random(1))
          .solve(edges, 5, CountedWork.budget(1_000)).stream()
              .map(values -> model.parameters().stream().map(values::get).toList())
              .toList();
    }

    double distance(long... values) {
      return model.distance(edges, RelaxedMethod.evaluator(arguments(values)));
    }

    Branch hardness() {
      return model.hardness(edges, CountedWork.budget(1_000));
    }
  }

  @Test
  void theMotivatingUnitIsSolvedWithoutItsNativeCall() {
    Target third = Target.of("foo", 0);
    assertThat(third.solveAll(0, 0)).containsExactly(List.of(5L, 10L));
    assertThat(third.solveAll(700, -300)).containsExactly(List.of(700L, 10L));
    assertThat(third.distance(10, 10)).isInfinite();
  }

  @Test
  void oneParameterIsSolvedWithTheOthersFixed() {
    Target third = Target.of("foo", 0);
    List<Parameter> parameters = third.model().parameters();
    assertThat(third.solve(List.of(parameters.getLast()), 10, 9_000))
        .containsExactly(List.of(10L, 10L));
    assertThat(third.solve(List.of(parameters.getFirst()), 10, 9_000)).isEmpty();
  }

  @Test
  void otherTypesAreDroppedAndTheirIntegersAreFree() {
    Target target = Target.of("mixed", 0);
    assertThat(target.model().parameters()).extracting(Parameter::index).containsExactly(2, 4);
    assertThat(target.solveAll(0, 0)).containsExactly(List.of(41L, (long) 'q'));
  }

  @Test
  void aLoopIsLeftOpenAfterItsExactIterations() {
    assertThat(Target.of("loop", 0).solveAll(0, 0)).containsExactly(List.of(2L, 77L));
  }

  @Test
  void startValuesReachTheEndsOfLong() {
    assertThat(Target.of("far", 0).solveAll(Long.MIN_VALUE, Long.MAX_VALUE))
        .isNotEmpty()
        .allMatch(
            each ->
                each.getFirst() < Long.MIN_VALUE + 9 && each.getFirst() - each.getLast() == 1000);
  }

  @Test
  void eachSolutionTakesAnotherPath() {
    assertThat(Target.of("paths", 0).solveAll(0, 0))
        .extracting(List::getLast)
        .containsExactlyInAnyOrder(95L, 105L);
  }

  @Test
  void aSolutionDoesNotDivideByZero() {
    assertThat(Target.of("divides", 0).solveAll(0, 0)).containsExactly(List.of(0L, 1L));
  }

  @Test
  void conditionsThatACallDoesNotReachHaveDistances() {
    assertThat(Stream.of(2, 1, 0).map(each -> Target.of("nest", each).distance(10, -30, 60)))
        .containsExactly(91.0, 31.0, 0.0);
  }

  @Test
  void fewVariablesAndFewSolutionsMakeABranchHard() {
    assertThat(Target.of("nest", 2).hardness().difficulty()).isCloseTo(61, within(0.1));
    assertThat(Target.of("nest", 1).hardness().difficulty()).isCloseTo(106, within(1.0));
    assertThat(Target.of("nest", 0).hardness().difficulty()).isCloseTo(111, within(0.1));
  }

  @ParameterizedTest
  @ValueSource(strings = {"arithmetic", "shifts", "narrow", "joins"})
  void termsAgreeWithTheJvm(String name) throws Exception {
    Target target = Target.of(name, 0);
    try (URLClassLoader loader = new URLClassLoader(new URL[] {folder.toUri().toURL()})) {
      Method method =
          Stream.of(loader.loadClass("Units").getMethods())
              .filter(each -> each.getName().equals(name))
              .findFirst()
              .orElseThrow();
      Random random = new Random(1);
      int held = 0;
      for (int run = 0; run < 500; run++) {
        long[] values =
            random.longs(method.getParameterCount()).map(each -> each >> (each & 63)).toArray();
        Object[] arguments = new Object[values.length];
        for (int i = 0; i < values.length; i++) {
          Class<?> type = method.getParameterTypes()[i];
          arguments[i] =
              type == boolean.class ? (Object) ((values[i] & 1) == 1) : Numbers.as(type, values[i]);
        }
        Evaluator call = RelaxedMethod.evaluator(target.arguments(values));
        boolean taken =
            target.model().occurrences(target.edges()).stream()
                .anyMatch(each -> call.holds(each.taken()));
        assertThat(taken).as("%s", List.of(arguments)).isEqualTo(method.invoke(null, arguments));
        held += taken ? 1 : 0;
      }
      assertThat(held).isBetween(25, 475);
    }
  }

  /** Libraries with old and new bytecode, nested loops, switches and handlers. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "org.objectweb.asm.ByteVector",
        "com.fasterxml.jackson.core.io.NumberOutput",
        "org.farkas.jvm.agent.Wire"
      })
  void realMethodsHaveModelsWithSolutions(String name) throws Exception {
    Path entry =
        Path.of(Class.forName(name).getProtectionDomain().getCodeSource().getLocation().toURI());
    try (ClassPath library = new ClassPath(List.of(entry))) {
      List<Goal> branches =
          new ClassUnit(library, name).goals().stream().filter(Goal::isBranch).limit(40).toList();
      long solved =
          branches.stream()
              .map(
                  goal ->
                      new Target(
                          RelaxedMethod.of(goal.method().code(), CountedWork.budget(1_000)),
                          goal.edges()))
              .filter(each -> !each.solveAll(new long[each.model().parameters().size()]).isEmpty())
              .count();
      assertThat(solved).isGreaterThan(branches.size() * 2L / 3);
    }
  }
}
