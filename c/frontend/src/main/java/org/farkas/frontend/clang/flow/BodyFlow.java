package org.farkas.frontend.clang.flow;

import static org.bytedeco.llvm.global.clang.*;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.bytedeco.llvm.clang.CXCursor;
import org.farkas.cfg.edges.FlowGraph;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.Cursors;
import org.farkas.frontend.clang.ast.Expressions;
import org.farkas.frontend.clang.ast.ForHeader;
import org.farkas.frontend.clang.ast.OriginalText;
import org.farkas.frontend.clang.flow.GraphDraft.Exit;
import org.farkas.frontend.clang.flow.GraphDraft.OpenSwitch;
import org.farkas.frontend.clang.flow.GraphDraft.Sides;
import org.farkas.frontend.clang.instrument.CppSyntax;
import org.farkas.model.ControlFlow;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Builds the graph of one function body. Where it cannot tell whether code runs, the graph has both
 * paths: an extra path can only add targets. Recursive: run it on a thread with a large stack.
 */
@NullMarked
final class BodyFlow {
  private static final int MAX_TEXT = 120;

  private final String text;
  private final Optional<OriginalText> original;
  private final NoReturnFunctions noReturn;
  private final Optional<Observer> observer;
  private final Optional<CppFlow> cpp;
  private final GraphDraft graph = new GraphDraft();
  private final Map<Integer, Integer> labels = new LinkedHashMap<>();
  private final Map<Integer, List<Exit>> gotos = new HashMap<>();
  private final List<Exit> computedGotos = new ArrayList<>();
  private final Deque<List<Exit>> breaks = new ArrayDeque<>();
  private final Deque<List<Exit>> continues = new ArrayDeque<>();
  private final Deque<OpenSwitch> switches = new ArrayDeque<>();

  /** Sees each expression and declaration after its operands, and may add a node for it. */
  interface Observer {
    void passed(AstNode node, GraphDraft graph);
  }

  private BodyFlow(
      String text,
      Optional<OriginalText> original,
      NoReturnFunctions noReturn,
      Optional<Observer> observer,
      Optional<CppFlow> cpp) {
    this.cpp = cpp;
    this.original = original;
    this.observer = observer;
    this.text = text;
    this.noReturn = noReturn;
  }

  /** The graph of a definition. A lambda may run later, so it has its own path from the entry. */
  static GraphDraft of(
      AstNode definition,
      String text,
      OriginalText original,
      NoReturnFunctions noReturn,
      Optional<CppFlow> cpp) {
    BodyFlow flow = new BodyFlow(text, Optional.of(original), noReturn, Optional.empty(), cpp);
    List<AstNode> nested = cpp.isEmpty() ? List.of() : CppFlow.nestedFunctions(definition);
    if (!nested.isEmpty()) {
      flow.graph.node();
    }
    List<Exit> entry = flow.graph.take();
    for (AstNode each : nested) {
      flow.graph.join(entry);
      flow.describe(flow.graph.node(), each, CppFlow::head);
      CppSyntax.code(each).forEach(flow::statement);
      flow.graph.jumpTo(FlowGraph.STOP);
    }
    flow.graph.join(entry);
    return of(CppSyntax.code(definition), flow);
  }

  /** The graph of a C body for an observer; every operand that may be skipped gets its own path. */
  static GraphDraft observed(
      AstNode body, String text, NoReturnFunctions noReturn, Observer observer) {
    return of(
        List.of(body),
        new BodyFlow(text, Optional.empty(), noReturn, Optional.of(observer), Optional.empty()));
  }

  private static GraphDraft of(List<AstNode> code, BodyFlow flow) {
    code.forEach(flow::statement);
    flow.graph.jumpTo(FlowGraph.STOP);
    flow.labels.forEach(
        (key, node) -> {
          flow.graph.connect(flow.gotos.getOrDefault(key, List.of()), node);
          flow.graph.connect(flow.computedGotos, node);
        });
    return flow.graph;
  }

  private void statement(AstNode node) {
    switch (node.kind()) {
      case CXCursor_CompoundStmt -> node.children().forEach(this::statement);
      case CXCursor_NullStmt -> {}
      case CXCursor_DeclStmt -> node.children().forEach(this::declaration);
      case CXCursor_VarDecl -> declaration(node); // as a condition
      case CXCursor_IfStmt -> ifStatement(node);
      case CXCursor_CXXForRangeStmt -> rangeLoop(node);
      case CXCursor_CXXTryStmt -> tryStatement(node);
      case CXCursor_WhileStmt -> loop(node.child(0), node.lastChild(), List.of());
      case CXCursor_ForStmt -> forLoop(node);
      case CXCursor_DoStmt -> doLoop(node);
      case CXCursor_SwitchStmt -> switchStatement(node);
      case CXCursor_CaseStmt, CXCursor_DefaultStmt -> {
        graph.join(switches.getFirst().addLabel(node.kind()));
        statement(node.lastChild());
      }
      case CXCursor_LabelStmt -> {
        labels.put(labelKey(node.cursor()), graph.node());
        statement(node.lastChild());
      }
      case CXCursor_UnexposedStmt -> node.children().forEach(this::statement); // with attributes
      default -> simpleStatement(node);
    }
  }

