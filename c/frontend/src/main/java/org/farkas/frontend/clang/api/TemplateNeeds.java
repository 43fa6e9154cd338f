package org.farkas.frontend.clang.api;

import static org.bytedeco.llvm.global.clang.CXCursor_ArraySubscriptExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_CXXForRangeStmt;
import static org.bytedeco.llvm.global.clang.CXCursor_CallExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_CompoundStmt;
import static org.bytedeco.llvm.global.clang.CXCursor_DeclRefExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_OverloadedDeclRef;
import static org.bytedeco.llvm.global.clang.CXCursor_ParmDecl;
import static org.bytedeco.llvm.global.clang.CXType_Record;
import static org.bytedeco.llvm.global.clang.clang_equalCursors;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bytedeco.llvm.clang.CXCursor;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.DependentMembers;
import org.farkas.frontend.clang.ast.Syntax;
import org.farkas.frontend.clang.cpp.declared.CppNames;
import org.farkas.frontend.clang.cpp.declared.CppTypes;
import org.jspecify.annotations.NullMarked;

/** What the body of a function template does with a parameter, which shows the type that fits. */
@NullMarked
sealed interface TemplateNeeds {
  /** The body calls it. The signature is that of a function, such as {@code int(int)}. */
  record Callable(String signature) implements TemplateNeeds {}

  /** The body walks through it, or uses it as a container. */
  record Range() implements TemplateNeeds {}

  /** By the positions of the function's parameters. One that is only passed on has no entry. */
  static Map<Integer, TemplateNeeds> of(AstNode template) {
    AstNode definition = template.definition().orElse(template);
    List<AstNode> parameters =
        definition.children().stream().filter(it -> it.kind() == CXCursor_ParmDecl).toList();
    Map<Integer, TemplateNeeds> needs = new HashMap<>();
    for (int i = 0; i < parameters.size(); i++) {
      int position = i;
      CXCursor parameter = parameters.get(i).cursor();
      if (bareParameter(CppTypes.of(parameter)).isPresent()) {
        Syntax.descendants(definition)
            .filter(
                it ->
                    it.kind() == CXCursor_DeclRefExpr
                        && clang_equalCursors(it.referenced(), parameter) != 0)
            .flatMap(it -> ofUse(forwarded(it)).stream())
            .findFirst()
            .ifPresent(it -> needs.put(position, it));
      }
    }
    return needs;
  }

  /** The position of the template's parameter that a type is, or refers to. */
  static Optional<Integer> bareParameter(CXType type) {
    Matcher name =
        Pattern.compile("type-parameter-\\d+-(\\d+)")
            .matcher(CppNames.unqualified(CppTypes.referred(type)));
    return name.matches() ? Optional.of(Integer.valueOf(name.group(1))) : Optional.empty();
  }

  /** Whether a method's name shows that its object is a container. */
  static boolean isOfRange(String method) {
    return method.matches("c?begin|size|empty");
  }

  /** The use, with parentheses and a call of {@code std::forward} around it. */
  private static AstNode forwarded(AstNode use) {
    AstNode whole = Syntax.parenthesised(use);
    return isFirstArgumentOf("forward", whole) ? Syntax.parenthesised(whole.parent()) : whole;
  }

  /** In a template, an operator that may be overloaded has the kind of a call too. */
  static boolean isCall(AstNode node) {
    return node.kind() == CXCursor_CallExpr
        && !node.children().isEmpty()
        && !node.spelling().startsWith("operator")
        && node.children().stream()
            .filter(it -> it.kind() == CXCursor_DeclRefExpr)
            .flatMap(it -> it.children().stream())
            .noneMatch(
                it ->
                    it.kind() == CXCursor_OverloadedDeclRef
                        && it.spelling().startsWith("operator"));
  }

  private static boolean isFirstArgumentOf(String function, AstNode use) {
    return use.parent().kind() == CXCursor_CallExpr
        && use.index() == 1
        && Syntax.holds(
            use.parent().child(0),
            it -> it.kind() == CXCursor_OverloadedDeclRef && it.spelling().equals(function));
  }

  private static Optional<TemplateNeeds> ofUse(AstNode use) {
    AstNode parent = use.parent();
    if ((isCall(parent) && use.index() == 0) || isFirstArgumentOf("invoke", use)) {
      return Optional.of(
          new Callable(
              parent.children().stream()
                  .skip(use.index() + 1L)
                  .map(it -> argument(it.canonicalType()))
                  .collect(
                      Collectors.joining(
                          ", ",
                          parent.parent().kind() == CXCursor_CompoundStmt ? "void(" : "int(",
                          ")"))));
    }
    boolean isRange =
        parent.kind() == CXCursor_CXXForRangeStmt
            || (parent.kind() == CXCursor_ArraySubscriptExpr && use.index() == 0)
            || isFirstArgumentOf("begin", use)
            || DependentMembers.name(parent).filter(TemplateNeeds::isOfRange).isPresent();
    return isRange ? Optional.of(new Range()) : Optional.empty();
  }

  /** A type that depends on the template's arguments is a number in the first instance. */
  private static String argument(CXType type) {
    String name = ValueReader.spelled(type);
    if (CppTypes.isDependent(type)
        || name.startsWith("<")
        || name.contains("[")
        || name.contains("auto")
        || !CppTypes.isSpellable(type)) {
      return "int";
    }
    return type.kind() == CXType_Record ? "const " + name + " &" : name;
  }
}
