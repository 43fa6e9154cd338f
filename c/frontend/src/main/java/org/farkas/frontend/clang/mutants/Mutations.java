package org.farkas.frontend.clang.mutants;

import static org.bytedeco.llvm.global.clang.CXCursor_BinaryOperator;
import static org.bytedeco.llvm.global.clang.CXCursor_CallExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_CompoundAssignOperator;
import static org.bytedeco.llvm.global.clang.CXCursor_Constructor;
import static org.bytedeco.llvm.global.clang.CXCursor_UnaryOperator;
import static org.bytedeco.llvm.global.clang.CXType_Bool;
import static org.bytedeco.llvm.global.clang.CXType_Pointer;
import static org.bytedeco.llvm.global.clang.clang_equalTypes;
import static org.bytedeco.llvm.global.clang.clang_getCursorUnaryOperatorKind;
import static org.bytedeco.llvm.global.clang.clang_getUnaryOperatorKindSpelling;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.Expressions;
import org.farkas.frontend.clang.ast.OriginalText;
import org.farkas.frontend.clang.mutants.Change.Excerpt;
import org.farkas.frontend.clang.mutants.Change.Piece;
import org.farkas.frontend.clang.mutants.Change.Words;
import org.farkas.model.Mutant;
import org.jspecify.annotations.NullMarked;

/** The mutation operators: the mistakes that one expression could have. */
@NullMarked
record Mutations(OriginalText original, String text) {
  private static final Map<String, List<String>> RELATIONAL =
      Map.of(
          "<", List.of("<=", ">="),
          "<=", List.of("<", ">"),
          ">", List.of(">=", "<="),
          ">=", List.of(">", "<"),
          "==", List.of("!="),
          "!=", List.of("=="));
  private static final Map<String, String> LOGICAL = Map.of("&&", "||", "||", "&&");
  private static final Map<String, String> ARITHMETIC =
      Map.of(
          "+", "-", "-", "+", "*", "/", "/", "*", "%", "/", "&", "|", "|", "&", "^", "|", "<<",
          ">>", ">>", "<<");

  /**
   * One mistake.
   *
   * @param shown the replacement in the user's spelling
   */
  record Mutation(Mutant.Kind kind, String shown, List<Piece> pieces) {}

  /** The mistakes in the operator or the arguments of an expression that is not constant. */
  List<Mutation> of(AstNode node) {
    return switch (node.kind()) {
      case CXCursor_BinaryOperator -> binary(node);
      case CXCursor_CompoundAssignOperator -> arithmetic(node, "=");
      case CXCursor_UnaryOperator -> unary(node);
      case CXCursor_CallExpr -> swaps(node);
      default -> List.of();
    };
  }

  /**
   * The wrong values of a constant.
   *
   * @param limit whether it is compared by order, so that both neighbours matter
   */
  List<Mutation> ofConstant(AstNode node, boolean limit) {
    String shown = operand(node);
    if (node.canonicalTypeKind() == CXType_Bool) {
      return List.of(constant(node, "!" + shown, "!(", ")"));
    }
    if (Expressions.floating(node) && node.truthValue().orElse(false)) {
      return List.of(constant(node, shown + " * 2", "(", ") * 2"));
    }
    List<Mutation> all = new ArrayList<>();
    for (String step : limit ? List.of(" + 1", " - 1") : List.of(" + 1")) {
      // Unsigned arithmetic, so that the greatest value wraps instead of being undefined.
      String cast = Expressions.floating(node) ? "(" : "(unsigned long long)(";
      String next =
          shown.matches("0|[1-9]\\d{0,8}")
              ? Long.toString(Long.parseLong(shown) + (step.contains("+") ? 1 : -1))
              : shown + step;
      all.add(constant(node, next, cast, ")" + step));
    }
    return all;
  }

  private static Mutation constant(AstNode node, String shown, String before, String after) {
    return new Mutation(
        Mutant.Kind.CONSTANT,
        shown,
        List.of(
            new Words("(__typeof__("),
            excerpt(node),
            new Words("))(" + before),
            excerpt(node),
            new Words(after + ")")));
  }

  private List<Mutation> binary(AstNode node) {
    String operator = Expressions.operator(node);
    if (LOGICAL.containsKey(operator)) {
      return List.of(replaced(Mutant.Kind.LOGICAL, node, LOGICAL.get(operator)));
    }
    if (RELATIONAL.containsKey(operator)) {
      return RELATIONAL.get(operator).stream()
          .map(other -> replaced(Mutant.Kind.RELATIONAL, node, other))
          .toList();
    }
    return arithmetic(node, "");
  }

