package org.farkas.frontend.clang.probes;

import static org.bytedeco.llvm.global.clang.*;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.CTypeReader;
import org.farkas.frontend.clang.ast.Expressions;
import org.farkas.frontend.clang.ast.Syntax;
import org.farkas.frontend.clang.mutants.Change;
import org.farkas.frontend.clang.probes.RegionEvaluator.Mutation;
import org.farkas.frontend.clang.probes.TotalArithmetic.Value;
import org.farkas.model.Decision;
import org.farkas.model.Mutant;
import org.farkas.model.Probe;
import org.jspecify.annotations.NullMarked;

/**
 * One probe for each mutant of a function. Every run without undefined behaviour in which the
 * mutant behaves differently passes it, so a mutant whose probe is unreachable is equivalent.
 *
 * <p>The probe stands before the largest region around the change that {@link RegionEvaluator}
 * supports, and is passed if the program and the mutant leave that region with different results.
 * Without such a region it is passed whenever the changed code is reached.
 */
@NullMarked
final class MutantProbes {
  /** A region is computed once for each mutant in it, so its size is limited. */
  private static final int MAX_REGION_BYTES = 800;

  private static final Pattern COMPILE_TIME =
      Pattern.compile("\\b(constexpr|consteval|constinit)\\b");

  private final ProbeMarks marks;
  private final String text;
  private final AstNode function;
  private final boolean cpp;
  private final boolean wraps;
  private final Operands operands;
  private final Map<AstNode, Optional<Region>> regions = new LinkedHashMap<>();

  /**
   * Prepares the probes of one function.
   *
   * @param wraps whether signed overflow is defined
   */
  MutantProbes(ProbeMarks marks, String text, AstNode function, boolean cpp, boolean wraps) {
    this.marks = marks;
    this.text = text;
    this.function = function;
    this.cpp = cpp;
    this.wraps = wraps;
    this.operands = new Operands(text, function, cpp);
  }

  /** Adds the probes, given the expression that each mutant changes. */
  void add(Map<Change, AstNode> mutants) {
    mutants.forEach((change, node) -> add(new Mutation(node, change)));
    regions.values().forEach(region -> region.ifPresent(Region::insert));
  }

  private void add(Mutation mutation) {
    Mutant mutant = mutation.change().mutant();
    Optional<String> obstacle =
        Optional.of("the compiler may evaluate this code, which no proof covers")
            .filter(_ -> cpp && mayRunInCompiler(mutation.node()));
    String probe =
        marks.add(
            Decision.Kind.MUTANT,
            mutant.function(),
            mutant.where(),
            mutant.text(),
            Probe.of(mutant, obstacle));
    Deque<AstNode> around = new ArrayDeque<>();
    for (AstNode node = mutation.node();
        !node.equals(function) && isSmall(node);
        node = node.parent()) {
      around.addFirst(node);
    }
    for (AstNode node : around) {
      if (regions
          .computeIfAbsent(node, this::region)
          .filter(region -> region.add(mutation, probe))
          .isPresent()) {
        return;
      }
    }
    marks.wrap(
        Stretch.of(mutation.node()),
        "((void)__farkas_condition(2 * %s + 1), ".formatted(probe),
        ")");
  }

  /** Line markers do not count, so that the text is the same wherever the file lies. */
  private boolean isSmall(AstNode node) {
    return node.end() - node.start() <= 50 * MAX_REGION_BYTES
        && operands.text(node).length() <= MAX_REGION_BYTES;
  }

  /** Marks are not passed in what a C++ compiler evaluates. */
  private boolean mayRunInCompiler(AstNode node) {
    if (node.equals(function)) {
      int body = function.lastChild().start();
      return COMPILE_TIME
          .matcher(text)
          .region(function.start(), Math.max(function.start(), body))
          .find();
    }
    boolean initialiser =
        node.kind() == CXCursor_InitListExpr
            || (node.kind() == CXCursor_VarDecl
                && (CTypeReader.constant(node.type()) || Syntax.scalarBytes(node) == 0));
    return (initialiser && !Syntax.holds(node, MutantProbes::needsRun))
        || mayRunInCompiler(node.parent());
  }

  private static boolean needsRun(AstNode node) {
    return node.kind() == CXCursor_CXXThisExpr
        || Syntax.namesParameter(node)
        || (Syntax.namesVariable(node) && !CTypeReader.constant(node.type()));
  }

  private Optional<Region> region(AstNode node) {
    boolean supported =
        isBody(node)
            || node.kind() == CXCursor_IfStmt
            || (clang_isExpression(node.kind()) != 0
                && (isStatement(node) || isCondition(node) || operands.rvalue(node)));
    if (!supported) {
      return Optional.empty();
    }
    return attempt(node, Optional.empty())
        .or(() -> capturable(node).flatMap(each -> attempt(node, Optional.of(each))));
  }

