package org.farkas.frontend.clang.probes;

import static org.bytedeco.llvm.global.clang.*;
import static org.farkas.frontend.clang.probes.TotalArithmetic.FALSE;
import static org.farkas.frontend.clang.probes.TotalArithmetic.TRUE;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.Cursors;
import org.farkas.frontend.clang.ast.Expressions;
import org.farkas.frontend.clang.ast.Syntax;
import org.farkas.frontend.clang.mutants.Change;
import org.farkas.frontend.clang.probes.RegionStore.Cell;
import org.farkas.frontend.clang.probes.RegionStore.Written;
import org.farkas.frontend.clang.probes.TotalArithmetic.IntegerType;
import org.farkas.frontend.clang.probes.TotalArithmetic.Value;
import org.farkas.model.Mutant;
import org.jspecify.annotations.NullMarked;

/**
 * Writes what the program, or one mutant, does in a region as {@link TotalArithmetic}. A region is
 * an expression, an {@code if} or a function body, with integers and without loops or calls. Both
 * sides of each branch are computed, each under a flag (if-conversion).
 */
@NullMarked
final class RegionEvaluator {
  /** The region has something else. */
  static final class Unsupported extends RuntimeException {
    private static final long serialVersionUID = 1;

    Unsupported() {
      super(null, null, false, false);
    }
  }

  /** A mutant's change of one node. */
  record Mutation(AstNode node, Change change) {
    /** Its text, with {@code @} for each part of the source. */
    String shape() {
      return change.text(_ -> "@");
    }
  }

  private static final Pattern OTHER_OPERATOR = Pattern.compile("\\(@\\) (\\S+) \\(@\\)");

  private final TotalArithmetic code;
  private final Operands operands;
  private final RegionStore store;
  private final Optional<Mutation> mutation;

  /** The values of the expressions so far. One that is there before is not evaluated. */
  final Map<AstNode, Value> values = new HashMap<>();

  // Flags. A doubtful run has read an unknown value, or may be undefined.
  private String reached = TRUE;
  private String undefined = FALSE;
  private String doubtful = FALSE;
  private String returned = FALSE;

  private Value result;
  private Optional<String> mutationReached = Optional.empty();

  RegionEvaluator(
      TotalArithmetic code, Operands operands, RegionStore store, Optional<Mutation> mutation) {
    this.code = code;
    this.operands = operands;
    this.store = store;
    this.mutation = mutation;
    this.result = code.let(TotalArithmetic.LONG, "0");
  }

  /** Runs an expression, and keeps its value or only its truth. */
  void expression(AstNode node, boolean onlyTruth) {
    result = code.convert(onlyTruth ? flag(truth(node)) : value(node), TotalArithmetic.LONG);
  }

  /**
   * A flag: whether this mutant's run may differ from the program's, which is defined.
   *
   * @param functionEnds whether the region is the function's body
   */
  String differs(RegionEvaluator program, boolean functionEnds) {
    // Without this, a change inside an operand that is only read would count as no change.
    String infected = mutationReached.orElseThrow(Unsupported::new);
    String unsure = code.or(undefined, doubtful);
    AstNode node = mutation.orElseThrow().node();
    Value before = program.values.get(node);
    Value after = values.get(node);
    if (before != null && after != null && !Expressions.and(node) && !Expressions.or(node)) {
      // Implied by the rest, but it spares the solver the code that follows an equal value.
      infected = code.and(infected, code.or(unsure, code.differ(before.name(), after.name())));
    }
    String ends =
        code.or(
            code.differ(returned, program.returned),
            code.differ(result.name(), program.result.name()));
    String differs = code.or(code.or(unsure, ends), program.store.differs(store, functionEnds));
    return code.or(
        program.doubtful, code.and(code.and(infected, differs), code.not(program.undefined)));
  }

