package org.farkas.replay.build;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * Makes a program tell the run-time the operands of its comparisons, including those of {@code
 * strcmp} and {@code memcmp}, the addresses that it accesses, and its jumps backwards. It edits the
 * LLVM assembly that clang writes without optimisation; clang's own {@code trace-cmp} leaves floats
 * out.
 */
@NullMarked
final class OperandRecording {
  private static final String VALUE = "([^,\\s)]+)";
  private static final Pattern COMPARISON =
      Pattern.compile(
          "  (%[\\w.]+) = [if]cmp (\\w+) (i1|i8|i16|i32|i64|float|double|x86_fp80) "
              + (VALUE + ", " + VALUE + "(?=,|$)"));
  private static final Pattern BYTES =
      Pattern.compile(
          "  %[\\w.]+ = call i32 @(strn?(?:case)?cmp|memcmp|bcmp)\\(ptr noundef "
              + (VALUE + ", ptr noundef " + VALUE + "(?:, (i32|i64) noundef " + VALUE + ")?\\)"));

  /** Operators and {@code compare} of a {@code std::string} with another one or with a C string. */
  private static final Pattern STRINGS =
      Pattern.compile(
          "  %[\\w.]+ = (?:call|invoke) [\\w ]+ @(_ZSt(?:eq|ne|lt)Ic\\w*basic_string\\w+"
              + "|_ZNKSt7__cxx1112basic_stringIc\\w+7compareE(?:PKc|RKS4_))\\("
              + "ptr [^%@]*([%@][\\w.]+), ptr ([^%@]*)([%@][\\w.]+)\\)");

  private static final Pattern ACCESS =
      Pattern.compile("  (?:%[\\w.]+ = load|store) .*, ptr (%[\\w.]+), align ");
  private static final Pattern ARITHMETIC =
      Pattern.compile(
          "  (%[\\w.]+) = getelementptr inbounds [^,]+, ptr (%[\\w.]+), i\\d+ [-%][\\w.]+$");
  private static final Pattern COPY =
      Pattern.compile(
          "  call void @llvm\\.mem(?:cpy|move|set)[\\w.]*\\((ptr .*), (i32|i64) "
              + VALUE
              + ", i1 ");
  private static final Pattern POINTER = Pattern.compile("\\bptr (?:align \\d+ )?(%[\\w.]+)");
  private static final Pattern LOCAL = Pattern.compile("  (%[\\w.]+) = alloca ");
  private static final Pattern LABEL = Pattern.compile("([\\w.]+):");
  private static final Pattern JUMP = Pattern.compile("  br label %([\\w.]+)");
  private static final Pattern BLOCK_END = Pattern.compile("  (br|switch) ");

  /** The flags of {@code coverage.h}, above the order of a comparison. */
  private static final int LITERAL = 4;

  private static final int NO_BRANCH = 8;

  private final StringBuilder out = new StringBuilder();

  /** Of the current function: its local variables, and its labels so far. */
  private final Set<String> locals = new HashSet<>();

  private final Set<String> labels = new HashSet<>();
  private final boolean marked;
  private int temporaries;

  private OperandRecording(boolean marked) {
    this.marked = marked;
  }

  /**
   * The assembly with the hooks.
   *
   * @param marked whether its conditions have marks; if not, its blocks report themselves
   */
  static String added(String assembly, boolean marked) {
    OperandRecording recording = new OperandRecording(marked);
    List<String> lines = List.of(assembly.split("\n", -1));
    for (int i = 0; i < lines.size(); i++) {
      recording.copy(lines.get(i), lines.get(Math.min(i + 1, lines.size() - 1)));
    }
    return recording.out
        + """
        declare void @__farkas_compare_integers(i64, i64, i32, i1 zeroext)
        declare void @__farkas_compare_floats(double, double, i32, i1 zeroext)
        declare void @__farkas_compare_bytes(ptr, ptr, i64, i32)
        declare void @__farkas_access(ptr)
        declare void @__farkas_access_bytes(ptr, i64)
        declare void @__farkas_offset(ptr, ptr)
        declare void @__farkas_loop()
        declare void @__farkas_block()
        """;
  }

