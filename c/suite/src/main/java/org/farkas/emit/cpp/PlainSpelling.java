package org.farkas.emit.cpp;

import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.farkas.source.tree.Printer;

/**
 * Spells the types and global names in a leaf of the tree as a programmer would. The tree has the
 * names that cannot be mistaken: those of canonical types, and names that start with {@code ::}.
 */
final class PlainSpelling {
  /** Literals are matched only so that they stay as they are. */
  private static final Pattern TOKEN =
      Pattern.compile(
          String.join(
              "|",
              "\"(?:\\\\.|[^\"\\\\])*+\"|'(?:\\\\.|[^'\\\\])*+'",
              "(?<![\\w>])::(?<global>\\w+)(?<scope>::)?",
              "std::basic_(?<string>string|string_view|[io]{0,2}(?:string)?stream)<char>",
              "std::chrono::duration<long(?:, std::ratio<(?<ratio>[\\d, ]+)>)?>",
              "Eigen::Matrix<(?<scalar>double|float|int), (?<rows>[234]|-1), (?<columns>-?[1-4])>",
              "Eigen::Quaternion<(?<quaternion>double|float)>",
              "Eigen::Transform<(?<transform>double|float), (?<space>[23]), (?<mode>[12])>"));

  private static final Pattern TIME_POINT =
      Pattern.compile(
          "std::chrono::time_point<(std::chrono::(?:steady|system)_clock)(?:,"
              + " std::chrono::nanoseconds)?>");

  private static final Map<String, String> UNITS =
      Map.of(
          "1, 1000000000", "nanoseconds",
          "1, 1000000", "microseconds",
          "1, 1000", "milliseconds",
          "1", "seconds",
          "60", "minutes",
          "3600", "hours");

  /**
   * The members of a test's class, the names of the suite, and those that argument-dependent lookup
   * finds in the standard library.
   */
  private static final Pattern HIDDEN =
      Pattern.compile(
          "SetUp\\w*|Setup|TearDown\\w*|Test\\w*|Run|Has\\w*Failure|IsSkipped|RecordProperty|console"
              + "|swap|move|forward|get|c?r?(begin|end)|s?size|data|empty|c?ref|bind|apply|invoke"
              + "|visit|min|max|clamp|abs|norm|arg|real|imag|next|prev|advance|distance|getline"
              + "|quoted|tie|lock|exchange|erase|sto[a-z]{1,3}|to_string|addressof|copy|fill|find"
              + "|count|equal|sort|reverse|rotate|unique|remove|replace|search|merge|accumulate");

  private PlainSpelling() {}

  /**
   * The printer of suites.
   *
   * @param locals the names of the variables that may hide a global name
   */
  static Printer printer(Set<String> locals) {
    return new Printer(code -> of(code, locals), true);
  }

  static String withoutGlobalScope(String code) {
    return TOKEN
        .matcher(code)
        .replaceAll(
            each ->
                Matcher.quoteReplacement(
                    each.group().substring(each.group("global") == null ? 0 : 2)));
  }

  static String of(String code, Set<String> locals) {
    String plain =
        TOKEN.matcher(code).replaceAll(each -> Matcher.quoteReplacement(token(each, locals)));
    return TIME_POINT.matcher(plain).replaceAll("$1::time_point");
  }

  private static String token(MatchResult token, Set<String> locals) {
    String text = token.group();
    String global = token.group("global");
    if (global != null) {
      // A variable or function does not hide a name before "::".
      boolean hidden =
          token.group("scope") == null
              ? locals.contains(global) || HIDDEN.matcher(global).matches()
              : global.equals("Test");
      return hidden ? text : text.substring(2);
    }
    if (token.group("string") != null) {
      return "std::" + token.group("string");
    }
    if (token.group("quaternion") != null) {
      return "Eigen::Quaternion" + token.group("quaternion").charAt(0);
    }
    if (token.group("transform") != null) {
      return (token.group("mode").equals("1") ? "Eigen::Isometry" : "Eigen::Affine")
          + token.group("space")
          + token.group("transform").charAt(0);
    }
    if (token.group("scalar") != null) {
      String rows = token.group("rows");
      boolean vector = token.group("columns").equals("1");
      return vector || token.group("columns").equals(rows)
          ? "Eigen::%s%s%c"
              .formatted(
                  vector ? "Vector" : "Matrix",
                  rows.replace("-1", "X"),
                  token.group("scalar").charAt(0))
          : text;
    }
    String unit = UNITS.get(token.group("ratio") == null ? "1" : token.group("ratio"));
    return text.startsWith("std::chrono") && unit != null ? "std::chrono::" + unit : text;
  }
}
