package org.farkas.jvm.decisions;

import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.AssertTree;
import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.BlockTree;
import com.sun.source.tree.CaseTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.ConditionalExpressionTree;
import com.sun.source.tree.DoWhileLoopTree;
import com.sun.source.tree.EnhancedForLoopTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.ForLoopTree;
import com.sun.source.tree.IfTree;
import com.sun.source.tree.InstanceOfTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.PatternCaseLabelTree;
import com.sun.source.tree.StatementTree;
import com.sun.source.tree.SwitchExpressionTree;
import com.sun.source.tree.SwitchTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.UnaryTree;
import com.sun.source.tree.VariableTree;
import com.sun.source.tree.WhileLoopTree;
import com.sun.source.util.TreeScanner;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;
import org.farkas.base.SourceSpan;
import org.farkas.jvm.decisions.SourceBody.Choice;
import org.farkas.jvm.decisions.SourceBody.Exits;
import org.farkas.jvm.decisions.SourceBody.Jump;
import org.farkas.jvm.decisions.SourceBody.Leaf;
import org.farkas.model.Decision;
import org.farkas.model.DecisionTree;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Finds the decisions of a class, and predicts the conditional jumps that javac writes. */
@NullMarked
final class BodyScanner extends TreeScanner<@Nullable Void, @Nullable Void> {
  private static final List<Integer> REACHED = List.of(SourceBody.START);

  final List<SourceBody> bodies = new ArrayList<>();
  private final ParsedSource file;
  private List<Jump> jumps = new ArrayList<>();
  private List<Choice> decisions = new ArrayList<>();
  private List<SourceBody.Switch> switches = new ArrayList<>();

  /** Empty in code that a constant excludes, for which javac writes nothing. */
  private List<Integer> here = REACHED;

  private int statementLine;

  /** The end of the operators so far. javac may give a pattern's jump the line of a later one. */
  private int operatorLine;

  BodyScanner(ParsedSource file) {
    this.file = file;
  }

  @Override
  public @Nullable Void scan(@Nullable Tree tree, @Nullable Void unused) {
    int outer = statementLine;
    if (tree instanceof StatementTree && file.isWritten(tree)) {
      statementLine = file.where(tree).line();
    }
    if (tree instanceof ConditionalExpressionTree) {
      operatorLine = Math.max(operatorLine, file.lastLine(tree));
    }
    switch (tree) {
      case null -> {}
      case AnnotationTree _ -> {}
      case ClassTree type -> type.getMembers().forEach(this::member);
      case LambdaExpressionTree it -> body("lambda", it, it.getBody());
      case IfTree it ->
          choose(Decision.Kind.IF, it.getCondition(), it.getThenStatement(), it.getElseStatement());
      case ConditionalExpressionTree it ->
          choose(
              Decision.Kind.CONDITIONAL_OPERATOR,
              it.getCondition(),
              it.getTrueExpression(),
              it.getFalseExpression());
      case WhileLoopTree it ->
          choose(Decision.Kind.WHILE, it.getCondition(), it.getStatement(), null);
      case DoWhileLoopTree it -> {
        scan(it.getStatement(), null);
        choose(Decision.Kind.DO, it.getCondition(), null, null);
      }
      case ForLoopTree it -> {
        scan(it.getInitializer(), null);
        choose(Decision.Kind.FOR, it.getCondition(), it.getStatement(), null);
        scan(it.getUpdate(), null);
      }
      case EnhancedForLoopTree it -> {
        scan(it.getExpression(), null);
        jump(Optional.empty(), it.getExpression(), here);
        scan(it.getStatement(), null);
      }
      case CaseTree it -> {
        // javac tests the patterns again if an arm has several.
        if (it.getLabels().size() > 1
            && it.getLabels().getFirst() instanceof PatternCaseLabelTree) {
          it.getLabels().forEach(_ -> jump(Optional.empty(), it, here));
        }
        choose(Decision.Kind.IF, it.getGuard(), it.getBody(), null);
        scan(it.getStatements(), null);
      }
      case AssertTree it ->
          within(
              flow(it.getCondition(), here, new ArrayList<>()).whenFalse(),
              () -> scan(it.getDetail(), null));
      case ExpressionTree it when needsJumps(it) -> branching(it, here);
      default -> super.scan(tree, null);
    }
    statementLine = outer;
    return null;
  }

