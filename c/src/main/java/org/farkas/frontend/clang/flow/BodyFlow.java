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
import org.farkas.frontend.clang.ast.Expressions;
import org.farkas.frontend.clang.ast.ForHeader;
import org.farkas.frontend.clang.ast.OriginalText;
import org.farkas.frontend.clang.flow.GraphDraft.Exit;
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

  /** The edges that leave a condition. */
  private record Sides(List<Exit> whenTrue, List<Exit> whenFalse) {}

  /** A switch, with the cursor kinds of its labels so far. */
  private record OpenSwitch(int node, GraphDraft.Extent operand, List<Integer> labels) {
    List<Exit> addLabel(int kind) {
      labels.add(kind);
      return List.of(new Exit(node, Optional.of(new GraphDraft.Case(operand, labels.size() - 1))));
    }
  }

  private BodyFlow(
      String text,
      Optional<OriginalText> original,
      NoReturnFunctions noReturn,
      Optional<Observer> observer) {
    this.original = original;
    this.observer = observer;
    this.text = text;
    this.noReturn = noReturn;
  }

  /** The graph of a body in a preprocessed text. */
  static GraphDraft of(
      AstNode body, String text, OriginalText original, NoReturnFunctions noReturn) {
    return of(body, new BodyFlow(text, Optional.of(original), noReturn, Optional.empty()));
  }

  /** The same for an observer; every operand that may be skipped gets its own path. */
  static GraphDraft observed(
      AstNode body, String text, NoReturnFunctions noReturn, Observer observer) {
    return of(body, new BodyFlow(text, Optional.empty(), noReturn, Optional.of(observer)));
  }

  private static GraphDraft of(AstNode body, BodyFlow flow) {
    flow.statement(body);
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
      case CXCursor_IfStmt -> {
        graph.node();
        List<AstNode> children = node.children();
        alternatives(
            node.child(0),
            () -> statement(node.child(1)),
            () -> children.subList(2, children.size()).forEach(this::statement));
      }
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
        && clang_Cursor_isNull(clang_Cursor_getVarDeclInitializer(node.cursor())) == 0) {
      describe(graph.node(), node, UnaryOperator.identity());
      expression(node.lastChild());
    }
    observer.ifPresent(each -> each.passed(node, graph));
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
    Sides sides = condition == null ? new Sides(graph.take(), List.of()) : test(condition);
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
    expression(node.child(0));
    OpenSwitch open = new OpenSwitch(graph.currentNode(), extent(node.child(0)), new ArrayList<>());
    describe(open.node(), node.child(0), "switch (%s)"::formatted);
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

  private void alternatives(AstNode condition, Runnable whenTrue, Runnable whenFalse) {
    Sides sides = test(condition);
    graph.join(sides.whenTrue());
    whenTrue.run();
    List<Exit> afterTrue = graph.take();
    graph.join(sides.whenFalse());
    whenFalse.run();
    graph.join(afterTrue);
  }

  /** Evaluates a condition and leaves the frontier empty. A constant one has only one edge. */
  private Sides test(AstNode condition) {
    expression(condition);
    int node = graph.currentNode();
    describe(node, condition, UnaryOperator.identity());
    List<Exit> plain = graph.take();
    AstNode first = Expressions.seenThrough(condition);
    Optional<Boolean> constant = Expressions.constantTruth(first);
    if (constant.isPresent()) {
      return constant.get() ? new Sides(plain, List.of()) : new Sides(List.of(), plain);
    }
    while (Expressions.and(first) || Expressions.or(first) || Expressions.not(first)) {
      first = Expressions.seenThrough(first.child(0));
    }
    return new Sides(
        List.of(new Exit(node, Optional.of(new GraphDraft.Outcome(extent(first), true)))),
        List.of(new Exit(node, Optional.of(new GraphDraft.Outcome(extent(first), false)))));
  }

  private void expression(AstNode node) {
    if (Expressions.and(node) || Expressions.or(node)) {
      expression(node.child(0));
      perhaps(node.child(1));
    } else if (Expressions.elvis(node)) {
      alternatives(node.child(0), () -> {}, () -> expression(node.child(3)));
    } else {
      switch (node.kind()) {
        case CXCursor_ConditionalOperator ->
            alternatives(
                node.child(0), () -> expression(node.child(1)), () -> expression(node.child(2)));
        case CXCursor_StmtExpr -> statement(node.child(0));
        case CXCursor_CallExpr -> call(node);
        case CXCursor_UnaryExpr, CXCursor_GCCAsmStmt -> {} // sizeof evaluates nothing
        case CXCursor_CStyleCastExpr, CXCursor_CompoundLiteralExpr -> expression(node.lastChild());
        case CXCursor_GenericSelectionExpr -> node.children().forEach(this::perhaps);
        case CXCursor_UnexposedExpr ->
            node.children().forEach(node.children().size() == 1 ? this::expression : this::perhaps);
        default -> node.children().forEach(this::expression);
      }
    }
    observer.ifPresent(each -> each.passed(node, graph));
  }

  private void call(AstNode node) {
    if (Expressions.unevaluatedCall(node)) {
      return;
    }
    node.children().forEach(this::expression);
    CXCursor callee = node.referenced();
    if (callee.kind() != CXCursor_FunctionDecl) {
      graph.call(GraphDraft.ANY_FUNCTION);
    } else if (noReturn.contains(callee)) {
      graph.terminate();
    } else {
      graph.call(node.spelling());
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
        || Expressions.elvis(node)
        || (node.kind() == CXCursor_CallExpr && noReturn.contains(node.referenced()))
        || node.children().stream().anyMatch(this::branches);
  }

  private static GraphDraft.Extent extent(AstNode node) {
    return new GraphDraft.Extent(node.start(), node.end());
  }
}