  private Optional<Region> attempt(AstNode node, Optional<AstNode> captured) {
    try {
      return Optional.of(new Region(node, captured));
    } catch (RegionEvaluator.Unsupported _) {
      return Optional.empty();
    }
  }

  /**
   * In a comparison with a constant, the other operand; unless a block would end its temporaries.
   */
  private static Optional<AstNode> capturable(AstNode node) {
    if (!Expressions.comparison(node)
        || node.children().stream().noneMatch(Expressions::constant)) {
      return Optional.empty();
    }
    return Optional.of(node.child(Expressions.constant(node.child(0)) ? 1 : 0))
        .filter(operand -> operand.canonicalTypeKind() != CXType_Enum)
        .filter(operand -> !Syntax.holds(operand, MutantProbes::temporary));
  }

  private static boolean temporary(AstNode node) {
    return node.kind() == CXCursor_CompoundLiteralExpr
        || (node.kind() == CXCursor_UnexposedExpr
            && node.children().isEmpty()) // a default argument
        || (node.canonicalTypeKind() == CXType_Record
            && clang_isExpression(node.kind()) != 0
            && !Operands.pure(node));
  }

  private boolean isBody(AstNode node) {
    return node.kind() == CXCursor_CompoundStmt && node.parent().equals(function);
  }

  /** Whether nothing uses the value of an expression. */
  private boolean isStatement(AstNode node) {
    AstNode parent = node.parent();
    return switch (parent.kind()) {
      case CXCursor_CompoundStmt -> parent.parent().kind() != CXCursor_StmtExpr;
      case CXCursor_IfStmt -> operands.plainIf(parent) && node.index() > 0;
      case CXCursor_ForStmt, CXCursor_WhileStmt, CXCursor_CaseStmt, CXCursor_DefaultStmt ->
          node.equals(parent.lastChild());
      default -> false;
    };
  }

  private boolean isCondition(AstNode node) {
    AstNode parent = node.parent();
    return Expressions.and(parent)
        || Expressions.or(parent)
        // In C++ a condition is converted to bool, and other expressions may stand before it.
        || (!cpp && Syntax.condition(parent, text).filter(node::equals).isPresent());
  }

  /** A region with the program's run, and the probes that stand before it. */
  private final class Region {
    private final AstNode node;
    private final TotalArithmetic code = new TotalArithmetic(marks, wraps);
    private final Map<String, RegionStore.Cell> initial = new HashMap<>();
    private final StringBuilder probes = new StringBuilder();

    /** An operand that the probes stand behind, since they cannot compute it. */
    private final Map<AstNode, Value> captured = new HashMap<>();

    private final RegionEvaluator program;

    Region(AstNode node, Optional<AstNode> operand) {
      this.node = node;
      operand.ifPresent(
          each ->
              captured.put(
                  each,
                  new Value(
                      marks.temporary(),
                      TotalArithmetic.IntegerType.of(each)
                          .orElseThrow(RegionEvaluator.Unsupported::new))));
      this.program = run(Optional.empty());
    }

    private RegionEvaluator run(Optional<Mutation> mutation) {
      RegionStore store = new RegionStore(code, operands, node, initial);
      store.readsAhead = mutation.isEmpty() && !isBody(node);
      RegionEvaluator run = new RegionEvaluator(code, operands, store, mutation);
      run.values.putAll(captured);
      if (clang_isExpression(node.kind()) == 0 || isStatement(node)) {
        run.statement(node);
      } else {
        run.expression(node, isCondition(node));
      }
      return run;
    }

    /** Returns whether the region supports the mutation. */
    boolean add(Mutation mutation, String probe) {
      try {
        probes.append(
            ProbeMarks.pass(run(Optional.of(mutation)).differs(program, isBody(node)), probe));
        return true;
      } catch (RegionEvaluator.Unsupported _) {
        return false;
      }
    }

    void insert() {
      if (probes.isEmpty()) {
        return;
      }
      String all = code.text(probes.toString());
      if (!captured.isEmpty()) {
        captured.forEach(
            (operand, value) ->
                marks.wrap(
                    Stretch.of(operand),
                    "({ %s %s = (".formatted(value.type().spelling(), value.name()),
                    "); %s%s; })".formatted(all, value.name())));
      } else if (isBody(node)) {
        marks.wrap(Stretch.of(node), "{ { " + all + "} ", " }");
      } else {
        AstNode first = node.kind() == CXCursor_IfStmt ? node.child(0) : node;
        marks.wrap(Stretch.of(first), "(({ " + all + "(void)0; }), ", ")");
      }
    }
  }
}
