package org.farkas.frontend.clang.instrument;

import static org.bytedeco.llvm.global.clang.*;
import static org.bytedeco.llvm.global.clang.CXCursor_BinaryOperator;
import static org.bytedeco.llvm.global.clang.CXCursor_CStyleCastExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_CXXTryStmt;
import static org.bytedeco.llvm.global.clang.CXCursor_CallExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_CaseStmt;
import static org.bytedeco.llvm.global.clang.CXCursor_CompoundLiteralExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_CompoundStmt;
import static org.bytedeco.llvm.global.clang.CXCursor_ConditionalOperator;
import static org.bytedeco.llvm.global.clang.CXCursor_DoStmt;
import static org.bytedeco.llvm.global.clang.CXCursor_EnumDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_ForStmt;
import static org.bytedeco.llvm.global.clang.CXCursor_FunctionDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_GCCAsmStmt;
import static org.bytedeco.llvm.global.clang.CXCursor_GenericSelectionExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_IfStmt;
import static org.bytedeco.llvm.global.clang.CXCursor_MSAsmStmt;
import static org.bytedeco.llvm.global.clang.CXCursor_StaticAssert;
import static org.bytedeco.llvm.global.clang.CXCursor_StringLiteral;
import static org.bytedeco.llvm.global.clang.CXCursor_StructDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_SwitchStmt;
import static org.bytedeco.llvm.global.clang.CXCursor_TypedefDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_UnaryExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_UnaryOperator;
import static org.bytedeco.llvm.global.clang.CXCursor_UnexposedExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_UnionDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_VarDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_WhileStmt;
import static org.bytedeco.llvm.global.clang.CXType_ConstantArray;
import static org.bytedeco.llvm.global.clang.CXType_Enum;
import static org.bytedeco.llvm.global.clang.CXType_IncompleteArray;
import static org.bytedeco.llvm.global.clang.CXType_Pointer;
import static org.bytedeco.llvm.global.clang.CXType_VariableArray;
import static org.bytedeco.llvm.global.clang.clang_Cursor_getVarDeclInitializer;
import static org.bytedeco.llvm.global.clang.clang_Cursor_hasVarDeclGlobalStorage;
import static org.bytedeco.llvm.global.clang.clang_equalCursors;
import static org.bytedeco.llvm.global.clang.clang_getArrayElementType;
import static org.bytedeco.llvm.global.clang.clang_getCanonicalType;
import static org.bytedeco.llvm.global.clang.clang_getPointeeType;
import static org.bytedeco.llvm.global.clang.clang_getTypedefDeclUnderlyingType;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.bytedeco.llvm.clang.CXCursor;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.AstNode.Extent;
import org.farkas.frontend.clang.ast.Expressions;
import org.farkas.frontend.clang.ast.ForHeader;
import org.farkas.frontend.clang.ast.OriginalText;
import org.farkas.frontend.clang.ast.Statements;
import org.farkas.model.Condition;
import org.farkas.model.Decision;
import org.farkas.model.DecisionTree;
import org.farkas.model.Evaluation;
import org.farkas.model.SwitchInfo;
import org.farkas.source.marks.UnmarkedCode;

/**
 * Finds and numbers the decisions, conditions and switches of function bodies, in the order of the
 * text. What is not evaluated at run time is not looked at: operands of {@code sizeof}, controlling
 * expressions of {@code _Generic}, static initialisers, array bounds and case labels, asm operands.
 *
 * <p>Recursive: run it on a thread with a large stack.
 */
public final class DecisionFinder {
  private final OriginalText original;
  private final String preprocessed;
  private final Set<Decision.Kind> onRequest;
  private final SwitchReader switchReader;
  private final List<Decision> decisions = new ArrayList<>();
  private final List<Condition> conditions = new ArrayList<>();
  private final List<SwitchInfo> switches = new ArrayList<>();
  private final Map<Integer, SwitchInfo> switchesByOperand = new HashMap<>();
  private final Map<Extent, Decision> decisionsByFirstCondition = new HashMap<>();
  private final List<Site> sites = new ArrayList<>();
  private final FoldedOperations foldedOperations = new FoldedOperations(sites);
  private final Optional<VolatileAccesses> volatileAccesses;
  private final Set<Extent> done = new HashSet<>();
  private final Set<Extent> conditionsDone = new HashSet<>();
  private final Set<Extent> statementsDone = new HashSet<>();
  private final RequestedMarks requested = new RequestedMarks(decisions, conditions, sites);
  private Consumer<AstNode> observer = _ -> {};
  private final CppDecisions cppDecisions;
  private final CompileTimeRegions compileTime;