  @Override
  public @Nullable Void visitSwitch(SwitchTree tree, @Nullable Void unused) {
    switches.add(file.switchOn(tree.getExpression(), tree.getCases(), statementLine));
    return super.visitSwitch(tree, null);
  }

  @Override
  public @Nullable Void visitSwitchExpression(SwitchExpressionTree tree, @Nullable Void unused) {
    switches.add(file.switchOn(tree.getExpression(), tree.getCases(), statementLine));
    return super.visitSwitchExpression(tree, null);
  }

  private void member(Tree member) {
    switch (member) {
      case MethodTree it -> body(it.getName().toString(), it, it.getBody());
      case BlockTree it -> body(it.isStatic() ? "<clinit>" : "<init>", it, it);
      case VariableTree it ->
          body(
              it.getModifiers().getFlags().contains(Modifier.STATIC) ? "<clinit>" : "<init>",
              it,
              it.getInitializer());
      default -> scan(member, null);
    }
  }

  private void body(String name, Tree whole, @Nullable Tree code) {
    if (code == null || !file.isWritten(whole)) {
      return;
    }
    List<Jump> outerJumps = jumps;
    List<Choice> outerDecisions = decisions;
    List<SourceBody.Switch> outerSwitches = switches;
    switches = new ArrayList<>();
    jumps = new ArrayList<>();
    decisions = new ArrayList<>();
    SourceSpan where =
        file.where(
            whole instanceof MethodTree it && it.getReturnType() != null
                ? it.getReturnType()
                : whole);
    statementLine = where.line();
    bodies.add(
        new SourceBody(
            name,
            whole instanceof MethodTree,
            where,
            file.lastLine(whole),
            jumps,
            decisions,
            switches));
    within(REACHED, () -> scan(code, null));
    jumps = outerJumps;
    decisions = outerDecisions;
    switches = outerSwitches;
  }

  private void within(List<Integer> edges, Runnable scanning) {
    List<Integer> outer = here;
    here = edges.isEmpty() ? edges : REACHED;
    scanning.run();
    here = outer;
  }

  private void choose(
      Decision.Kind kind,
      @Nullable ExpressionTree condition,
      @Nullable Tree first,
      @Nullable Tree second) {
    Exits exits = condition == null ? new Exits(here, List.of()) : decision(kind, condition, here);
    within(exits.whenTrue(), () -> scan(first, null));
    within(exits.whenFalse(), () -> scan(second, null));
  }

  /** Whether javac computes its value by jumping. */
  private static boolean needsJumps(ExpressionTree tree) {
    return isCompound(tree)
        || tree.getKind() == Tree.Kind.LOGICAL_COMPLEMENT
        || BodyMatch.RELATIONS.contains(tree.getKind())
        || (tree instanceof InstanceOfTree it && it.getPattern() != null);
  }

  private static boolean isCompound(ExpressionTree tree) {
    return switch (ParsedSource.bare(tree)) {
      case UnaryTree it -> isCompound(it.getExpression());
      case ExpressionTree it ->
          it.getKind() == Tree.Kind.CONDITIONAL_AND || it.getKind() == Tree.Kind.CONDITIONAL_OR;
    };
  }

  /** An expression that controls nothing is a decision only if it has several conditions. */
  private Exits branching(ExpressionTree tree, List<Integer> in) {
    return isCompound(tree)
        ? decision(Decision.Kind.EXPRESSION, tree, in)
        : flow(tree, in, new ArrayList<>());
  }