  private void describe(int node, AstNode source, UnaryOperator<String> wording) {
    if (original.isEmpty()) {
      return;
    }
    String all = wording.apply(original.get().text(source));
    String start =
        all.codePoints()
            .limit(MAX_TEXT)
            .mapToObj(Character::toString)
            .collect(Collectors.joining());
    graph.describe(node, new ControlFlow.Node(original.get().where(source).line(), start));
  }

  private void simpleStatement(AstNode node) {
    describe(graph.node(), node, UnaryOperator.identity());
    expression(node);
    switch (node.kind()) {
      case CXCursor_ReturnStmt -> graph.jumpTo(FlowGraph.STOP);
      case CXCursor_BreakStmt -> leave(breaks);
      case CXCursor_ContinueStmt -> leave(continues);
      case CXCursor_GotoStmt ->
          gotos
              .computeIfAbsent(labelKey(node.child(0).referenced()), _ -> new ArrayList<>())
              .addAll(graph.take());
      case CXCursor_IndirectGotoStmt -> {
        graph.currentNode();
        computedGotos.addAll(graph.take());
      }
      default -> {}
    }
  }

  /** The location, because macros can declare one name several times with {@code __label__}. */
  private static int labelKey(CXCursor label) {
    return clang_getCursorLocation(label).int_data();
  }

  /** A jump in a statement expression in the header of a loop may have no loop around it. */
  private void leave(Deque<List<Exit>> destinations) {
    if (destinations.isEmpty()) {
      graph.jumpTo(FlowGraph.STOP);
    } else {
      destinations.getFirst().addAll(graph.take());
    }
  }

  private void declaration(AstNode node) {
    if (node.kind() == CXCursor_VarDecl
        && clang_Cursor_hasVarDeclGlobalStorage(node.cursor()) == 0
        && Cursors.hasInitialiser(node.cursor())) {
      describe(graph.node(), node, UnaryOperator.identity());
      expression(node.lastChild());
    }
    passed(node);
  }

  /** Follows the operands of an expression or declaration. */
  private void passed(AstNode node) {
    if (cpp.isPresent() && cpp.get().mayThrow(node)) {
      graph.call(GraphDraft.THROWING);
    }
    observer.ifPresent(each -> each.passed(node, graph));
  }

  private void ifStatement(AstNode node) {
    graph.node();
    List<AstNode> children = node.children();
    int branch = cpp.isEmpty() ? 1 : CppSyntax.firstBranch(node, text);
    children.subList(0, Math.max(0, branch - 1)).forEach(this::statement);
    graph.alternatives(
        cpp.isPresent() && CppSyntax.compileTime(node, text)
            ? graph.unmarked(branch == 0 ? Optional.empty() : node.child(branch - 1).truthValue())
            : test(node.child(branch - 1)),
        () -> statement(node.child(branch)),
        () -> children.subList(branch + 1, children.size()).forEach(this::statement));
  }

  private void rangeLoop(AstNode node) {
    graph.node();
    node.children().stream()
        .filter(each -> clang_isExpression(each.kind()) != 0 && !each.equals(node.lastChild()))
        .forEach(this::expression);
    int head = graph.node();
    describe(head, node, CppFlow::head);
    graph.call(GraphDraft.THROWING); // libclang does not show the calls of the iterator
    loop(head, graph.unmarked(Optional.empty()), node.lastChild(), List.of());
  }

  /** Any handler may run, even before the first statement of the block. */
  private void tryStatement(AstNode node) {
    describe(graph.node(), node, CppFlow::head);
    List<Exit> start = graph.take();
    graph.join(start);
    int choice = graph.node();
    List<Exit> chosen = graph.take();
    graph.join(start);
    graph.guarded(choice, () -> statement(node.child(0)));
    for (AstNode handler : node.children().subList(1, node.children().size())) {
      List<Exit> before = graph.take();
      graph.join(chosen);
      describe(graph.node(), handler, CppFlow::head);
      statement(handler.lastChild());
      graph.join(before);
    }
  }

  private void forLoop(AstNode node) {
    AstNode condition = ForHeader.condition(node, text);
    List<AstNode> steps = new ArrayList<>();
    for (AstNode part : node.children().subList(0, node.children().size() - 1)) {
      if (ForHeader.initialises(node, part, text)) {
        statement(part);
      } else if (!part.equals(condition)) {
        steps.add(part);
      }
    }
    loop(condition, node.lastChild(), steps);
  }

  private void loop(@Nullable AstNode condition, AstNode body, List<AstNode> steps) {
    int head = graph.node();
    loop(
        head, condition == null ? graph.unmarked(Optional.of(true)) : test(condition), body, steps);
  }