  /** By their numbers, the offsets of the decisions and of the switches. */
  private final Map<Integer, Integer> decisionOffsets = new HashMap<>();

  private final List<Integer> switchOffsets = new ArrayList<>();
  private String function = "";
  private boolean cpp;

  /**
   * @param onRequest what is to be marked besides decisions
   * @param volatileReads whether reads of volatile objects are to be wrapped
   */
  public DecisionFinder(
      OriginalText original,
      String preprocessed,
      Set<Decision.Kind> onRequest,
      boolean volatileReads) {
    this.onRequest = onRequest;
    this.volatileAccesses =
        volatileReads ? Optional.of(new VolatileAccesses(sites)) : Optional.empty();
    this.original = original;
    this.preprocessed = preprocessed;
    this.compileTime = new CompileTimeRegions(preprocessed);
    this.switchReader = new SwitchReader(original);
    this.cppDecisions =
        new CppDecisions(
            original,
            preprocessed,
            sites,
            this::visit,
            (place, condition, kind) -> decision(place, condition, kind, false));
  }

  /** A finder for a C++ text. Lambdas and local classes count as parts of their function. */
  public static DecisionFinder ofCpp(
      OriginalText original, String preprocessed, Set<Decision.Kind> onRequest) {
    DecisionFinder finder = new DecisionFinder(original, preprocessed, onRequest, false);
    finder.cpp = true;
    return finder;
  }

  /** Notes the lambdas in the initialiser of a C++ declaration outside all function bodies. */
  public void skipLambdas(String name, AstNode declaration) {
    cppDecisions.enter(name);
    cppDecisions.skipLambdas(declaration);
  }

  /** Notes a function whose body libclang shows as neither a block nor a try block. */
  public void skipCoroutine(String name, AstNode definition) {
    cppDecisions.enter(name);
    cppDecisions.note(original.whereNamed(definition), "a coroutine");
  }

  /** The code that cannot be marked. */
  public List<UnmarkedCode> skipped() {
    return cppDecisions.skipped();
  }

  public List<Decision> decisions() {
    return decisions;
  }

  public List<Condition> conditions() {
    return conditions;
  }

  public List<SwitchInfo> switches() {
    return switches;
  }

  /** What to wrap, outer ones before inner ones. */
  public List<Site> sites() {
    return volatileAccesses.isEmpty() ? sites : VolatileAccesses.nested(sites);
  }

  /** Shows each node that may be evaluated to an observer. */
  public void observe(Consumer<AstNode> evaluated) {
    observer = evaluated;
  }

  /** The switches so far, by the offsets of their operands. */
  public Map<Integer, SwitchInfo> switchesByOperand() {
    return switchesByOperand;
  }

  /** The decision that is not constant and whose first condition has these offsets. */
  public Optional<Decision> decisionStartingWith(int start, int end) {
    return Optional.ofNullable(decisionsByFirstCondition.get(new Extent(start, end)));
  }

  /** Looks through a function's body, if {@code declaration} has one. */
  public void function(String name, AstNode declaration) {
    function = name;
    cppDecisions.enter(name);
    foldedOperations.startFunction();
    volatileAccesses.ifPresent(each -> each.startFunction(declaration));
    for (AstNode child : cpp ? CppSyntax.code(declaration) : declaration.children()) {
      if (child.kind() == CXCursor_CompoundStmt) {
        entry(declaration, child);
        visit(child);
      } else if (cpp) {
        if (child.kind() == CXCursor_CXXTryStmt) {
          entry(declaration, child.child(0));
        }
        visit(child);
      }
    }
    if (cpp) {
      compileTime.endCpp(declaration);
    }
  }

  /** The mark wraps the body in a block, because labels and pragmas must stay first in theirs. */
  private void entry(AstNode declaration, AstNode body) {
    if (onRequest.contains(Decision.Kind.ENTRY) && !Statements.onlyAssembly(body)) {
      String name = declaration.spelling();
      int start = body.start();
      int end = body.end();
      requested.add(
          id -> new Site.Statement(id, start, end, true),
          new RequestedMarks.Mark(
              Decision.Kind.ENTRY, function, original.whereNamed(declaration), name, name, false));
    }
  }

