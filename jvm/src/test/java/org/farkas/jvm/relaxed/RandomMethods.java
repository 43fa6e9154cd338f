package org.farkas.jvm.relaxed;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;

/** Writes classes of random methods {@code mN(int)} that read only the low bits of the argument. */
@SuppressWarnings("InlineFormatString") // the templates are easier to read by themselves
final class RandomMethods {
  static final int INPUT_BITS = 8;

  private static final String CLASS =
      """
      public class Unit {
        static int field;
        static final Object[] OBJECTS = {
          null, "a", 1, 2L, new java.util.ArrayList<Object>(), new int[2], "ab", new Thread[0]};
        static final String[] TEXTS = {null, "", "a", "ab", "Aa", "BB", "0123456789abcdefX", "null"};
        static int call(int x) { field++; if (x %% 3 == 1) throw new IllegalStateException(); return x >> 1; }
      %s}
      """;

  private static final String METHOD =
      """
        public static int m%d(int in) {
          field = 0;
          int x = in & 7, y = (in >> 3 & 7) - 3;
          long z = (long) (in >> 6 & 3) << %s;
          Object o = %s;
          String s = %s, t = TEXTS[in >> 5 & 7];
          int[] a = x == 5 ? null : new int[in >> 6 & 3];
          %s
          return x;
        }
      """;

  private final Random random;
  private final List<String> integers = new ArrayList<>(List.of("x", "y"));
  private int names;

  RandomMethods(long seed) {
    this.random = new Random(seed);
  }

  String source(int methods) {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < methods; i++) {
      text.append(
          METHOD.formatted(
              i,
              any("0", "31", "62"),
              any("OBJECTS[in >> 2 & 7]", "y > 0 ? \"a\" : null"),
              any("TEXTS[x]", "x > 3 ? \"ab\" : \"\"", "y < 0 ? null : \"a\""),
              block(2) + block(2)));
    }
    return CLASS.formatted(text);
  }

  private String block(int depth) {
    return statement(depth) + "\n" + (random.nextInt(3) == 0 ? statement(depth) + "\n" : "");
  }

  private String statement(int depth) {
    Supplier<String> inner = () -> block(depth - 1);
    return switch (depth == 0 ? 9 + random.nextInt(9) : random.nextInt(14)) {
      case 0, 1 -> "if (%s) { %s}".formatted(condition(1), inner.get());
      case 2 -> "if (%s) { %s} else { %s}".formatted(condition(1), inner.get(), inner.get());
      case 3, 4 -> loop(depth);
      case 5 ->
          "switch ((int) %s) { case 0: case -1: %s case 2: %s break; case %s: break; default: %s}"
              .formatted(integer(1), inner.get(), block(0), any("1", "3", "900"), block(0));
      case 6 ->
          "switch (s) { case \"a\": %s break; case \"Aa\": case \"\": %s case \"BB\": }"
              .formatted(inner.get(), block(0));
      case 7 ->
          "try { %s%s} catch (%s e%d) { %s}"
              .formatted(
                  inner.get(),
                  block(0),
                  any("RuntimeException", "NullPointerException | ArithmeticException"),
                  names++,
                  inner.get());
      case 8 -> "try { %s%s} finally { %s}".formatted(inner.get(), block(0), inner.get());
      case 9, 10 -> "%s %s %s;".formatted(any("x", "y"), any("=", "=", "+=", "^="), integer(2));
      case 11 ->
          any("x++;", "y--;", "z += x;", "z = -z;", "z >>>= y;", "x = call(x);", "y = x = y;");
      case 12 -> "if (%s) return %s;".formatted(condition(1), integer(0));
      case 13 -> "assert %s;".formatted(condition(0));
      case 14 -> "o = %s;".formatted(any("s", "null", "a", "new Object()", "(Number) o"));
      case 15 -> "s = %s;".formatted(any("t", "s + \"b\"", "\"a\" + t", "t + x", "(String) o"));
      case 16 -> any("a[x]++;", "a[y] = x;", "a = new int[y & 3];", "o.hashCode();", "s.trim();");
      default -> "synchronized (OBJECTS) { field = %s; }".formatted(integer(1));
    };
  }

  private String loop(int depth) {
    String head =
        any(
            "for (int $ = 0; $ < (" + integer(0) + " & 3); $++)",
            "for (int $ = " + integer(0) + " & 3; $ > 0; $--)",
            "for (int $ = Integer.MAX_VALUE - 1; $ != Integer.MIN_VALUE + 1; $++)");
    String counter = "i" + names++;
    integers.add(counter);
    String body =
        block(depth - 1) + "if (%s) %s;".formatted(condition(0), any("break", "continue", "y++"));
    integers.removeLast();
    return head.replace("$", counter) + " { " + body + block(0) + "}";
  }

  private String condition(int depth) {
    String relation = any("<", "<=", "==", "!=", ">", ">=");
    return switch (random.nextInt(depth == 0 ? 8 : 11)) {
      case 0, 1, 2 -> integer(1) + relation + integer(0);
      case 3 -> any("z", "(z + x)", "(z >> y)", "(z * 3)") + relation + any("0", "y", "1L << 32");
      case 4 -> any("o", "s", "a", "t") + any(" == null", " != null");
      case 5 ->
          "o instanceof "
              + any("String", "Number", "Integer", "Comparable", "java.util.List", "Object[]");
      case 6 ->
          any("s", "t", "(s + t)", "\"ab\"")
              + any(
                  ".equals(\"a\")",
                  ".equals(o)",
                  ".equals(t)",
                  ".equals(\"0123456789abcdefY\")",
                  ".startsWith(\"a\")",
                  ".startsWith(s)",
                  ".isEmpty()");
      case 7 -> any("o == s", "o != a", "s == t", "x / 2.0 > y", "(float) z < x");
      case 8 -> "(%s && %s)".formatted(condition(0), condition(0));
      case 9 -> "(%s || %s)".formatted(condition(0), condition(0));
      default -> "!(%s)".formatted(condition(0));
    };
  }

  private String integer(int depth) {
    String variable = integers.get(random.nextInt(integers.size()));
    return switch (random.nextInt(depth == 0 ? 3 : 10)) {
      case 0, 1 -> variable;
      case 2 -> any("0", "1", "3", "(-2)", "7", "128", "Integer.MAX_VALUE", "Integer.MIN_VALUE");
      case 3, 4 ->
          "(%s %s %s)"
              .formatted(
                  integer(depth - 1), any("+", "-", "&", "|", "^", "<<", ">>", ">>>"), integer(0));
      case 5 -> "(%s %s)".formatted(variable, any("* 3", "* 99999", "/ 2", "% 4", "/ (y & 3)"));
      case 6 ->
          "(%s %s)".formatted(any("(byte)", "(char)", "(short)", "-", "~"), integer(depth - 1));
      case 7 -> any("a.length", "s.length()", "(int) s.charAt(y)", "(int) z");
      case 8 -> any("field", "a[x & 1]", "call(" + variable + ")");
      default -> "(%s ? %s : %s)".formatted(condition(0), integer(0), variable);
    };
  }

  private String any(String... choices) {
    return choices[random.nextInt(choices.length)];
  }
}
