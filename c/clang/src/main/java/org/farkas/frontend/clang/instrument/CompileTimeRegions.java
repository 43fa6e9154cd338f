package org.farkas.frontend.clang.instrument;

import static org.bytedeco.llvm.global.clang.*;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.CTypeReader;
import org.farkas.frontend.clang.ast.Cursors;
import org.farkas.frontend.clang.ast.Syntax;
import org.farkas.model.Evaluation;
import org.jspecify.annotations.NullMarked;

/** Finds the marked code that the compiler may evaluate or discard. */
@NullMarked
final class CompileTimeRegions {
  private static final Pattern CONSTEXPR = Pattern.compile("\\bconstexpr\\b");
  private static final Pattern CONSTEVAL = Pattern.compile("\\bconsteval\\b");
  private static final Pattern ASKS_FOR_MODE =
      Pattern.compile("is_constant_evaluated\\b|\\bif\\s*!?\\s*consteval\\b");
  private static final Pattern MODE_CONDITION =
      Pattern.compile("(!?)[\\s(]*[\\w:]*is_constant_evaluated[\\s()]*");

  private record Region(int start, int end, Evaluation evaluation) {
    boolean contains(int offset) {
      return start <= offset && offset < end;
    }
  }

  private final String text;
  private final List<Region> regions = new ArrayList<>();

  /** The initialisers of the variables that are {@code const}. */
  private final List<Region> initialisers = new ArrayList<>();

  /** In the current function: the lambdas, and the offsets of the names that run-time code uses. */
  private final List<AstNode> lambdas = new ArrayList<>();

  private final Set<Integer> runTimeNames = new HashSet<>();

  /** Takes the preprocessed text. */
  CompileTimeRegions(String text) {
    this.text = text;
  }

  /** How the code at an offset is evaluated. Call it when its function has ended. */
  Evaluation at(int offset) {
    return regions.stream()
        .filter(each -> each.contains(offset))
        .map(Region::evaluation)
        .max(Evaluation::compareTo)
        .orElse(Evaluation.RUN_TIME);
  }

  /** Gets each node of C that may be evaluated, outer ones first. */
  void look(AstNode node) {
    if (node.kind() == CXCursor_GenericSelectionExpr) {
      add(node, Evaluation.UNLESS_OMITTED);
    } else if (node.kind() == CXCursor_VarDecl) {
      lookAtVariable(node);
    }
  }

  /** Marks keep the compiler from folding some initialisers, so the compiled code cannot tell. */
  void lookAtDecision(AstNode decision, List<AstNode> conditions) {
    if (initialisers.stream().anyMatch(each -> each.contains(decision.start()))
        && conditions.stream().allMatch(each -> each.truthValue().isPresent())) {
      add(decision, Evaluation.COMPILE_TIME);
    }
  }

  /** The same for C++. */
  void lookCpp(AstNode node) {
    switch (node.kind()) {
      case CXCursor_IfStmt -> lookAtIf(node);
      case CXCursor_LambdaExpr -> lambdas.add(node);
      case CXCursor_DeclRefExpr -> {
        if (!lambdas.isEmpty() && at(node.start()).compareTo(Evaluation.BOTH) < 0) {
          runTimeNames.add(node.start());
        }
      }
      default -> look(node);
    }
  }

  /** Follows the nodes of a C++ function. */
  void endCpp(AstNode function) {
    List<AstNode> code = CppSyntax.code(function);
    int body = code.isEmpty() ? function.start() : code.getFirst().start();
    if (has(CONSTEVAL, function.start(), body)) {
      add(function, Evaluation.COMPILE_TIME);
    } else if (has(ASKS_FOR_MODE, body, function.end())) {
      add(function, Evaluation.BOTH);
    } else if (has(CONSTEXPR, function.start(), body)) {
      add(function, Evaluation.CONSTEXPR_FUNCTION);
    }
    for (AstNode lambda : lambdas) {
      if (variableOf(lambda).filter(name -> isUsedByCompiler(name, function)).isPresent()) {
        add(lambda, Evaluation.BOTH);
      }
    }
    lambdas.clear();
    runTimeNames.clear();
  }

  private void lookAtIf(AstNode node) {
    int branch = CppSyntax.firstBranch(node, text);
    List<AstNode> branches = node.children().subList(branch, node.children().size());
    if (CppSyntax.compileTime(node, text)) {
      branches.forEach(each -> add(each, Evaluation.UNLESS_OMITTED));
      return;
    }
    AstNode condition = node.child(branch - 1);
    Matcher mode = MODE_CONDITION.matcher(text).region(condition.start(), condition.end());
    if (mode.matches()) {
      add(condition, Evaluation.COMPILE_TIME);
      branches.stream()
          .skip(mode.group(1).length())
          .limit(1)
          .forEach(each -> add(each, Evaluation.COMPILE_TIME));
    }
  }

  /** The region is the initialiser, so a statement that declares the variable stays a target. */
  private void lookAtVariable(AstNode variable) {
    if (variable.children().isEmpty()) {
      return;
    }
    AstNode initialiser = variable.lastChild();
    if (has(CONSTEXPR, variable.start(), initialiser.start())) {
      add(initialiser, Evaluation.BOTH);
    } else if (CTypeReader.constant(variable.type())) {
      // One instance may fold `N > 1 && x`, while another evaluates it at run time.
      boolean foldsInSome = isInTemplate(variable) && startsWithConstant(initialiser);
      add(initialiser, foldsInSome ? Evaluation.BOTH : Evaluation.UNLESS_OMITTED);
      initialisers.add(regions.getLast());
    }
  }

  private static boolean isInTemplate(AstNode node) {
    return Cursors.scopes(clang_getCursorSemanticParent(node.cursor())).stream()
        .anyMatch(scope -> clang_getTemplateCursorKind(scope) != CXCursor_NoDeclFound);
  }

  /** Whether the first operand that is no literal or function may be a constant. */
  private static boolean startsWithConstant(AstNode expression) {
    for (AstNode node : Syntax.descendants(expression).toList()) {
      if (node.kind() == CXCursor_UnaryExpr) {
        return true; // sizeof
      }
      if (node.kind() == CXCursor_MemberRefExpr || node.kind() == CXCursor_LambdaExpr) {
        return false;
      }
      if (node.kind() == CXCursor_DeclRefExpr && !namesFunction(node)) {
        int declaration = node.referenced().kind();
        return declaration != CXCursor_ParmDecl
            && (declaration != CXCursor_VarDecl || CTypeReader.constant(node.type()));
      }
    }
    return true;
  }

  private static boolean namesFunction(AstNode name) {
    return name.canonicalTypeKind() == CXType_FunctionProto
        || name.canonicalTypeKind() == CXType_Overload;
  }

  private static Optional<String> variableOf(AstNode lambda) {
    AstNode node = lambda.parent();
    while (clang_isExpression(node.kind()) != 0) {
      node = node.parent();
    }
    return node.kind() == CXCursor_VarDecl ? Optional.of(node.spelling()) : Optional.empty();
  }

  private boolean isUsedByCompiler(String variable, AstNode function) {
    return Syntax.descendants(function)
        .filter(each -> each.kind() == CXCursor_DeclRefExpr && each.spelling().equals(variable))
        .anyMatch(each -> !runTimeNames.contains(each.start()));
  }

  private boolean has(Pattern word, int start, int end) {
    return start < end && word.matcher(text).region(start, end).find();
  }

  private void add(AstNode node, Evaluation evaluation) {
    regions.add(new Region(node.start(), node.end(), evaluation));
  }
}
