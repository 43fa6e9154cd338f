package org.farkas.frontend.clang.instrument;

import static org.bytedeco.llvm.global.clang.CXCursor_ConditionalOperator;
import static org.bytedeco.llvm.global.clang.CXCursor_FieldDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_ForStmt;
import static org.bytedeco.llvm.global.clang.CXCursor_IfStmt;
import static org.bytedeco.llvm.global.clang.CXCursor_InitListExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_LambdaExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_SwitchStmt;
import static org.bytedeco.llvm.global.clang.CXCursor_VarDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_WhileStmt;
import static org.bytedeco.llvm.global.clang.clang_Cursor_hasVarDeclGlobalStorage;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.farkas.base.SourceSpan;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.CTypeReader;
import org.farkas.frontend.clang.ast.Expressions;
import org.farkas.frontend.clang.ast.OriginalText;
import org.farkas.model.Decision;
import org.farkas.source.marks.UnmarkedCode;
import org.jspecify.annotations.NullMarked;

/** Visits the nodes that C++ evaluates differently from C, for a {@link DecisionFinder}. */
@NullMarked
final class CppDecisions {
  /** Numbers and marks a decision, and visits its conditions. */
  interface Marker {
    void decision(AstNode place, AstNode expression, Decision.Kind kind);
  }

  private final OriginalText original;
  private final String preprocessed;
  private final List<Site> sites;
  private final Consumer<AstNode> visitor;
  private final Marker marker;
  private final List<UnmarkedCode> skipped = new ArrayList<>();
  private String owner = "";

  /**
   * @param sites the list to which the visitor and the marker add
   * @param visitor the finder's visit of any node
   */
  CppDecisions(
      OriginalText original,
      String preprocessed,
      List<Site> sites,
      Consumer<AstNode> visitor,
      Marker marker) {
    this.original = original;
    this.preprocessed = preprocessed;
    this.sites = sites;
    this.visitor = visitor;
    this.marker = marker;
  }

  /** The code that cannot be marked. */
  List<UnmarkedCode> skipped() {
    return skipped.stream().distinct().toList();
  }

  /** Names the function or variable whose nodes follow. */
  void enter(String name) {
    owner = name;
  }

  /** Notes the lambdas of a declaration whose initialiser is not visited. */
  void skipLambdas(AstNode node) {
    if (node.kind() == CXCursor_LambdaExpr) {
      if (!node.lastChild().children().isEmpty() && !original.spelledInSystemHeader(node)) {
        note(node, "a lambda in a default value or in the initialiser of a static variable");
      }
    } else if (node.kind() != CXCursor_InitListExpr || mayHoldLambda(node)) {
      node.children().forEach(this::skipLambdas);
    }
  }

  /** Saves the walk through large tables of numbers. */
  private boolean mayHoldLambda(AstNode node) {
    return node.usersText()
        && node.start() < node.end()
        && preprocessed.indexOf('[', node.start(), node.end()) >= 0;
  }

  private void note(AstNode node, String what) {
    note(original.where(node), what);
  }

  void note(SourceSpan where, String what) {
    skipped.add(new UnmarkedCode(where, owner, what));
  }

  /** Returns false for a node that is visited as in C. */
  boolean visit(AstNode node) {
    int kind = node.kind();
    if (kind == CXCursor_FieldDecl
        || (kind == CXCursor_VarDecl && clang_Cursor_hasVarDeclGlobalStorage(node.cursor()) != 0)) {
      skipLambdas(node);
    }
    if (kind == CXCursor_IfStmt) {
      visitIf(node);
      return true;
    }
    if (kind == CXCursor_ConditionalOperator
        && node.child(1).truthValue().isPresent()
        && node.child(2).truthValue().isPresent()) {
      // Clang evaluates both constants whatever the condition is, so marks in them would lie.
      marker.decision(node, node.child(0), Decision.Kind.CONDITIONAL_OPERATOR);
      return true;
    }
    if (kind == CXCursor_VarDecl
        && CTypeReader.constant(node.type())
        && node.truthValue().isPresent()) {
      return true; // the compiler evaluates the initialiser
    }
    if (Expressions.elvis(node)) {
      note(node, "GNU a ?: b");
      return true;
    }
    boolean headed =
        kind == CXCursor_WhileStmt || kind == CXCursor_ForStmt || kind == CXCursor_SwitchStmt;
    if (headed && CppSyntax.declaresCondition(node)) {
      skip(node, "a declaration as the condition of a loop or switch");
      return true;
    }
    if (kind == CXCursor_SwitchStmt && !CppSyntax.concreteSwitch(node)) {
      skip(node, "a switch whose labels depend on a template parameter");
      return true;
    }
    Optional<List<AstNode>> evaluated = CppSyntax.evaluated(node);
    evaluated.ifPresent(children -> children.forEach(visitor));
    return evaluated.isPresent();
  }

  private void skip(AstNode statement, String what) {
    note(statement, what);
    statement.children().forEach(visitor);
  }

  private void visitIf(AstNode node) {
    int branch = CppSyntax.firstBranch(node, preprocessed);
    boolean declares = CppSyntax.declaresCondition(node);
    if (declares && branch > 2) {
      skip(node, "a declaration as the condition after an initialiser");
      return;
    }
    if (!CppSyntax.compileTime(node, preprocessed)) {
      int outermost = sites.size();
      node.children().subList(0, branch - 1).forEach(visitor);
      int first = sites.size();
      marker.decision(node, node.child(branch - 1), Decision.Kind.IF);
      if (declares && sites.size() > first && sites.get(first) instanceof Site.Condition it) {
        sites.remove(first); // it encloses the sites of the initialiser, so it comes before them
        sites.add(outermost, Instrumenter.afterDeclaration(it.id(), node.child(0)));
      }
    }
    node.children().stream().skip(branch).forEach(visitor);
  }
}