  private void visit(AstNode node) {
    observer.accept(node);
    if (cpp) {
      compileTime.lookCpp(node);
    } else {
      compileTime.look(node);
    }
    foldedOperations.look(node);
    volatileAccesses.ifPresent(each -> each.look(node));
    if (onRequest.contains(Decision.Kind.STATEMENT)) {
      int branch =
          cpp && node.kind() == CXCursor_IfStmt ? CppSyntax.firstBranch(node, preprocessed) : 1;
      Statements.within(node, preprocessed, branch).forEach(this::statement);
    }
    if (cpp && cppDecisions.visit(node)) {
      return;
    }
    switch (node.kind()) {
      case CXCursor_IfStmt -> {
        decision(node, node.child(0), Decision.Kind.IF, false);
        visitFrom(node, 1);
      }
      case CXCursor_WhileStmt -> {
        decision(node, node.child(0), Decision.Kind.WHILE, false);
        visitFrom(node, 1);
      }
      case CXCursor_DoStmt -> {
        visit(node.child(0));
        decision(node, node.child(1), Decision.Kind.DO, false);
      }
      case CXCursor_ForStmt -> visitFor(node);
      case CXCursor_ConditionalOperator -> {
        decision(node, node.child(0), Decision.Kind.CONDITIONAL_OPERATOR, false);
        visitFrom(node, 1);
      }
      case CXCursor_SwitchStmt -> visitSwitch(node);
      case CXCursor_CaseStmt, CXCursor_CStyleCastExpr, CXCursor_CompoundLiteralExpr ->
          visit(node.lastChild());
      case CXCursor_VarDecl -> visitVariable(node);
      case CXCursor_TypedefDecl -> {
        if (variablyModified(clang_getTypedefDeclUnderlyingType(node.cursor()))) {
          visitFrom(node, 0);
        }
      }
      case CXCursor_GenericSelectionExpr -> visitFrom(node, 1);
      case CXCursor_CallExpr -> {
        if (!Expressions.unevaluatedCall(node)) {
          visitFrom(node, 0);
        }
      }
      case CXCursor_UnexposedExpr -> visitUnexposed(node);
      case CXCursor_BinaryOperator, CXCursor_UnaryOperator -> visitOperator(node);
      case CXCursor_StaticAssert,
          CXCursor_StructDecl,
          CXCursor_UnionDecl,
          CXCursor_EnumDecl,
          CXCursor_FunctionDecl,
          CXCursor_UnaryExpr,
          CXCursor_GCCAsmStmt,
          CXCursor_MSAsmStmt -> {}
      default -> visitFrom(node, 0);
    }
  }

  private void visitFrom(AstNode node, int first) {
    List<AstNode> children = node.children();
    for (int i = first; i < children.size(); i++) {
      visit(children.get(i));
    }
  }

  private void visitFor(AstNode node) {
    AstNode condition = ForHeader.condition(node, preprocessed);
    for (AstNode child : node.children()) {
      if (child == condition) {
        decision(node, child, Decision.Kind.FOR, false);
      } else {
        visit(child);
      }
    }
  }

  private void visitSwitch(AstNode node) {
    AstNode operand = node.child(node.children().size() - 2);
    if (!original.spelledInSystemHeader(node) && !Expressions.constant(operand)) {
      sites.add(switchSite(node, operand));
      switches.add(switchReader.read(switches.size(), function, node));
      switchOffsets.add(node.start());
      switchesByOperand.put(operand.start(), switches.getLast());
    }
    visitFrom(node, 0);
  }

  private Site switchSite(AstNode statement, AstNode operand) {
    Optional<AstNode> label =
        CaseLabels.first(statement).filter(_ -> cpp && !Expressions.integer(operand));
    if (label.filter(CaseLabels::isScoped).isPresent()) {
      String text = preprocessed.substring(label.get().start(), label.get().end());
      return Instrumenter.dependentSwitch(switches.size(), operand, text);
    }
    return cpp && operand.canonicalTypeKind() == CXType_Enum
        ? Instrumenter.scopedSwitch(switches.size(), operand)
        : new Site.Switch(switches.size(), operand.start(), operand.end());
  }

