package org.farkas.oracle.probes;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.stream.Stream;

/**
 * A random C function with an interpreter of its own, which shares nothing with the tool. It has
 * 256 inputs. Running all of them gives the def-use pairs, du-paths and boundaries that can occur.
 */
final class GeneratedFunction {
  private static final List<String> VARIABLES = List.of("a", "b", "x", "s.u", "s.v", "t", "g");
  private static final List<String> OPERATORS = List.of("<", "<=", ">", ">=", "==", "!=");

  private final SplittableRandom random;
  private final List<String> lines;
  private final Set<String> reached = new HashSet<>();
  private final Map<String, Integer> values = new HashMap<>();
  private final Map<String, Definition> definitions = new HashMap<>();
  private final List<String> steps = new ArrayList<>();
  private StringBuilder line = new StringBuilder();
  private Consumer<String> uses = reached::add;

  private boolean returned;
  private int loops;

  /** The last definition of a variable, and how many decisions had an outcome before it. */
  private record Definition(int line, int step) {}

  /** Evaluates a condition, and collects the boundaries that are not masked. */
  private interface Test {
    boolean holds(List<String> boundaries);
  }

  private GeneratedFunction(long seed, List<String> lines) {
    this.random = new SplittableRandom(seed);
    this.lines = lines;
  }

  /** The lines that every file begins with. */
  static List<String> header() {
    return new ArrayList<>(List.of("static int g;", "void reset(int c) { if (c > 9) g = 1; }"));
  }

  /**
   * Appends a function to a file.
   *
   * @return what occurs, as "line:column variable outcome" and "line:column outcome"
   */
  static Set<String> append(String name, long seed, List<String> lines) {
    return new GeneratedFunction(seed, lines).generate(name);
  }

  private Set<String> generate(String name) {
    write("int %s(unsigned char p, unsigned char q) {".formatted(name));
    int first =
        write(
            "int a = p & 15, b = q & 15, x = 3, t[2] = {1, 2}; struct { int u, v; } s = {4, 5}; g ="
                + " 6;");
    Runnable body = block(4, 0);
    line.append("return ");
    IntSupplier result = expression();
    write("; }");
    for (int input = 0; input < 256; input++) {
      values.putAll(
          Map.of(
              "a",
              input & 15,
              "b",
              input >> 4,
              "x",
              3,
              "t0",
              1,
              "t1",
              2,
              "s.u",
              4,
              "s.v",
              5,
              "g",
              6));
      steps.clear();
      VARIABLES.forEach(each -> definitions.put(each, new Definition(first, 0)));
      returned = false;
      body.run();
      if (!returned) {
        var _ = result.getAsInt();
      }
    }
    return reached;
  }

  private int write(String rest) {
    lines.add(line + rest);
    line = new StringBuilder();
    return lines.size();
  }

  private String here() {
    return (lines.size() + 1) + ":" + (line.length() + 1);
  }

  private <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private Runnable block(int size, int depth) {
    List<Runnable> statements = Stream.generate(() -> statement(depth)).limit(size).toList();
    return () -> statements.stream().takeWhile(_ -> !returned).forEach(Runnable::run);
  }

  private Runnable statement(int depth) {
    return switch (random.nextInt(depth < 2 ? 12 : 7)) {
      case 0 -> pointerWrite();
      case 1 -> call();
      case 2 -> depth > 0 ? earlyReturn() : assignment();
      case 7, 8, 9 -> conditional(depth);
      case 10 -> loop(depth);
      case 11 -> selection(depth);
      default -> assignment();
    };
  }

  private Runnable assignment() {
    String variable = any(VARIABLES);
    int index = random.nextInt(2);
    String cell = variable.equals("t") ? "t" + index : variable;
    boolean compound = random.nextInt(4) == 0;
    String place = here();
    line.append(variable.equals("t") ? "t[" + index + "]" : variable)
        .append(compound ? " ^= " : " = ");
    IntSupplier value = expression();
    int at = write(";");
    return () -> {
      int result = value.getAsInt();
      if (compound) {
        use(place, variable);
      }
      values.put(cell, compound ? values.get(cell) ^ result : result);
      definitions.put(variable, new Definition(at, steps.size()));
    };
  }

  private Runnable pointerWrite() {
    String one = any(List.of("a", "x", "s.u", "g"));
    String other = any(List.of("b", "x"));
    line.append("*(");
    Test test = condition(0);
    int at = write(" ? &%s : &%s) = 7;".formatted(one, other));
    return () -> {
      String pointee = decide(test, at) ? one : other;
      values.put(pointee, 7);
      definitions.remove(pointee);
    };
  }

  private Runnable call() {
    line.append("reset(");
    IntSupplier argument = expression();
    write(");");
    return () -> {
      if (argument.getAsInt() > 9) {
        values.put("g", 1);
        definitions.remove("g");
      }
    };
  }

  private Runnable earlyReturn() {
    line.append("return ");
    IntSupplier value = expression();
    write(";");
    return () -> returned = value.getAsInt() >= 0;
  }