  void statement(AstNode node) {
    switch (node.kind()) {
      case CXCursor_CompoundStmt, CXCursor_DeclStmt, CXCursor_NullStmt ->
          node.children().forEach(this::statement);
      case CXCursor_VarDecl -> declare(node);
      case CXCursor_IfStmt -> {
        require(operands.plainIf(node));
        branch(
            truth(node.child(0)),
            () -> statement(node.child(1)),
            () -> node.children().stream().skip(2).forEach(this::statement));
      }
      case CXCursor_ReturnStmt -> {
        for (AstNode operand : node.children()) {
          require(operands.rvalue(operand));
          result = code.select(reached, code.convert(value(operand), TotalArithmetic.LONG), result);
        }
        returned = code.or(returned, reached);
        reached = FALSE;
      }
      default -> {
        if (mutation
            .filter(each -> each.node().equals(node) && each.shape().isEmpty())
            .isPresent()) {
          mutationReached = Optional.of(reached);
        } else {
          require(clang_isExpression(node.kind()) != 0);
          value(node);
        }
      }
    }
  }

  private void declare(AstNode variable) {
    IntegerType type = type(variable);
    require(
        clang_Cursor_hasVarDeclGlobalStorage(variable.cursor()) == 0
            && clang_Cursor_hasAttrs(variable.cursor()) == 0);
    store.declare(variable, new Cell(code.let(type, "0"), FALSE));
    if (Cursors.hasInitialiser(variable.cursor())) {
      store.declare(variable, new Cell(code.convert(value(variable.lastChild()), type), TRUE));
    }
  }

  private void branch(String condition, Runnable whenTrue, Runnable whenFalse) {
    // A fault in a branch must come after the marks of its decision.
    store.readsAhead = false;
    String before = reached;
    String returnedBefore = returned;
    Written written = store.written;
    reached = code.and(before, condition);
    whenTrue.run();
    Written first = store.written;
    store.written = written;
    reached = code.and(before, code.not(condition));
    whenFalse.run();
    store.written = Collections.max(List.of(first, store.written));
    reached = returned.equals(returnedBefore) ? before : code.and(before, code.not(returned));
  }

  private String truth(AstNode node) {
    if (IntegerType.of(node).isPresent()) {
      return code.differ(value(node).name(), "0");
    }
    return read(Expressions.withoutParentheses(node), "!!", TotalArithmetic.INT).name();
  }

  private Value value(AstNode node) {
    Value value = values.get(node);
    if (value == null) {
      IntegerType type = type(node);
      Optional<Mutation> own = mutation.filter(each -> each.node().equals(node));
      value =
          code.convert(own.isPresent() ? mutated(own.get(), type) : unchanged(node, type), type);
      values.put(node, value);
    }
    return value;
  }

  private Value mutated(Mutation own, IntegerType type) {
    AstNode node = own.node();
    mutationReached = Optional.of(reached);
    String text = own.change().text(each -> operands.text(each.start(), each.end()));
    Matcher operator = OTHER_OPERATOR.matcher(own.shape());
    if (own.change().mutant().kind() == Mutant.Kind.CONSTANT) {
      return code.let(type, text);
    }
    if (operator.matches() && Expressions.comparison(node) && !ofIntegers(node)) {
      // Pointers that the program may compare in one way need not be ordered.
      require(
          Expressions.floating(node.child(0))
              || operator.group(1).matches("[=!]=")
              || !Expressions.operator(node).matches("[=!]="));
      Cell cell = store.read(node, "", type, reached);
      doubtful = code.or(doubtful, code.and(reached, code.not(cell.known())));
      return code.letIf(cell.known(), type, text);
    }
    if (operator.matches()) {
      return binary(node, operator.group(1), type);
    }
    require(node.kind() == CXCursor_UnaryOperator && Set.of("!!(@)", "+(@)").contains(own.shape()));
    return own.shape().equals("+(@)") ? value(node.child(0)) : flag(truth(node.child(0)));
  }

  private Value unchanged(AstNode node, IntegerType type) {
    boolean changes =
        mutation
            .filter(each -> node.start() <= each.node().start() && each.node().end() <= node.end())
            .isPresent();
    if (!changes
        && Expressions.constant(node)
        && !Syntax.holds(node, each -> each.kind() == CXCursor_CallExpr)) {
      return code.let(
          type, Long.toUnsignedString(node.integerValue().orElseThrow(Unsupported::new)) + "ULL");
    }
    return switch (node.kind()) {
      case CXCursor_ParenExpr,
          CXCursor_UnexposedExpr,
          CXCursor_CStyleCastExpr,
          CXCursor_CXXStaticCastExpr,
          CXCursor_CXXFunctionalCastExpr -> {
        require(node.kind() != CXCursor_UnexposedExpr || Expressions.implicitCast(node));
        AstNode operand = node.lastChild();
        yield IntegerType.of(operand).isPresent()
            ? value(operand)
            : type.bits() == 1
                ? flag(truth(operand))
                : read(node, "(" + type.spelling() + ")", type);
      }
      case CXCursor_BinaryOperator, CXCursor_CompoundAssignOperator ->
          binary(node, Expressions.operator(node), type);
      case CXCursor_UnaryOperator -> unary(node, type);
      case CXCursor_ConditionalOperator -> {
        String condition = truth(node.child(0));
        branch(condition, () -> value(node.child(1)), () -> value(node.child(2)));
        yield code.select(
            condition,
            code.convert(value(node.child(1)), type),
            code.convert(value(node.child(2)), type));
      }
      default -> read(node, "", type);
    };
  }