  private void visitVariable(AstNode node) {
    if (clang_Cursor_hasVarDeclGlobalStorage(node.cursor()) != 0) {
      return;
    }
    CXCursor initialiser = clang_Cursor_getVarDeclInitializer(node.cursor());
    boolean variablyModified = variablyModified(node.type());
    for (AstNode child : node.children()) {
      // other children: attributes, the operand of typeof, array bounds
      if (variablyModified || clang_equalCursors(child.cursor(), initialiser) != 0) {
        visit(child);
      }
    }
  }

  /** Whether a type's array bounds are evaluated at run time. */
  private static boolean variablyModified(CXType type) {
    CXType current = clang_getCanonicalType(type);
    while (true) {
      switch (current.kind()) {
        case CXType_VariableArray -> {
          return true;
        }
        case CXType_Pointer -> current = clang_getPointeeType(current);
        case CXType_ConstantArray, CXType_IncompleteArray ->
            current = clang_getArrayElementType(current);
        default -> {
          return false;
        }
      }
    }
  }

  private void visitUnexposed(AstNode node) {
    List<AstNode> children = node.children();
    if (Expressions.elvis(node)) {
      decision(node, node.child(0), Decision.Kind.CONDITIONAL_OPERATOR, true);
      visit(node.child(3));
    } else if (children.size() == 3 && startsWith(node, "__builtin_choose_expr")) {
      boolean first = node.child(0).truthValue().orElse(true);
      visit(node.child(first ? 1 : 2));
    } else if (startsWith(node, "[") || startsWith(node, "<:")) {
      visitDesignated(node);
    } else if (!startsWith(node, "__builtin_offsetof") && !children.isEmpty()) {
      visitFrom(node, 0);
    }
  }

  /**
   * A designated initialiser. Its indices are constant. The value behind a GNU range is left alone:
   * clang can't repeat one that calls functions, as an instrumented one would.
   */
  private void visitDesignated(AstNode node) {
    AstNode value = node.lastChild();
    if (!preprocessed.substring(node.start(), value.start()).contains("...")) {
      visit(value);
    }
  }

  private boolean startsWith(AstNode node, String text) {
    return preprocessed.startsWith(text, node.start());
  }

  private void visitOperator(AstNode node) {
    boolean operator = Expressions.and(node) || Expressions.or(node) || Expressions.not(node);
    if (operator && conjoined(node)) {
      decision(node, node, Decision.Kind.EXPRESSION, false);
    } else if (onRequest.contains(Decision.Kind.VALUE)
        && (Expressions.not(node) || Expressions.comparison(node))
        && !conditionsDone.contains(node.extent())
        && !Expressions.constant(node)) {
      value(node);
    } else {
      visitFrom(node, 0);
    }
  }

  private void statement(Statements.Statement statement) {
    AstNode node = statement.node();
    boolean seen = !statementsDone.add(new Extent(node.start(), statement.end()));
    if (seen || original.spelledInSystemHeader(node)) {
      return;
    }
    String text = Statements.head(original.text(node));
    int start = node.start();
    requested.add(
        id -> new Site.Statement(id, start, statement.end(), statement.alone()),
        new RequestedMarks.Mark(
            Decision.Kind.STATEMENT, function, original.where(node), text, text, false));
  }

  private void value(AstNode node) {
    AstNode top = Expressions.seenThrough(node);
    AstNode leaf = top;
    boolean negated = false;
    while (Expressions.not(leaf)) {
      leaf = Expressions.seenThrough(leaf.child(0));
      negated = !negated;
    }
    int start = leaf.start();
    int end = leaf.end();
    conditionsDone.add(new Extent(start, end));
    if (done.add(top.extent())
        && !original.spelledInSystemHeader(node)
        && Expressions.scalar(leaf)) {
      requested.add(
          id -> new Site.Condition(id, start, end, Site.Wrapping.TRUTH),
          new RequestedMarks.Mark(
              Decision.Kind.VALUE,
              function,
              original.where(top),
              original.ownText(top),
              original.ownText(leaf),
              negated));
    }
    visit(leaf);
  }

