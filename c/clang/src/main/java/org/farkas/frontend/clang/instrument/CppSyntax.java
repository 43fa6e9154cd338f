package org.farkas.frontend.clang.instrument;

import static org.bytedeco.llvm.global.clang.CXCursor_CXXConstCastExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_CXXDynamicCastExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_CXXFunctionalCastExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_CXXReinterpretCastExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_CXXStaticCastExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_CXXTypeidExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_ConceptSpecializationExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_Constructor;
import static org.bytedeco.llvm.global.clang.CXCursor_DeclRefExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_FieldDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_ParmDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_RequiresExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_StructDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_TypeAliasDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_UnexposedExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_UnionDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_VarDecl;
import static org.bytedeco.llvm.global.clang.clang_isExpression;
import static org.bytedeco.llvm.global.clang.clang_isReference;
import static org.bytedeco.llvm.global.clang.clang_isStatement;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.Expressions;
import org.jspecify.annotations.NullMarked;

/** The parts of C++ statements and expressions, where libclang shows them otherwise than in C. */
@NullMarked
public final class CppSyntax {
  private static final Pattern COMPILE_TIME =
      Pattern.compile("if\\s*(constexpr|!?\\s*consteval)\\b");
  private static final Pattern ELSE = Pattern.compile("(?m)^[^#]*\\belse\\b");

  private CppSyntax() {}

  /** Whether the compiler decides an {@code if}. */
  public static boolean compileTime(AstNode statement, String text) {
    return COMPILE_TIME.matcher(text).region(statement.start(), text.length()).lookingAt();
  }

  /** The index of the first branch of an {@code if}; the condition stands before it. */
  public static int firstBranch(AstNode statement, String text) {
    int last = statement.children().size() - 1;
    boolean both =
        last > 0
            && ELSE.matcher(
                    text.substring(statement.child(last - 1).end(), statement.child(last).start()))
                .find();
    return both ? last - 1 : last;
  }

  /** Whether the condition of a statement is a declaration, as in {@code while (T x = e)}. */
  static boolean declaresCondition(AstNode statement) {
    return statement.children().stream().anyMatch(each -> each.kind() == CXCursor_VarDecl);
  }

  /** Whether the labels of a switch have the same values in all instances of its template. */
  static boolean concreteSwitch(AstNode statement) {
    AstNode operand = statement.child(statement.children().size() - 2);
    return (Expressions.integer(operand) || CaseLabels.first(statement).isPresent())
        && CaseLabels.of(statement).allMatch(it -> CaseLabels.value(it).isPresent());
  }

  /** The children that may be evaluated at run time, if these are not all of them. */
  public static Optional<List<AstNode>> evaluated(AstNode node) {
    return switch (node.kind()) {
      case CXCursor_DeclRefExpr,
          CXCursor_TypeAliasDecl,
          CXCursor_ParmDecl,
          CXCursor_FieldDecl,
          CXCursor_RequiresExpr,
          CXCursor_ConceptSpecializationExpr,
          CXCursor_CXXTypeidExpr ->
          Optional.of(List.of());
      case CXCursor_CXXStaticCastExpr,
          CXCursor_CXXReinterpretCastExpr,
          CXCursor_CXXConstCastExpr,
          CXCursor_CXXDynamicCastExpr,
          CXCursor_CXXFunctionalCastExpr ->
          Optional.of(List.of(node.lastChild()));
      case CXCursor_StructDecl, CXCursor_UnionDecl, CXCursor_UnexposedExpr ->
          Optional.of(node.children());
      default -> Optional.empty();
    };
  }

  /** The body of a function, after the initialisers if it is a constructor. */
  public static List<AstNode> code(AstNode function) {
    List<AstNode> code = new ArrayList<>();
    int previous = 0;
    for (AstNode child : function.children()) {
      boolean initialiser =
          function.kind() == CXCursor_Constructor
              && clang_isExpression(child.kind()) != 0
              && clang_isReference(previous) != 0;
      if (initialiser || clang_isStatement(child.kind()) != 0) {
        code.add(child);
      }
      previous = child.kind();
    }
    return code;
  }
}
