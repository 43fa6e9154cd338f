package org.farkas.frontend.clang.mutants;

import static org.bytedeco.llvm.global.clang.CXBinaryOperator_EQ;
import static org.bytedeco.llvm.global.clang.CXBinaryOperator_NE;
import static org.bytedeco.llvm.global.clang.CXCursor_BinaryOperator;
import static org.bytedeco.llvm.global.clang.CXCursor_CallExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_CompoundAssignOperator;
import static org.bytedeco.llvm.global.clang.CXCursor_CompoundStmt;
import static org.bytedeco.llvm.global.clang.CXCursor_ConditionalOperator;
import static org.bytedeco.llvm.global.clang.CXCursor_DeclRefExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_DoStmt;
import static org.bytedeco.llvm.global.clang.CXCursor_ForStmt;
import static org.bytedeco.llvm.global.clang.CXCursor_IfStmt;
import static org.bytedeco.llvm.global.clang.CXCursor_InitListExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_LambdaExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_StmtExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_SwitchStmt;
import static org.bytedeco.llvm.global.clang.CXCursor_UnaryExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_VarDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_WhileStmt;
import static org.bytedeco.llvm.global.clang.CXType_Dependent;
import static org.bytedeco.llvm.global.clang.CXType_Pointer;
import static org.bytedeco.llvm.global.clang.clang_Cursor_hasVarDeclGlobalStorage;
import static org.bytedeco.llvm.global.clang.clang_isExpression;
import static org.bytedeco.llvm.global.clang.clang_isStatement;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.Expressions;
import org.farkas.frontend.clang.ast.OriginalText;
import org.farkas.frontend.clang.ast.Statements;
import org.farkas.frontend.clang.ast.Syntax;
import org.farkas.frontend.clang.instrument.CppSyntax;
import org.farkas.frontend.clang.mutants.Mutations.Mutation;
import org.farkas.model.Mutant;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the mutants of a file, in the order of its text. Assertions, the bodies of system headers'
 * macros, and code that runs at compile time have none. Not thread-safe.
 */
@NullMarked
public final class MutantFinder {
  /** A mutant repeats its expression, so longer ones would make the text grow quadratically. */
  private static final int MAX_EXPRESSION_BYTES = 2_000;

  /** A longer initialiser is a table, whose constants would outnumber all other mutants. */
  private static final int MAX_INITIALISERS = 16;

  private static final int MAX_SHOWN = 60;

  /** No test can see that these calls are missing. */
  private static final Set<String> UNSEEN_CALLS = Set.of("free", "fflush", "__builtin_va_end");

  private final OriginalText original;
  private final String text;
  private final boolean wanted;
  private final Mutations mutations;
  private final List<Change> changes = new ArrayList<>();
  private final Set<AstNode> evaluated = new HashSet<>();
  private final Set<AstNode> statements = new HashSet<>();
  private final Set<List<Object>> seen = new HashSet<>();
  private SequencedMap<Change, AstNode> found = new LinkedHashMap<>();
  private String function = "";

  /**
   * Creates a finder for a preprocessed text.
   *
   * @param wanted false for one that finds nothing
   */
  public MutantFinder(OriginalText original, String text, boolean wanted) {
    this.original = original;
    this.text = text;
    this.wanted = wanted;
    this.mutations = new Mutations(original, text);
  }

  /** Takes a node that the current function evaluates. */
  public void look(AstNode node) {
    AstNode each = node;
    while (wanted && each != null && evaluated.add(each)) {
      each = each.parent();
    }
  }

  /** Ends a function whose nodes were looked at. Returns its mutants, each with its expression. */
  public SequencedMap<Change, AstNode> function(String name, AstNode definition) {
    function = name;
    found = new LinkedHashMap<>();
    visitChildren(definition);
    evaluated.clear();
    statements.clear();
    seen.clear();
    return found;
  }

  /** The changes of all functions so far, indexed by {@link Mutant#id}. */
  public List<Change> changes() {
    return List.copyOf(changes);
  }

  public List<Mutant> mutants() {
    return changes.stream().map(Change::mutant).toList();
  }

  private void visitChildren(AstNode node) {
    for (AstNode child : node.children()) {
      // The marks for C++ leave out a choice between two constants.
      if (evaluated.contains(child) || node.kind() == CXCursor_ConditionalOperator) {
        visit(child);
      }
    }
  }

  private void visit(AstNode node) {
    if (isAssertion(node)
        || (node.kind() == CXCursor_InitListExpr && node.children().size() > MAX_INITIALISERS)) {
      return;
    }
    if (clang_isStatement(node.kind()) != 0) {
      int branch = node.kind() == CXCursor_IfStmt ? CppSyntax.firstBranch(node, text) : 1;
      Statements.within(node, text, branch).forEach(each -> statements.add(each.node()));
    } else if (clang_isExpression(node.kind()) != 0) {
      if (isConstant(node)) {
        constant(node);
        return;
      }
      if (statements.contains(node)) {
        delete(node);
      }
      if (!isBuiltIn(node) && !original.spelledInSystemHeader(node)) {
        mutations.of(node).forEach(each -> add(node, each));
      }
    }
    visitChildren(node);
  }