  private Value unary(AstNode node, IntegerType type) {
    AstNode operand = node.child(0);
    int kind = clang_getCursorUnaryOperatorKind(node.cursor());
    return switch (kind) {
      case CXUnaryOperator_LNot -> flag(code.not(truth(operand)));
      case CXUnaryOperator_Plus -> value(operand);
      case CXUnaryOperator_Minus -> apply("-", code.let(type, "0"), value(operand));
      case CXUnaryOperator_Not -> apply("^", code.let(type, "-1"), value(operand));
      case CXUnaryOperator_PreInc,
          CXUnaryOperator_PostInc,
          CXUnaryOperator_PreDec,
          CXUnaryOperator_PostDec -> {
        Value old = value(operand);
        boolean up = kind == CXUnaryOperator_PreInc || kind == CXUnaryOperator_PostInc;
        Value next = assign(operand, apply(up ? "+" : "-", old, flag(TRUE)));
        yield kind == CXUnaryOperator_PreInc || kind == CXUnaryOperator_PreDec ? next : old;
      }
      default -> read(node, "", type);
    };
  }

  private Value binary(AstNode node, String operator, IntegerType type) {
    AstNode left = node.child(0);
    AstNode right = node.child(1);
    if (operator.equals("&&") || operator.equals("||")) {
      String first = truth(left);
      String before = reached;
      reached = code.and(before, operator.equals("&&") ? first : code.not(first));
      String second = truth(right);
      reached = before;
      return flag(operator.equals("&&") ? code.and(first, second) : code.or(first, second));
    }
    if (!ofIntegers(node)) {
      require(mutation.filter(each -> each.node().equals(node)).isEmpty());
      return read(node, "", type);
    }
    if (operator.equals("=")) {
      return assign(left, value(right));
    }
    if (node.kind() != CXCursor_CompoundAssignOperator) {
      return apply(operator, value(left), value(right));
    }
    // Programs set bits in memory whose other bits are indeterminate; a probe must not look at
    // them.
    require(!operator.matches("[&|^]=") || Operands.variable(left));
    Value operand = value(right);
    return assign(left, apply(operator.substring(0, operator.length() - 1), value(left), operand));
  }

  private Value apply(String operator, Value left, Value right) {
    TotalArithmetic.Result applied = code.binary(operator, left, right);
    undefined = code.or(undefined, code.and(reached, applied.undefined()));
    if (mutation.isPresent()) {
      doubtful = code.or(doubtful, code.and(reached, applied.doubtful()));
    }
    return applied.value();
  }

  private Value assign(AstNode place, Value value) {
    Value stored = code.convert(value, type(place));
    store.write(Expressions.withoutParentheses(place), stored, reached);
    return stored;
  }

  private Value read(AstNode node, String prefix, IntegerType type) {
    Cell cell = store.read(node, prefix, type, code.and(reached, code.not(undefined)));
    String unknown = code.and(reached, code.not(cell.known()));
    doubtful = code.or(doubtful, unknown);
    return cell.value();
  }

  private static Value flag(String flag) {
    return new Value(flag, TotalArithmetic.INT);
  }

  private static boolean ofIntegers(AstNode node) {
    return node.children().stream().allMatch(each -> IntegerType.of(each).isPresent());
  }

  private static IntegerType type(AstNode node) {
    return IntegerType.of(node).orElseThrow(Unsupported::new);
  }

  private static void require(boolean supported) {
    if (!supported) {
      throw new Unsupported();
    }
  }
}
