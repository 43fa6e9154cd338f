package org.farkas.frontend.clang.instrument;

import static org.bytedeco.llvm.global.clang.CXCursor_ConditionalOperator;
import static org.bytedeco.llvm.global.clang.CXCursor_ForStmt;
import static org.bytedeco.llvm.global.clang.CXCursor_IfStmt;
import static org.bytedeco.llvm.global.clang.CXCursor_SwitchStmt;
import static org.bytedeco.llvm.global.clang.CXCursor_VarDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_WhileStmt;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.CTypeReader;
import org.farkas.frontend.clang.ast.Expressions;
import org.farkas.frontend.clang.ast.OriginalText;
import org.farkas.model.Decision;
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
  private final List<String> skipped = new ArrayList<>();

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

  /** A note for each decision that cannot be marked. */
  List<String> skipped() {
    return skipped;
  }

  /** Returns false for a node that is visited as in C. */
  boolean visit(AstNode node) {
    int kind = node.kind();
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
      skipped.add(
          original.where(node) + ": warning: GNU a ?: b is not supported, and has no targets");
      return true;
    }
    boolean headed =
        kind == CXCursor_WhileStmt || kind == CXCursor_ForStmt || kind == CXCursor_SwitchStmt;
    if (headed && CppSyntax.declaresCondition(node)) {
      skip(node, "a declaration as the condition of a loop or switch");
      return true;
    }
    if (kind == CXCursor_SwitchStmt && !CppSyntax.concreteSwitch(node)) {
      skip(node, "a switch that depends on a template parameter");
      return true;
    }
    Optional<List<AstNode>> evaluated = CppSyntax.evaluated(node);
    evaluated.ifPresent(children -> children.forEach(visitor));
    return evaluated.isPresent();
  }

  private void skip(AstNode statement, String what) {
    skipped.add(
        "%s: warning: %s is not supported, and has no targets"
            .formatted(original.where(statement), what));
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
