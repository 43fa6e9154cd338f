package org.farkas.frontend.clang.flow;

import static org.bytedeco.llvm.global.clang.*;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bytedeco.llvm.clang.CXCursor;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.Cursors;
import org.farkas.frontend.clang.ast.Syntax;
import org.farkas.frontend.clang.instrument.CppSyntax;
import org.jspecify.annotations.NullMarked;

/** What the control flow of a C++ file has beyond that of C: exceptions and nested functions. */
@NullMarked
final class CppFlow {
  private static final Pattern UNMODELLED =
      Pattern.compile("\\bco_(await|yield|return)\\b|\\b_*asm_*\\s[\\w\\s]*\\bgoto\\b");

  /** The functions whose graphs show all that they may throw, by their identities. */
  private final Set<String> analysed;

  /** A constructor is not among these, because it also builds its bases and members. */
  CppFlow(List<AstNode> definitions) {
    analysed =
        definitions.stream()
            .filter(each -> each.kind() != CXCursor_Constructor)
            .map(each -> identity(each.cursor()))
            .collect(Collectors.toSet());
  }

  private static String identity(CXCursor function) {
    return clang_getCursorUSR(function).getString();
  }

  /** The keywords of a transfer of control that graphs do not model, if a definition has one. */
  static Optional<String> unmodelled(AstNode definition, String text) {
    return UNMODELLED
        .matcher(text)
        .region(definition.start(), definition.end())
        .results()
        .map(MatchResult::group)
        .findFirst();
  }

  /** The text before a body. */
  static String head(String code) {
    return code.replaceFirst("(?s)\\s*\\{.*", "");
  }

  /** The lambdas and the methods of local classes below a node, at any depth. */
  static List<AstNode> nestedFunctions(AstNode node) {
    List<AstNode> found = new ArrayList<>();
    for (AstNode child : node.children()) {
      boolean function = child.kind() == CXCursor_LambdaExpr || Cursors.isFunction(child.kind());
      if (function && !CppSyntax.code(child).isEmpty()) {
        found.add(child);
      }
      found.addAll(nestedFunctions(child));
    }
    return found;
  }

  /**
   * Whether an expression or declaration may throw in code that no graph shows. Its operands do not
   * count. True where libclang may hide a call.
   */
  boolean mayThrow(AstNode node) {
    return switch (node.kind()) {
      case CXCursor_CallExpr -> calleeMayThrow(node.referenced());
      case CXCursor_CXXNewExpr,
          CXCursor_CXXDynamicCastExpr,
          CXCursor_CXXTypeidExpr,
          CXCursor_LambdaExpr, // copies its captures
          CXCursor_UnexposedDecl -> // a structured binding
          true;
      case CXCursor_UnexposedExpr -> node.children().size() != 1; // a default argument, for one
      case CXCursor_InitListExpr -> hasCode(node.type());
      case CXCursor_VarDecl ->
          hasCode(node.type())
              || (clang_Cursor_hasVarDeclGlobalStorage(node.cursor()) != 0
                  && Syntax.holds(node, CppFlow::isCall));
      default -> clang_isExpression(node.kind()) != 0 && isDependent(node.type());
    };
  }

  private boolean calleeMayThrow(CXCursor callee) {
    if (!Cursors.isFunction(callee.kind())) {
      return true;
    }
    int specification = clang_getCursorExceptionSpecificationType(callee);
    return specification != CXCursor_ExceptionSpecificationKind_BasicNoexcept
        && specification != CXCursor_ExceptionSpecificationKind_DynamicNone
        && specification != CXCursor_ExceptionSpecificationKind_NoThrow
        && !isOfCLibrary(callee)
        && (clang_CXXMethod_isVirtual(callee) != 0 || !analysed.contains(identity(callee)));
  }

  /** Only the identity of a C++ function has its parameters. Two functions of C call back. */
  private static boolean isOfCLibrary(CXCursor function) {
    String identity = identity(function);
    return identity.startsWith("c:@F@__builtin_")
        || (Cursors.inSystemHeader(function) && identity.matches("c:@F@(?!qsort|bsearch)\\w+"));
  }

  private static boolean isCall(AstNode node) {
    return node.kind() == CXCursor_CallExpr || node.kind() == CXCursor_CXXNewExpr;
  }

  /** Whether building or destroying a value of a type may run a function. */
  private static boolean hasCode(CXType type) {
    return clang_getCanonicalType(type).kind() != CXType_LValueReference
        && clang_isPODType(type) == 0;
  }

  /** Any operator may be a call then. The type of a method's name is not exposed either. */
  private static boolean isDependent(CXType type) {
    CXType canonical = clang_getCanonicalType(type);
    return canonical.kind() == CXType_Dependent
        || (canonical.kind() == CXType_Unexposed
            && !clang_getTypeSpelling(canonical).getString().startsWith("<b"));
  }
}
