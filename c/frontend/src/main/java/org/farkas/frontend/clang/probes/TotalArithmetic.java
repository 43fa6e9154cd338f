package org.farkas.frontend.clang.probes;

import static org.bytedeco.llvm.global.clang.*;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.Cursors;
import org.farkas.frontend.clang.ast.Expressions;
import org.jspecify.annotations.NullMarked;

/**
 * Writes C declarations that compute with integers, without branches and without undefined
 * behaviour. Where C's operation would be undefined, a flag says so. A flag is the name of an
 * {@code int} that is 0 or 1, or one of these numbers. Equal computations share one variable.
 */
@NullMarked
final class TotalArithmetic {
  static final String FALSE = "0";
  static final String TRUE = "1";
  static final IntegerType INT = new IntegerType(Integer.SIZE, true);
  static final IntegerType LONG = new IntegerType(Long.SIZE, true);

  private static final Pattern NAME = Pattern.compile("\\b__farkas_t\\d+\\b");

  /** In characters; it keeps the nesting of parentheses below the compilers' limit of 256. */
  private static final int MAX_INLINED = 500;

  /** An integer type; {@code _Bool} has one bit. */
  record IntegerType(int bits, boolean signed) {
    /** The type of a node, if it is an integer one of at most 64 bits. */
    static Optional<IntegerType> of(AstNode node) {
      CXType type = Cursors.underlying(node.type());
      int bits = Expressions.integer(node) ? Byte.SIZE * (int) clang_Type_getSizeOf(type) : 0;
      return switch (type.kind()) {
        case CXType_Bool -> Optional.of(new IntegerType(1, false));
        case CXType_Char_S, CXType_SChar, CXType_Short, CXType_Int, CXType_Long, CXType_LongLong ->
            Optional.of(new IntegerType(bits, true));
        default ->
            Expressions.unsigned(type) && bits <= Long.SIZE
                ? Optional.of(new IntegerType(bits, false))
                : Optional.empty();
      };
    }

    String spelling() {
      String size =
          bits == Byte.SIZE
              ? "char"
              : bits == Short.SIZE ? "short" : bits == Integer.SIZE ? "int" : "long long";
      return bits == 1 ? "_Bool" : (signed ? "signed " : "unsigned ") + size;
    }

    private IntegerType promoted() {
      return bits < Integer.SIZE ? INT : this;
    }

    /** The usual arithmetic conversions (C11 6.3.1.8). */
    private IntegerType common(IntegerType other) {
      IntegerType one = promoted();
      IntegerType two = other.promoted();
      return one.bits == two.bits
          ? new IntegerType(one.bits, one.signed && two.signed)
          : one.bits > two.bits ? one : two;
    }
  }

  /** A variable or a number of the text. */
  record Value(String name, IntegerType type) {}

  /**
   * What an operation gives.
   *
   * @param undefined flag for undefined behaviour
   * @param doubtful flag for what some versions of C and C++ leave undefined
   */
  record Result(Value value, String undefined, String doubtful) {}

  private record Definition(IntegerType type, String expression) {}

  private final ProbeMarks marks;
  private final boolean wraps;
  private final SequencedMap<Definition, String> known = new LinkedHashMap<>();

  /**
   * Starts an empty text.
   *
   * @param wraps whether signed overflow is defined
   */
  TotalArithmetic(ProbeMarks marks, boolean wraps) {
    this.marks = marks;
    this.wraps = wraps;
  }

  /**
   * Some statements after the declarations that they need, on one line. A value that is used once
   * gets no variable, which saves most of the time to compile the text.
   */
  String text(String statements) {
    Map<String, Integer> uses = new HashMap<>();
    Consumer<String> count =
        text ->
            NAME.matcher(text).results().forEach(name -> uses.merge(name.group(), 1, Integer::sum));
    count.accept(statements);
    known
        .reversed()
        .forEach(
            (definition, name) ->
                count.accept(uses.containsKey(name) ? definition.expression() : ""));
    Map<String, String> inlined = new HashMap<>();
    UnaryOperator<String> inline =
        text ->
            NAME.matcher(text)
                .replaceAll(
                    name ->
                        Matcher.quoteReplacement(inlined.getOrDefault(name.group(), name.group())));
    StringBuilder out = new StringBuilder();
    known.forEach(
        (definition, name) -> {
          String type = definition.type().spelling();
          String value = "((%s)(%s))".formatted(type, inline.apply(definition.expression()));
          int used = uses.getOrDefault(name, 0);
          if (used == 1 && value.length() <= MAX_INLINED) {
            inlined.put(name, value);
          } else if (used > 0) {
            out.append("%s %s = %s; ".formatted(type, name, value));
          }
        });
    return out + inline.apply(statements);
  }

  Value let(IntegerType type, String expression) {
    return new Value(
        known.computeIfAbsent(new Definition(type, expression), _ -> marks.temporary()), type);
  }