  private Runnable conditional(int depth) {
    line.append("if (");
    Test test = condition(2);
    int at = write(") {");
    Runnable whenTrue = block(1 + random.nextInt(2), depth + 1);
    write("} else {");
    Runnable whenFalse = block(random.nextInt(2), depth + 1);
    write("}");
    return () -> (decide(test, at) ? whenTrue : whenFalse).run();
  }

  private Runnable loop(int depth) {
    String counter = "i" + loops++;
    line.append("for (int %1$s = 0; %1$s++ < 3 && ".formatted(counter));
    int column = line.indexOf("++") - counter.length() + 1;
    String place = (lines.size() + 1) + ":" + column;
    Test test = comparison();
    int at = write(";) {");
    Runnable body = block(1 + random.nextInt(2), depth + 1);
    write("}");
    return () -> {
      Test counted =
          both(
              found -> compare(place, values.merge(counter, 1, Integer::sum) - 1, "<", 3, found),
              test,
              true);
      values.put(counter, 0);
      while (!returned && decide(counted, at)) {
        body.run();
      }
    };
  }

  private Runnable selection(int depth) {
    line.append("switch (");
    IntSupplier operand = read();
    int at = write(" & 3) {");
    write("case 1:");
    Runnable first = block(1, depth + 1);
    write("case 2:");
    Runnable second = block(1, depth + 1);
    write("break; default:;  }");
    return () -> {
      List<String> pending = new ArrayList<>();
      uses = pending::add;
      int value = operand.getAsInt() & 3;
      String label = value == 1 || value == 2 ? "case " + value : "default";
      finish(pending, label, at + "(" + label + ")");
      if (value == 1) {
        first.run();
      }
      if (value == 1 || value == 2) {
        second.run();
      }
    };
  }

  private boolean decide(Test test, int at) {
    List<String> pending = new ArrayList<>();
    uses = pending::add;
    List<String> boundaries = new ArrayList<>();
    boolean outcome = test.holds(boundaries);
    reached.addAll(boundaries);
    finish(pending, String.valueOf(outcome), at + (outcome ? "T" : "F"));
    return outcome;
  }

  private void finish(List<String> pending, String outcome, String step) {
    pending.forEach(each -> reached.add(each + " (" + outcome + ")"));
    uses = reached::add;
    steps.add(step);
  }

  private Test condition(int depth) {
    if (depth == 0 || random.nextInt(5) < 2) {
      return comparison();
    }
    boolean negated = random.nextInt(4) == 0;
    boolean and = random.nextBoolean();
    line.append(negated ? "!(" : "(");
    Test left = condition(depth - 1);
    line.append(and ? " && " : " || ");
    Test test = both(left, condition(depth - 1), and);
    line.append(")");
    return found -> test.holds(found) != negated;
  }

  private static Test both(Test left, Test right, boolean and) {
    return found -> {
      List<String> ofLeft = new ArrayList<>();
      boolean value = left.holds(ofLeft);
      boolean masked = false;
      if (value == and) {
        value = right.holds(found);
        masked = value != and;
      }
      found.addAll(masked ? List.of() : ofLeft);
      return value;
    };
  }

  private Test comparison() {
    String place = here();
    IntSupplier left = read();
    String operator = any(OPERATORS);
    line.append(" ").append(operator).append(" ");
    IntSupplier right = random.nextBoolean() ? read() : constant();
    return found -> compare(place, left.getAsInt(), operator, right.getAsInt(), found);
  }

  private static boolean compare(
      String place, int left, String operator, int right, List<String> found) {
    if (Math.abs(left - right) <= 1) {
      found.add(
          place
              + " "
              + List.of("just below", "at", "just above").get(left - right + 1)
              + " the boundary");
    }
    return left == right
        ? operator.contains("=") && !operator.equals("!=")
        : operator.contains(left < right ? "<" : ">") || operator.equals("!=");
  }

  private IntSupplier expression() {
    if (random.nextInt(3) == 0) {
      return random.nextBoolean() ? read() : constant();
    }
    line.append("(");
    IntSupplier left = read();
    line.append(" + ");
    IntSupplier right = random.nextBoolean() ? read() : constant();
    line.append(") & 15");
    return () -> (left.getAsInt() + right.getAsInt()) & 15;
  }

  private IntSupplier constant() {
    int value = random.nextInt(16);
    line.append(value);
    return () -> value;
  }

  private IntSupplier read() {
    String variable = any(random.nextBoolean() ? VARIABLES : List.of("a", "b"));
    int index = random.nextInt(2);
    String place = here();
    line.append(variable.equals("t") ? "t[" + index + "]" : variable);
    return () -> {
      use(place, variable);
      return values.get(variable.equals("t") ? "t" + index : variable);
    };
  }

  private void use(String place, String variable) {
    Definition last = definitions.get(variable);
    if (last != null) {
      String pair = "%s %s defined in line %d".formatted(place, variable, last.line());
      List<String> path = steps.subList(last.step(), steps.size());
      reached.add("%d %s used".formatted(last.line(), variable));
      uses.accept(pair);
      uses.accept("path " + pair + (path.isEmpty() ? "" : " along " + String.join(" ", path)));
    }
  }

  /** Whether the interpreter follows this variable. */
  static boolean follows(String variable) {
    return VARIABLES.contains(variable);
  }
}