  private void copy(String line, String next) {
    if (line.startsWith("define ")) {
      locals.clear();
      labels.clear();
    }
    on(LOCAL, line, match -> locals.add(match.group(1)));
    on(LABEL, line, match -> labels.add(match.group(1)));
    on(JUMP, line, this::jump);
    if (!marked) {
      on(BLOCK_END, line, _ -> call("block"));
    }
    on(ACCESS, line, this::access);
    on(COPY, line, this::accessBytes);
    on(BYTES, line, this::compareBytes);
    if (line.contains("basic_string")) {
      on(STRINGS, line, this::compareStrings);
    }
    out.append(line).append('\n');
    on(ARITHMETIC, line, match -> call("offset", "ptr " + match.group(2), "ptr " + match.group(1)));
    on(
        COMPARISON,
        line,
        match -> compare(match, next.startsWith("  br i1 " + match.group(1) + ",")));
  }

  /** The checks of UBSan are no part of the program. */
  private static void on(Pattern pattern, String line, Consumer<MatchResult> action) {
    Matcher matcher = pattern.matcher(line);
    if (matcher.lookingAt() && !line.contains("!nosanitize")) {
      action.accept(matcher);
    }
  }

  private void call(String hook, String... arguments) {
    out.append("  call void @__farkas_").append(hook);
    out.append('(').append(String.join(", ", arguments)).append(")\n");
  }

  private void jump(MatchResult match) {
    if (labels.contains(match.group(1))) {
      call("loop");
    }
  }

  private void access(MatchResult match) {
    if (!locals.contains(match.group(1))) {
      call("access", "ptr " + match.group(1));
    }
  }

  private void accessBytes(MatchResult match) {
    String size = converted("zext", match.group(2), match.group(3), "i64");
    POINTER
        .matcher(match.group(1))
        .results()
        .forEach(pointer -> call("access_bytes", "ptr " + pointer.group(1), size));
  }

  private void compare(MatchResult match, boolean branches) {
    String type = match.group(3);
    boolean integer = type.startsWith("i");
    int order = match.group(2).startsWith("s") ? 1 : match.group(2).startsWith("u") ? 2 : 0;
    String conversion =
        integer ? (order == 2 ? "zext" : "sext") : type.equals("float") ? "fpext" : "fptrunc";
    // Distances are symmetric, so a literal can always be the second operand.
    int left = match.group(4).startsWith("%") ? 4 : 5;
    int right = left == 4 ? 5 : 4;
    int flags =
        order | (match.group(right).startsWith("%") ? 0 : LITERAL) | (branches ? 0 : NO_BRANCH);
    call(
        integer ? "compare_integers" : "compare_floats",
        converted(conversion, type, match.group(left), integer ? "i64" : "double"),
        converted(conversion, type, match.group(right), integer ? "i64" : "double"),
        "i32 " + flags,
        "i1 zeroext " + match.group(1));
  }

  private void compareBytes(MatchResult match) {
    call(
        "compare_bytes",
        "ptr " + match.group(2),
        "ptr " + match.group(3),
        match.group(4) == null
            ? "i64 -1"
            : converted("zext", match.group(4), match.group(5), "i64"),
        match.group(1).startsWith("str") ? "i32 1" : "i32 0");
  }

  /** Inside the library, all comparisons of strings would be one site. A reference is a string. */
  private void compareStrings(MatchResult match) {
    boolean leftIsText = match.group(1).matches("_ZSt..Ic.*EEbPKT_.*");
    call(
        "compare_bytes",
        characters(match.group(2), !leftIsText),
        characters(match.group(4), match.group(3).contains("dereferenceable")),
        "i64 -1",
        "i32 1");
  }

  /** A {@code std::string} begins with the address of its characters. */
  private String characters(String pointer, boolean isString) {
    if (!isString) {
      return "ptr " + pointer;
    }
    String name = "%farkas.operand" + temporaries++;
    out.append("  ").append(name).append(" = load ptr, ptr ").append(pointer).append('\n');
    return "ptr " + name;
  }

  /** An operand with its type, after a conversion if one is needed. */
  private String converted(String conversion, String from, String value, String to) {
    if (from.equals(to)) {
      return to + " " + value;
    }
    String name = "%farkas.operand" + temporaries++;
    out.append("  ").append(String.join(" ", name, "=", conversion, from, value, "to", to));
    out.append('\n');
    return to + " " + name;
  }
}