  /** Evaluates an expression only if a flag is set; else the value is 0. */
  Value letIf(String flag, IntegerType type, String expression) {
    return let(
        type,
        flag.equals(TRUE)
            ? expression
            : "%s ? (%s)(%s) : 0".formatted(flag, type.spelling(), expression));
  }

  Value convert(Value value, IntegerType type) {
    return value.type().equals(type) ? value : let(type, value.name());
  }

  String and(String one, String other) {
    if (one.equals(FALSE) || other.equals(TRUE) || one.equals(other)) {
      return one;
    }
    return one.equals(TRUE) || other.equals(FALSE) ? other : flag(one + " & " + other);
  }

  String or(String one, String other) {
    if (one.equals(TRUE) || other.equals(FALSE) || one.equals(other)) {
      return one;
    }
    return one.equals(FALSE) || other.equals(TRUE) ? other : flag(one + " | " + other);
  }

  String not(String flag) {
    return flag.equals(TRUE) ? FALSE : flag.equals(FALSE) ? TRUE : flag(flag + " == 0");
  }

  /** Compares two variables of one type, or two flags. */
  String differ(String one, String other) {
    return one.equals(other) ? FALSE : flag(one + " != " + other);
  }

  private String flag(String expression) {
    return let(INT, expression).name();
  }

  /** One of two values of the same type. */
  Value select(String flag, Value whenSet, Value otherwise) {
    if (flag.equals(TRUE) || whenSet.equals(otherwise)) {
      return whenSet;
    }
    String mask =
        "-(%s)%s".formatted(whenSet.type().bits() > Integer.SIZE ? "long long" : "int", flag);
    return let(
        whenSet.type(),
        "%2$s ^ ((%1$s ^ %2$s) & %3$s)".formatted(whenSet.name(), otherwise.name(), mask));
  }

  /** Applies an arithmetic, bitwise or relational operator of C. */
  Result binary(String operator, Value left, Value right) {
    if (operator.equals("<<") || operator.equals(">>")) {
      return shift(operator, convert(left, left.type().promoted()), right);
    }
    IntegerType type = left.type().common(right.type());
    String a = convert(left, type).name();
    String b = convert(right, type).name();
    String plain = a + " " + operator + " " + b;
    return switch (operator) {
      case "+", "-", "*" -> wrapping(operator, type, a, b);
      case "/", "%" -> quotient(operator, type, a, b);
      case "&", "|", "^" -> new Result(let(type, plain), FALSE, FALSE);
      case "<", "<=", ">", ">=", "==", "!=" -> new Result(let(INT, plain), FALSE, FALSE);
      default -> throw new RegionEvaluator.Unsupported();
    };
  }

  private Result wrapping(String operator, IntegerType type, String a, String b) {
    String unsigned = new IntegerType(type.bits(), false).spelling();
    Value result = let(type, "(%1$s)%2$s %3$s (%1$s)%4$s".formatted(unsigned, a, operator, b));
    if (wraps || !type.signed()) {
      return new Result(result, FALSE, FALSE);
    }
    String overflow =
        switch (operator) {
          case "+" -> "((%1$s ^ %3$s) & (%2$s ^ %3$s)) < 0";
          case "-" -> "((%1$s ^ %2$s) & (%1$s ^ %3$s)) < 0";
          default ->
              "({ %4$s __farkas_product = 0; __builtin_mul_overflow(%1$s, %2$s, &__farkas_product);"
                  + " })";
        };
    return new Result(
        result, flag(overflow.formatted(a, b, result.name(), type.spelling())), FALSE);
  }

  private Result quotient(String operator, IntegerType type, String a, String b) {
    String undefined = flag(b + " == 0");
    if (type.signed()) {
      Value least = let(type, "1ULL << " + (type.bits() - 1));
      undefined = or(undefined, and(flag(a + " == " + least.name()), flag(b + " == -1")));
    }
    Value divisor = select(undefined, let(type, "1"), new Value(b, type));
    return new Result(let(type, a + " " + operator + " " + divisor.name()), undefined, FALSE);
  }

  private Result shift(String operator, Value left, Value right) {
    IntegerType type = left.type();
    String undefined = flag("(unsigned long long)%s >= %d".formatted(right.name(), type.bits()));
    String count = let(INT, right.name() + " & " + (type.bits() - 1)).name();
    if (operator.equals(">>")) {
      return new Result(let(type, left.name() + " >> " + count), undefined, FALSE);
    }
    Value result =
        let(
            type,
            "(%s)%s << %s"
                .formatted(new IntegerType(type.bits(), false).spelling(), left.name(), count));
    String overflow =
        type.signed()
            ? flag("%s >> (%d - %s) != 0".formatted(left.name(), type.bits() - 1, count))
            : FALSE;
    return new Result(result, undefined, overflow);
  }
}
