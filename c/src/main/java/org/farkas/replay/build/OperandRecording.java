package org.farkas.replay.build;

import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * Makes a program tell the run-time the operands of each comparison that a branch tests, and of
 * {@code strcmp}, {@code strncmp} and {@code memcmp}. It edits the LLVM assembly that clang writes
 * without optimisation; clang's own {@code trace-cmp} leaves floats out.
 */
@NullMarked
final class OperandRecording {
  private static final Pattern COMPARISON =
      Pattern.compile(
          "(?m)^  (%[\\w.]+) = [if]cmp (\\w+) (i1|i8|i16|i32|i64|float|double|x86_fp80) ([^,\\s]+),"
              + " ([^,\\s]+)(?=.*\\n"
              + "  br i1 \\1,)");
  private static final Pattern BYTES =
      Pattern.compile(
          "(?m)^  %[\\w.]+ = call i32 @(strcmp|strncmp|memcmp)\\(ptr noundef ([^,\\s]+), ptr"
              + " noundef ([^,\\s)]+)(?:, (i32|i64) noundef ([^,\\s)]+))?\\)");

  private int temporaries;

  private OperandRecording() {}

  static String added(String assembly) {
    OperandRecording recording = new OperandRecording();
    String compared =
        COMPARISON
            .matcher(assembly)
            .replaceAll(match -> before(match, recording.comparison(match)));
    return BYTES.matcher(compared).replaceAll(match -> before(match, recording.bytes(match)))
        + """

        declare void @__farkas_compare_integers(i64, i64, i32)
        declare void @__farkas_compare_floats(double, double)
        declare void @__farkas_compare_bytes(ptr, ptr, i64, i32)
        """;
  }

  private static String before(MatchResult match, String instructions) {
    return Matcher.quoteReplacement(instructions + match.group());
  }

  private String comparison(MatchResult match) {
    String type = match.group(3);
    StringBuilder out = new StringBuilder();
    if (!type.startsWith("i")) {
      String conversion = type.equals("float") ? "fpext" : "fptrunc";
      String left = converted(conversion, type, match.group(4), "double", out);
      String right = converted(conversion, type, match.group(5), "double", out);
      return out + "  call void @__farkas_compare_floats(%s, %s)\n".formatted(left, right);
    }
    int kind = match.group(2).startsWith("s") ? 1 : match.group(2).startsWith("u") ? 2 : 0;
    String conversion = kind == 2 ? "zext" : "sext";
    String left = converted(conversion, type, match.group(4), "i64", out);
    String right = converted(conversion, type, match.group(5), "i64", out);
    return out
        + "  call void @__farkas_compare_integers(%s, %s, i32 %d)\n".formatted(left, right, kind);
  }

  private String bytes(MatchResult match) {
    StringBuilder out = new StringBuilder();
    String size =
        match.group(4) == null
            ? "i64 -1"
            : converted("zext", match.group(4), match.group(5), "i64", out);
    return out
        + "  call void @__farkas_compare_bytes(ptr %s, ptr %s, %s, i32 %d)\n"
            .formatted(
                match.group(2), match.group(3), size, match.group(1).equals("memcmp") ? 0 : 1);
  }

  /** An operand with its type, after a conversion if one is needed. */
  private String converted(
      String conversion, String from, String value, String to, StringBuilder out) {
    if (from.equals(to)) {
      return to + " " + value;
    }
    String name = "%farkas.operand" + temporaries++;
    out.append("  %s = %s %s %s to %s\n".formatted(name, conversion, from, value, to));
    return to + " " + name;
  }
}