  private Exits decision(Decision.Kind kind, ExpressionTree given, List<Integer> in) {
    ExpressionTree tree = ParsedSource.bare(given);
    operatorLine = Math.max(operatorLine, file.lastLine(tree));
    List<Leaf> leaves = new ArrayList<>();
    decisions.add(
        new Choice(
            kind, file.where(tree), file.textOf(tree), shape(tree, new AtomicInteger()), leaves));
    return flow(tree, in, leaves);
  }

  private static DecisionTree shape(ExpressionTree tree, AtomicInteger leaves) {
    return switch (ParsedSource.bare(tree)) {
      case UnaryTree it -> new DecisionTree.Not(shape(it.getExpression(), leaves));
      case BinaryTree it when it.getKind() == Tree.Kind.CONDITIONAL_AND ->
          new DecisionTree.And(
              shape(it.getLeftOperand(), leaves), shape(it.getRightOperand(), leaves));
      case BinaryTree it when it.getKind() == Tree.Kind.CONDITIONAL_OR ->
          new DecisionTree.Or(
              shape(it.getLeftOperand(), leaves), shape(it.getRightOperand(), leaves));
      default -> new DecisionTree.Leaf(leaves.getAndIncrement());
    };
  }

  private Exits flow(ExpressionTree given, List<Integer> in, List<Leaf> leaves) {
    ExpressionTree tree = ParsedSource.bare(given);
    if (tree instanceof UnaryTree not) {
      Exits operand = flow(not.getExpression(), in, leaves);
      return new Exits(/* whenTrue= */ operand.whenFalse(), /* whenFalse= */ operand.whenTrue());
    }
    if (tree instanceof BinaryTree it && isCompound(it)) {
      boolean and = it.getKind() == Tree.Kind.CONDITIONAL_AND;
      Exits left = flow(it.getLeftOperand(), in, leaves);
      Exits settled =
          and ? new Exits(List.of(), left.whenFalse()) : new Exits(left.whenTrue(), List.of());
      return either(settled, flow(it.getRightOperand(), left.when(and), leaves));
    }
    Optional<Boolean> constant = file.truth(tree);
    Exits exits =
        constant
            .map(it -> it ? new Exits(in, List.of()) : new Exits(List.of(), in))
            .orElseGet(() -> condition(tree, in));
    leaves.add(new Leaf(file.where(tree), file.textOf(tree), constant, exits));
    return exits;
  }

  private Exits condition(ExpressionTree tree, List<Integer> in) {
    if (tree instanceof ConditionalExpressionTree it) {
      Exits chosen = decision(Decision.Kind.CONDITIONAL_OPERATOR, it.getCondition(), in);
      return either(
          branching(it.getTrueExpression(), chosen.whenTrue()),
          branching(it.getFalseExpression(), chosen.whenFalse()));
    }
    within(in, () -> super.scan(tree, null));
    // Each arm of a switch has jumps of its own, so no instruction has this kind.
    boolean own =
        BodyMatch.RELATIONS.contains(tree.getKind()) || tree instanceof SwitchExpressionTree;
    return jump(Optional.of(own ? tree.getKind() : Tree.Kind.NOT_EQUAL_TO), tree, in);
  }

  private Exits jump(Optional<Tree.Kind> relation, Tree tree, List<Integer> in) {
    if (in.isEmpty()) {
      return new Exits(in, in);
    }
    int edge = 2 * jumps.size();
    jumps.add(new Jump(relation, statementLine, Math.max(operatorLine, file.lastLine(tree))));
    return new Exits(List.of(edge), List.of(edge + 1));
  }

  private static Exits either(Exits first, Exits second) {
    return new Exits(
        Stream.concat(first.whenTrue().stream(), second.whenTrue().stream()).toList(),
        Stream.concat(first.whenFalse().stream(), second.whenFalse().stream()).toList());
  }
}