  private boolean isAssertion(AstNode node) {
    return (node.kind() == CXCursor_IfStmt || node.kind() == CXCursor_ConditionalOperator)
        && Expressions.withoutParentheses(node.lastChild()).spelling().startsWith("__assert");
  }

  /** Parentheses and conversions are no constants themselves, so that the node has its own type. */
  private static boolean isConstant(AstNode node) {
    if (!Expressions.withoutParentheses(node).equals(node)) {
      return false;
    }
    boolean namedOperand =
        node.kind() == CXCursor_DeclRefExpr
            && user(node).kind() == CXCursor_BinaryOperator
            // libclang reads any cursor as a declaration here, even a set of overloads.
            && node.referenced().kind() == CXCursor_VarDecl
            && clang_Cursor_hasVarDeclGlobalStorage(node.referenced()) == 1;
    return namedOperand ? node.truthValue().isPresent() : Expressions.constant(node);
  }

  private void constant(AstNode node) {
    AstNode user = user(node);
    // A whole condition, as in do { } while (0), is an idiom. A number may also be a pointer.
    boolean value =
        switch (user.kind()) {
          case CXCursor_IfStmt,
              CXCursor_WhileStmt,
              CXCursor_DoStmt,
              CXCursor_ForStmt,
              CXCursor_SwitchStmt,
              CXCursor_CompoundStmt ->
              false;
          default -> user.canonicalTypeKind() != CXType_Dependent && !isAddress(node, user);
        };
    if (value
        && Mutations.number(node)
        && Mutations.number(Syntax.converted(node))
        && !isBuiltIn(user)
        && !node.spelling().startsWith("memory_order")
        && !(user.kind() == CXCursor_VarDecl && DeadInitialisers.isOverwritten(user))
        && !(clang_isExpression(user.kind()) != 0 && original.spelledInSystemHeader(user))
        && !Syntax.holds(node, each -> each.kind() == CXCursor_UnaryExpr)) {
      boolean limit =
          Expressions.comparison(user)
              && !user.binary(CXBinaryOperator_EQ)
              && !user.binary(CXBinaryOperator_NE);
      mutations.ofConstant(node, limit).forEach(each -> addConstant(node, user, each));
    }
  }

  /** A bare number does not tell which one is meant, so it is shown in its expression. */
  private void addConstant(AstNode node, AstNode user, Mutation mutation) {
    String own = original.ownText(node);
    String around =
        user.kind() == CXCursor_VarDecl ? user.spelling() + " = " + own : original.ownText(user);
    Matcher place =
        Pattern.compile("(?<![\\w.])" + Pattern.quote(own) + "(?![\\w.])").matcher(around);
    if (mutation.shown().matches("-?\\d+")
        && around.length() <= MAX_SHOWN
        && place.results().count() == 1) {
      String shown = place.replaceFirst(Matcher.quoteReplacement(mutation.shown()));
      add(node, around, new Mutation(mutation.kind(), shown, mutation.pieces()));
    } else {
      add(node, mutation);
    }
  }

  private static boolean isAddress(AstNode number, AstNode user) {
    return user.canonicalTypeKind() == CXType_Pointer
        && user.kind() != CXCursor_CallExpr
        && user.kind() != CXCursor_BinaryOperator
        && user.kind() != CXCursor_CompoundAssignOperator
        && user.lastChild().equals(Syntax.converted(number));
  }

  private void delete(AstNode statement) {
    AstNode node = Expressions.withoutParentheses(statement);
    AstNode block = statement.parent();
    boolean givesValue =
        block.parent() != null
            && block.parent().kind() == CXCursor_StmtExpr
            && block.lastChild().equals(statement);
    boolean call = node.kind() == CXCursor_CallExpr;
    boolean effect =
        call ? !UNSEEN_CALLS.contains(node.spelling()) && !isBuiltIn(node) : Syntax.writes(node);
    if (effect && !givesValue) {
      Mutant.Kind kind = call ? Mutant.Kind.DELETED_CALL : Mutant.Kind.DELETED_STATEMENT;
      add(statement, new Mutation(kind, "", List.of()));
    }
  }

  private void add(AstNode node, Mutation mutation) {
    add(node, original.ownText(node), mutation);
  }

  private void add(AstNode node, String shown, Mutation mutation) {
    // A copy of a block or a lambda would have other labels, variables and types.
    boolean repeatable =
        mutation.pieces().isEmpty()
            || (node.end() - node.start() <= MAX_EXPRESSION_BYTES
                && !Syntax.holds(
                    node,
                    each ->
                        each.kind() == CXCursor_StmtExpr || each.kind() == CXCursor_LambdaExpr));
    // libclang shows some expressions twice.
    if (repeatable
        && node.start() < node.end()
        && seen.add(List.of(node.start(), node.end(), mutation.pieces()))) {
      Mutant mutant =
          new Mutant(
              changes.size(),
              function,
              mutation.kind(),
              original.where(node),
              shown,
              mutation.shown());
      changes.add(new Change(mutant, node.start(), node.end(), mutation.pieces()));
      found.put(changes.getLast(), node);
    }
  }

  /** The compiler's own functions may need constant arguments. */
  private static boolean isBuiltIn(AstNode node) {
    return node.kind() == CXCursor_CallExpr && node.spelling().startsWith("__");
  }

  private static AstNode user(AstNode node) {
    return Syntax.converted(node).parent();
  }
}
