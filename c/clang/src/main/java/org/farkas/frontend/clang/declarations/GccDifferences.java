package org.farkas.frontend.clang.declarations;

import static org.bytedeco.llvm.global.clang.CXBinaryOperator_Add;
import static org.bytedeco.llvm.global.clang.CXBinaryOperator_Div;
import static org.bytedeco.llvm.global.clang.CXBinaryOperator_GE;
import static org.bytedeco.llvm.global.clang.CXBinaryOperator_GT;
import static org.bytedeco.llvm.global.clang.CXBinaryOperator_LE;
import static org.bytedeco.llvm.global.clang.CXBinaryOperator_LT;
import static org.bytedeco.llvm.global.clang.CXBinaryOperator_Mul;
import static org.bytedeco.llvm.global.clang.CXBinaryOperator_Rem;
import static org.bytedeco.llvm.global.clang.CXBinaryOperator_Shl;
import static org.bytedeco.llvm.global.clang.CXBinaryOperator_Sub;
import static org.bytedeco.llvm.global.clang.CXCursor_BinaryOperator;
import static org.bytedeco.llvm.global.clang.CXCursor_DeclRefExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_MemberRefExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_ParenExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_UnaryOperator;
import static org.bytedeco.llvm.global.clang.CXType_Int;
import static org.bytedeco.llvm.global.clang.CXUnaryOperator_Minus;
import static org.bytedeco.llvm.global.clang.CXUnaryOperator_Not;
import static org.bytedeco.llvm.global.clang.clang_getCursorBinaryOperatorKind;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.BuildDependences;
import org.farkas.frontend.clang.ast.Expressions;
import org.farkas.frontend.clang.driver.BuildToolchain;
import org.farkas.source.BuildDependence;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the functions in which the standard leaves a choice, and gcc is known to take another one
 * than clang. It finds none if clang builds the project.
 */
@NullMarked
public final class GccDifferences {
  /** From this version on, gcc gives enumerators the types that clang does. */
  private static final int GCC_WITH_C23_ENUMERATORS = 13;

  /** The operators whose results may not fit the width of a bit-field. */
  private static final Set<Integer> OVERFLOWING =
      Set.of(
          CXBinaryOperator_Add, CXBinaryOperator_Sub, CXBinaryOperator_Mul, CXBinaryOperator_Shl);

  /** The operators for which the sign of a type matters. */
  private static final Set<Integer> SIGN_SENSITIVE =
      Set.of(
          CXBinaryOperator_Sub,
          CXBinaryOperator_Div,
          CXBinaryOperator_Rem,
          CXBinaryOperator_LT,
          CXBinaryOperator_GT,
          CXBinaryOperator_LE,
          CXBinaryOperator_GE);

  private final boolean applies;
  private final boolean cpp;
  private final boolean oldEnumerators;
  private final OrderConflicts order;
  private final List<BuildDependence> found = new ArrayList<>();

  public GccDifferences(BuildToolchain toolchain) {
    this.applies = toolchain.isGcc();
    this.cpp = toolchain.language() == Language.CPP;
    String version = toolchain.macros().getOrDefault("__GNUC__", "");
    this.oldEnumerators =
        version.matches("\\d{1,4}") && Integer.parseInt(version) < GCC_WITH_C23_ENUMERATORS;
    this.order = new OrderConflicts(cpp);
  }

  /** Takes each node of the functions. */
  public void look(AstNode node) {
    if (applies) {
      construct(node).flatMap(text -> BuildDependences.around(node, text)).ifPresent(found::add);
    }
  }

  public List<BuildDependence> all() {
    return found;
  }

  private Optional<String> construct(AstNode node) {
    if (order.isAt(node)) {
      return Optional.of("the order of evaluation");
    }
    if (cpp || (node.kind() != CXCursor_BinaryOperator && node.kind() != CXCursor_UnaryOperator)) {
      return Optional.empty();
    }
    if (isOneOf(node, OVERFLOWING) && operands(node).stream().anyMatch(this::isWideBitField)) {
      return Optional.of("arithmetic on a bit-field that is wider than int");
    }
    // Gcc computes in int only if no operand has another type there.
    boolean signedInGcc =
        oldEnumerators
            && isOneOf(node, SIGN_SENSITIVE)
            && operands(node).stream().anyMatch(this::isIntOnlyInGcc)
            && operands(node).stream()
                .allMatch(it -> isIntOnlyInGcc(it) || it.canonicalTypeKind() == CXType_Int);
    return Optional.of("the type of an enumerator").filter(_ -> signedInGcc);
  }

  /** Negation and complement count for both sets. */
  private static boolean isOneOf(AstNode node, Set<Integer> operators) {
    return node.kind() == CXCursor_BinaryOperator
        ? operators.contains(clang_getCursorBinaryOperatorKind(node.cursor()))
        : node.unary(CXUnaryOperator_Minus) || node.unary(CXUnaryOperator_Not);
  }

  private static List<AstNode> operands(AstNode node) {
    return node.children().stream().map(GccDifferences::unconverted).toList();
  }

  private static AstNode unconverted(AstNode node) {
    return node.kind() == CXCursor_ParenExpr || Expressions.implicitCast(node)
        ? unconverted(node.child(0))
        : node;
  }

  private boolean isWideBitField(AstNode operand) {
    return operand.kind() == CXCursor_MemberRefExpr && WideBitFields.usedIn(operand);
  }

  private boolean isIntOnlyInGcc(AstNode operand) {
    return operand.kind() == CXCursor_DeclRefExpr
        && WideEnumerators.usedIn(operand)
        && operand.integerValue().filter(it -> it == it.intValue()).isPresent();
  }
}