  private List<Mutation> arithmetic(AstNode node, String assignment) {
    String operator = Expressions.operator(node);
    String other = ARITHMETIC.get(operator.substring(0, operator.length() - assignment.length()));
    boolean typed = scalar(node.child(0)) && number(node.child(1));
    return other == null || !typed
        ? List.of()
        : List.of(replaced(Mutant.Kind.ARITHMETIC, node, other + assignment));
  }

  private Mutation replaced(Mutant.Kind kind, AstNode node, String operator) {
    AstNode left = node.child(0);
    AstNode right = node.child(1);
    return new Mutation(
        kind,
        side(kind, left) + " " + operator + " " + side(kind, right),
        List.of(
            new Words("("),
            excerpt(left),
            new Words(") " + operator + " ("),
            excerpt(right),
            new Words(")")));
  }

  /** An operand keeps its grouping, although the new operator may have another precedence. */
  private String side(Mutant.Kind kind, AstNode operand) {
    AstNode inner = operand;
    while (Expressions.implicitCast(inner)) {
      inner = inner.child(0);
    }
    boolean regroups =
        inner.kind() == CXCursor_BinaryOperator
            && (kind == Mutant.Kind.LOGICAL
                ? LOGICAL.containsKey(Expressions.operator(inner))
                : kind == Mutant.Kind.ARITHMETIC
                    && operand.parent().kind() == CXCursor_BinaryOperator);
    String shown = original.ownText(operand);
    return regroups ? "(" + shown + ")" : shown;
  }

  private List<Mutation> unary(AstNode node) {
    int kind = clang_getCursorUnaryOperatorKind(node.cursor());
    String operator = clang_getUnaryOperatorKindSpelling(kind).getString();
    AstNode operand = node.child(0);
    // C++20 reads a != b as a negation, whose sign stands inside its operand.
    boolean not = operator.equals("!") && scalar(operand) && node.start() < operand.start();
    if (!not && !(number(operand) && (operator.equals("-") || operator.equals("~")))) {
      return List.of();
    }
    return List.of(
        new Mutation(
            not ? Mutant.Kind.LOGICAL : Mutant.Kind.ARITHMETIC,
            original.ownText(operand),
            List.of(new Words(not ? "!!(" : "+("), excerpt(operand), new Words(")"))));
  }

  /** Neighbouring arguments of one type change places. */
  private List<Mutation> swaps(AstNode call) {
    String name = call.spelling();
    if (name.startsWith("operator") || call.referenced().kind() == CXCursor_Constructor) {
      return List.of();
    }
    List<Mutation> all = new ArrayList<>();
    for (int i = 1; i + 1 < call.children().size(); i++) {
      swap(call, call.child(i), call.child(i + 1)).ifPresent(all::add);
    }
    return all;
  }

  private Optional<Mutation> swap(AstNode call, AstNode one, AstNode other) {
    // A default argument has no place in the call.
    boolean written =
        call.start() < one.start() && one.end() < other.start() && other.end() < call.end();
    if (!written
        || !scalar(one)
        || clang_equalTypes(one.canonicalType(), other.canonicalType()) == 0
        || spelling(one).equals(spelling(other))) {
      return Optional.empty();
    }
    String first = original.ownText(one);
    String second = original.ownText(other);
    String whole = original.ownText(call);
    int at = whole.indexOf(first + ", " + second);
    String shown =
        at < 0
            ? "%s(..., %s, %s, ...)".formatted(call.spelling(), second, first)
            : whole.substring(0, at)
                + (second + ", " + first)
                + whole.substring(at + first.length() + 2 + second.length());
    return Optional.of(
        new Mutation(
            Mutant.Kind.SWAPPED_ARGUMENTS,
            shown,
            List.of(
                new Excerpt(call.start(), one.start()),
                excerpt(other),
                new Words(", "),
                excerpt(one),
                new Excerpt(other.end(), call.end()))));
  }

  private String operand(AstNode node) {
    String shown = original.ownText(node);
    return shown.contains(" ") && node.kind() == CXCursor_BinaryOperator && !shown.endsWith(")")
        ? "(" + shown + ")"
        : shown;
  }

  private String spelling(AstNode node) {
    return text.substring(node.start(), node.end());
  }

  private static Excerpt excerpt(AstNode node) {
    return new Excerpt(node.start(), node.end());
  }

  static boolean number(AstNode node) {
    return Expressions.integer(node) || Expressions.floating(node);
  }

  private static boolean scalar(AstNode node) {
    return number(node) || node.canonicalTypeKind() == CXType_Pointer;
  }
}
