package org.farkas.frontend.clang.constants;

import static org.bytedeco.llvm.global.clang.CXCursor_BinaryOperator;
import static org.bytedeco.llvm.global.clang.CXCursor_CharacterLiteral;
import static org.bytedeco.llvm.global.clang.CXCursor_ClassTemplate;
import static org.bytedeco.llvm.global.clang.CXCursor_ClassTemplatePartialSpecialization;
import static org.bytedeco.llvm.global.clang.CXCursor_ConditionalOperator;
import static org.bytedeco.llvm.global.clang.CXCursor_DeclRefExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_TypeRef;
import static org.bytedeco.llvm.global.clang.CXCursor_VarDecl;
import static org.bytedeco.llvm.global.clang.CXUnaryOperator_Minus;
import static org.bytedeco.llvm.global.clang.CX_CXXPrivate;
import static org.bytedeco.llvm.global.clang.CX_CXXProtected;
import static org.bytedeco.llvm.global.clang.clang_Cursor_isNull;
import static org.bytedeco.llvm.global.clang.clang_EnumDecl_isScoped;
import static org.bytedeco.llvm.global.clang.clang_getCXXAccessSpecifier;
import static org.bytedeco.llvm.global.clang.clang_getCanonicalType;
import static org.bytedeco.llvm.global.clang.clang_getCursorType;
import static org.bytedeco.llvm.global.clang.clang_getEnumDeclIntegerType;
import static org.bytedeco.llvm.global.clang.clang_getSpecializedCursorTemplate;
import static org.bytedeco.llvm.global.clang.clang_getTypeDeclaration;
import static org.bytedeco.llvm.global.clang.clang_getTypeSpelling;
import static org.bytedeco.llvm.global.clang.clang_isConstQualifiedType;
import static org.bytedeco.llvm.global.clang.clang_isCursorDefinition;

import java.math.BigInteger;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.bytedeco.llvm.clang.CXCursor;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.Cursors;
import org.farkas.frontend.clang.ast.Expressions;
import org.farkas.frontend.clang.ast.OriginalText;
import org.farkas.source.constants.ConstantUse;
import org.farkas.source.constants.ConstantUse.Role;
import org.jspecify.annotations.NullMarked;

/** Reads a constant expression: its value, and its name if code after the file can use that. */
@NullMarked
final class ConstantNames {
  /** Macros without a capital letter may be words of the tests; leading underscores are private. */
  private static final Pattern MACRO = Pattern.compile("(?=.*[A-Z])[A-Za-z]\\w*");

  private final OriginalText original;
  private final boolean cpp;
  private final Map<String, BigInteger> values = new HashMap<>();
  private final Set<String> redefined = new HashSet<>();

  ConstantNames(OriginalText original, boolean cpp) {
    this.original = original;
    this.cpp = cpp;
  }

  /** Whether a name has stood for more than one value. */
  boolean isRedefined(String name) {
    return redefined.contains(name);
  }

  /** The use of an integer constant; empty for any other expression. */
  Optional<ConstantUse> read(AstNode expression, Role role) {
    AstNode node = expression;
    while (Expressions.implicitCast(node)) {
      node = node.child(0);
    }
    Optional<BigInteger> value =
        Expressions.integer(node) && isConstant(node) ? node.exactIntegerValue() : Optional.empty();
    if (value.isEmpty()) {
      return Optional.empty();
    }
    Optional<String> name = name(node);
    if (name.isEmpty() && !cpp) {
      name = PaddedSizes.name(node, value.get());
    }
    if (name.isPresent()) {
      if (!values.computeIfAbsent(name.get(), _ -> value.get()).equals(value.get())) {
        redefined.add(name.get());
      }
      return Optional.of(new ConstantUse(role, name.get(), false, value.get()));
    }
    Role plain = node.kind() == CXCursor_CharacterLiteral ? Role.CHARACTER : role;
    return wrapped(node, role)
        .filter(use -> use.value().equals(value.get()))
        .or(() -> Optional.of(new ConstantUse(plain, "", false, value.get())));
  }

  /** The constant in parentheses, or after a cast or a minus. */
  private Optional<ConstantUse> wrapped(AstNode node, Role role) {
    if (node.unary(CXUnaryOperator_Minus)) {
      return read(node.child(0), role)
          .filter(use -> !use.name().isEmpty())
          .map(use -> new ConstantUse(role, use.name(), !use.negated(), use.value().negate()));
    }
    return SlotReader.bare(node).equals(node) ? Optional.empty() : read(node.lastChild(), role);
  }

  private boolean isConstant(AstNode node) {
    return Expressions.constant(node) || (cpp && isConstantVariable(node));
  }

  /** Tests take constants by reference, and a static member may have no storage for that. */
  private static boolean isConstantVariable(AstNode node) {
    if (node.unary(CXUnaryOperator_Minus)) {
      return isConstantVariable(SlotReader.bare(node.child(0)));
    }
    if (node.kind() != CXCursor_DeclRefExpr || node.referenced().kind() != CXCursor_VarDecl) {
      return false;
    }
    CXCursor variable = node.referenced();
    return clang_isConstQualifiedType(clang_getCursorType(variable)) != 0
        && clang_isCursorDefinition(variable) != 0;
  }

  private Optional<String> name(AstNode node) {
    if (!isVisible(node)) {
      return Optional.empty();
    }
    if (node.kind() == CXCursor_DeclRefExpr) {
      return Optional.of(cpp ? asNumber(node.referenced()) : node.spelling());
    }
    // A macro that expands to 'a + b' without parentheses is no operand.
    boolean operand =
        node.kind() != CXCursor_BinaryOperator && node.kind() != CXCursor_ConditionalOperator;
    return operand
        ? Optional.of(original.ownText(node))
            .filter(MACRO.asMatchPredicate())
            .or(() -> original.definingMacro(node).filter(MACRO.asMatchPredicate()))
        : Optional.empty();
  }

  /** The enumerators of an {@code enum class} do not convert to numbers by themselves. */
  private static String asNumber(CXCursor constant) {
    String name = SlotReader.qualified(constant);
    CXCursor type = clang_getTypeDeclaration(clang_getCanonicalType(clang_getCursorType(constant)));
    if (clang_EnumDecl_isScoped(type) == 0) {
      return name;
    }
    CXType number = clang_getCanonicalType(clang_getEnumDeclIntegerType(type));
    return "static_cast<%s>(%s)".formatted(clang_getTypeSpelling(number).getString(), name);
  }

  /** Whether it refers to nothing that is local, private or part of a template. */
  private static boolean isVisible(AstNode node) {
    if (node.kind() == CXCursor_DeclRefExpr || node.kind() == CXCursor_TypeRef) {
      for (CXCursor scope : Cursors.scopes(node.referenced())) {
        int access = clang_getCXXAccessSpecifier(scope);
        if (SlotReader.isFunction(scope)
            || access == CX_CXXPrivate
            || access == CX_CXXProtected
            || scope.kind() == CXCursor_ClassTemplate
            || scope.kind() == CXCursor_ClassTemplatePartialSpecialization
            || clang_Cursor_isNull(clang_getSpecializedCursorTemplate(scope)) == 0) {
          return false;
        }
      }
    }
    return node.children().stream().allMatch(ConstantNames::isVisible);
  }
}
