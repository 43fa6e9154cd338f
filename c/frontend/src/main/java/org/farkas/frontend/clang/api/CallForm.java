package org.farkas.frontend.clang.api;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** The syntax of a call of a C++ library. The object of a member is the first operand. */
@NullMarked
public sealed interface CallForm {
  /**
   * The code of an argument.
   *
   * @param isPointer whether the call takes the object that the code points to
   */
  record Operand(String code, boolean isPointer) {
    public Operand(String code) {
      this(code, false);
    }

    public String text() {
      return isPointer ? "*" + code : code;
    }

    private String member(String name) {
      return code + (isPointer ? "->" : ".") + name;
    }

    private String beforeBracket() {
      return isPointer ? "(" + text() + ")" : code;
    }
  }

  /** A free or static function, or a cast. */
  record Function(String name) implements CallForm {}

  record Method(String name) implements CallForm {}

  record Field(String name) implements CallForm {}

  /** It stands before one operand, or between two. */
  record Operator(String sign) implements CallForm {}

  /** The last operand is stored where the form of the others leads. */
  record Assignment(CallForm target) implements CallForm {}

  /** A {@code new} expression. */
  record Allocation(String type, CallForm initialiser) implements CallForm {}

  /** Counts the elements between two iterators of an object. */
  record Range(String begin, String end) implements CallForm {}

  /** Copies the elements of the range that a call returns. */
  record Collected(CallForm call) implements CallForm {}

  /**
   * The operand at a position, most often a vector, gives the call two arguments.
   *
   * @param first like the second, an expression in which {@code $0} stands for that operand
   */
  record Spread(CallForm call, int position, String first, String second) implements CallForm {}

  /** An expression in which {@code $n} stands for an operand. */
  record Template(String code) implements CallForm {}

  /** Initialises a callback. */
  record Lambda(String code) implements CallForm {}

  /** The forms without a name. */
  enum Plain implements CallForm {
    /** Initialises an object; without operands it has no text. */
    PARENTHESES,
    /** Initialises an object. */
    BRACES,
    INVOCATION,
    SUBSCRIPT,
    DELETION
  }

  /** The expression; of an initialiser, what follows the variable's name. */
  default String text(List<Operand> all) {
    return switch (this) {
      case Function(String name) -> name + "(" + listed(all, 0) + ")";
      case Method(String name) -> all.getFirst().member(name) + "(" + listed(all, 1) + ")";
      case Field(String name) -> all.getFirst().member(name);
      case Operator(String sign) ->
          (all.size() == 1 ? sign : all.getFirst().text() + " " + sign + " ")
              + all.getLast().text();
      case Assignment(CallForm target) ->
          target.text(all.subList(0, all.size() - 1)) + " = " + all.getLast().text();
      case Allocation(String type, CallForm initialiser) -> "new " + type + initialiser.text(all);
      case Range(String begin, String end) ->
          "std::distance(%s(), %s())"
              .formatted(all.getFirst().member(begin), all.getFirst().member(end));
      case Template(String code) ->
          Pattern.compile("\\$(\\d)")
              .matcher(code)
              .replaceAll(
                  it ->
                      Matcher.quoteReplacement(
                          all.get(Integer.parseInt(it.group(1))).beforeBracket()));
      case Collected(CallForm call) -> "farkas_elements(" + call.text(all) + ")";
      case Spread(CallForm call, int position, String first, String second) -> {
        List<Operand> spread = new ArrayList<>(all);
        List<Operand> vector = List.of(all.get(position));
        spread.set(position, new Operand(new Template(first).text(vector)));
        spread.add(position + 1, new Operand(new Template(second).text(vector)));
        yield call.text(spread);
      }
      case Lambda(String code) -> "(" + code + ")";
      case Plain.PARENTHESES -> all.isEmpty() ? "" : "(" + listed(all, 0) + ")";
      case Plain.BRACES -> "{" + listed(all, 0) + "}";
      case Plain.INVOCATION -> all.getFirst().beforeBracket() + "(" + listed(all, 1) + ")";
      case Plain.SUBSCRIPT -> all.getFirst().beforeBracket() + "[" + listed(all, 1) + "]";
      case Plain.DELETION -> "delete " + all.getFirst().text();
    };
  }

  private static String listed(List<Operand> all, int first) {
    return all.stream().skip(first).map(Operand::text).collect(Collectors.joining(", "));
  }

  /** Whether an assignment can follow it without parentheses, and it calls a method. */
  default boolean isPostfixCall() {
    return this instanceof Method || this == Plain.INVOCATION || this == Plain.SUBSCRIPT;
  }

  /** Whether it can be a statement without a cast to {@code void}. */
  default boolean standsAlone() {
    return switch (this) {
      case Function _, Method _, Assignment _, Template _, Collected _ -> true;
      case Plain.INVOCATION, Plain.DELETION -> true;
      case Spread it -> it.call.standsAlone();
      case Operator(String sign) ->
          sign.endsWith("=") && !List.of("==", "!=", "<=", ">=").contains(sign);
      case Field _, Allocation _, Range _, Lambda _, Plain _ -> false;
    };
  }
}