  private void loop(int head, Sides sides, AstNode body, List<AstNode> steps) {
    graph.join(sides.whenTrue());
    List<Exit> left = loopBody(body);
    steps.forEach(this::statement);
    graph.jumpTo(head);
    graph.join(sides.whenFalse());
    graph.join(left);
  }

  private void doLoop(AstNode node) {
    int head = graph.nextNode();
    List<Exit> left = loopBody(node.child(0));
    graph.node();
    Sides sides = test(node.child(1));
    graph.connect(sides.whenTrue(), head);
    graph.join(sides.whenFalse());
    graph.join(left);
  }

  /** Returns the edges of its break statements. */
  private List<Exit> loopBody(AstNode body) {
    breaks.push(new ArrayList<>());
    continues.push(new ArrayList<>());
    statement(body);
    graph.join(continues.pop());
    return breaks.pop();
  }

  private void switchStatement(AstNode node) {
    graph.node();
    AstNode operand = node.child(node.children().size() - 2);
    node.children().subList(0, operand.index()).forEach(this::statement);
    expression(operand);
    if (text.indexOf(';', node.start(), operand.start()) >= 0) {
      graph.call(GraphDraft.THROWING); // libclang does not show the initialiser
    }
    OpenSwitch open = new OpenSwitch(graph.currentNode(), operand.extent(), new ArrayList<>());
    describe(open.node(), operand, "switch (%s)"::formatted);
    graph.take();
    switches.push(open);
    breaks.push(new ArrayList<>());
    statement(node.lastChild());
    graph.join(breaks.pop());
    switches.pop();
    if (!open.labels().contains(CXCursor_DefaultStmt)) {
      graph.join(open.addLabel(CXCursor_DefaultStmt));
    }
  }

  /** Evaluates a condition and leaves the frontier empty. A constant one has only one edge. */
  private Sides test(AstNode condition) {
    expression(condition);
    int node = graph.currentNode();
    describe(node, condition, UnaryOperator.identity());
    Optional<Boolean> constant = Expressions.constantTruth(Expressions.seenThrough(condition));
    if (constant.isPresent()) {
      return graph.unmarked(constant);
    }
    graph.take();
    AstNode first = Expressions.firstCondition(condition);
    return new Sides(
        List.of(new Exit(node, Optional.of(new GraphDraft.Outcome(first.extent(), true)))),
        List.of(new Exit(node, Optional.of(new GraphDraft.Outcome(first.extent(), false)))));
  }

  private void expression(AstNode node) {
    if (Expressions.and(node) || Expressions.or(node)) {
      expression(node.child(0));
      perhaps(node.child(1));
    } else if (Expressions.elvis(node)) {
      graph.alternatives(test(node.child(0)), () -> {}, () -> expression(node.child(3)));
    } else {
      switch (node.kind()) {
        case CXCursor_ConditionalOperator ->
            graph.alternatives(
                test(node.child(0)),
                () -> expression(node.child(1)),
                () -> expression(node.child(2)));
        case CXCursor_StmtExpr -> statement(node.child(0));
        case CXCursor_CallExpr -> call(node);
        case CXCursor_CXXThrowExpr -> {
          node.children().forEach(this::expression);
          graph.terminate();
        }
        case CXCursor_UnaryExpr, CXCursor_GCCAsmStmt, CXCursor_LambdaExpr -> {} // not run here
        case CXCursor_CStyleCastExpr, CXCursor_CompoundLiteralExpr -> expression(node.lastChild());
        case CXCursor_GenericSelectionExpr -> node.children().forEach(this::perhaps);
        case CXCursor_UnexposedExpr ->
            node.children().forEach(node.children().size() == 1 ? this::expression : this::perhaps);
        default ->
            cpp.flatMap(_ -> CppSyntax.evaluated(node))
                .orElseGet(node::children)
                .forEach(this::expression);
      }
    }
    passed(node);
  }

  private void call(AstNode node) {
    if (Expressions.unevaluatedCall(node)) {
      return;
    }
    node.children().forEach(this::expression);
    CXCursor callee = node.referenced();
    if (noReturn.contains(callee)) {
      graph.terminate();
    } else {
      graph.call(Cursors.isFunction(callee.kind()) ? node.spelling() : GraphDraft.ANY_FUNCTION);
    }
  }

  /** An operand that may be skipped. Calls that are not known to end the run need no own path. */
  private void perhaps(AstNode operand) {
    if (observer.isEmpty() && !branches(operand)) {
      expression(operand);
      return;
    }
    int fork = graph.currentNode();
    graph.node();
    expression(operand);
    graph.join(List.of(new Exit(fork, Optional.empty())));
  }

  private boolean branches(AstNode node) {
    return node.kind() == CXCursor_ConditionalOperator
        || node.kind() == CXCursor_StmtExpr
        || node.kind() == CXCursor_CXXThrowExpr
        || Expressions.elvis(node)
        || (node.kind() == CXCursor_CallExpr && noReturn.contains(node.referenced()))
        || node.children().stream().anyMatch(this::branches);
  }
}