  /** To be called when all functions have been looked through. */
  public void finish() {
    requested.number(decisionOffsets);
    decisionOffsets.forEach(
        (id, offset) -> decisions.set(id, decisions.get(id).with(compileTime.at(offset))));
    switches.replaceAll(each -> each.with(compileTime.at(switchOffsets.get(each.id()))));
  }

  /** Whether a Boolean expression has two conditions or more. */
  private static boolean conjoined(AstNode node) {
    AstNode current = Expressions.seenThrough(node);
    while (Expressions.not(current)) {
      current = Expressions.seenThrough(current.child(0));
    }
    return Expressions.and(current) || Expressions.or(current);
  }

  private void decision(AstNode place, AstNode expression, Decision.Kind kind, boolean keepsValue) {
    AstNode top = Expressions.seenThrough(expression);
    if (!done.add(top.extent())) {
      return; // libclang shows some expressions twice
    }
    List<AstNode> leaves = new ArrayList<>();
    if (original.spelledInSystemHeader(place) || !Expressions.scalar(top)) {
      leaves(top, leaves);
      leaves.forEach(this::visit);
      return;
    }
    boolean constant = Expressions.constant(top);
    int id = decisions.size();
    int firstCondition = conditions.size();
    decisionOffsets.put(id, top.start());
    decisions.add(null); // its place; inner decisions come later
    DecisionTree tree = tree(top, id, leaves);
    compileTime.lookAtDecision(top, leaves);
    leaves.forEach(leaf -> conditionsDone.add(leaf.extent()));
    List<Integer> ids = new ArrayList<>();
    for (int i = 0; i < leaves.size(); i++) {
      ids.add(firstCondition + i);
    }
    decisions.set(
        id,
        new Decision(
            id,
            function,
            kind,
            original.where(top),
            original.ownText(top),
            tree,
            ids,
            constant,
            Optional.empty(),
            Evaluation.RUN_TIME));
    if (!constant) {
      AstNode first = leaves.getFirst();
      decisionsByFirstCondition.put(first.extent(), decisions.get(id));
      boolean valueOfLeaf = keepsValue && Expressions.withoutParentheses(expression) == top;
      wrap(top, id, firstCondition, leaves, valueOfLeaf);
    }
    leaves.forEach(this::visit);
  }

  private void wrap(
      AstNode top, int id, int firstCondition, List<AstNode> leaves, boolean keepsValue) {
    if (leaves.size() > 1) {
      sites.add(new Site.Decision(id, top.start(), top.end()));
    }
    for (int i = 0; i < leaves.size(); i++) {
      AstNode leaf = leaves.get(i);
      Site.Wrapping wrapping =
          !keepsValue || leaf != top
              ? Site.Wrapping.TRUTH
              : Expressions.integer(leaf) ? Site.Wrapping.PROMOTED_VALUE : Site.Wrapping.VALUE;
      sites.add(new Site.Condition(firstCondition + i, leaf.start(), leaf.end(), wrapping));
    }
  }

  private DecisionTree tree(AstNode node, int decision, List<AstNode> leaves) {
    AstNode plain = Expressions.seenThrough(node);
    if (Expressions.and(plain)) {
      DecisionTree left = tree(plain.child(0), decision, leaves);
      return new DecisionTree.And(left, tree(plain.child(1), decision, leaves));
    }
    if (Expressions.or(plain)) {
      DecisionTree left = tree(plain.child(0), decision, leaves);
      return new DecisionTree.Or(left, tree(plain.child(1), decision, leaves));
    }
    if (Expressions.not(plain)) {
      return new DecisionTree.Not(tree(plain.child(0), decision, leaves));
    }
    int id = conditions.size();
    Optional<Boolean> constant = Expressions.constantTruth(plain);
    conditions.add(
        new Condition(
            id,
            decision,
            original.where(plain),
            original.ownText(plain),
            constant,
            plain.kind() == CXCursor_StringLiteral));
    leaves.add(plain);
    return new DecisionTree.Leaf(id);
  }

  /** The conditions of an expression that is not counted. */
  private static void leaves(AstNode node, List<AstNode> leaves) {
    AstNode plain = Expressions.seenThrough(node);
    if (Expressions.and(plain) || Expressions.or(plain)) {
      leaves(plain.child(0), leaves);
      leaves(plain.child(1), leaves);
    } else if (Expressions.not(plain)) {
      leaves(plain.child(0), leaves);
    } else {
      leaves.add(plain);
    }
  }
}
