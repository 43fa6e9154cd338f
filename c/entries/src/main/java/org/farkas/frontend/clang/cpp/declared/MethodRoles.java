package org.farkas.frontend.clang.cpp.declared;

import static org.bytedeco.llvm.global.clang.CXCursor_CStyleCastExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_CXXFinalAttr;
import static org.bytedeco.llvm.global.clang.CXCursor_CXXMethod;
import static org.bytedeco.llvm.global.clang.CXCursor_CXXOverrideAttr;
import static org.bytedeco.llvm.global.clang.CXCursor_CXXThisExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_CallExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_CompoundStmt;
import static org.bytedeco.llvm.global.clang.CXCursor_DeclRefExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_EnumConstantDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_FieldDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_MemberRefExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_ReturnStmt;
import static org.bytedeco.llvm.global.clang.clang_CXXMethod_isPureVirtual;
import static org.bytedeco.llvm.global.clang.clang_CXXMethod_isStatic;
import static org.bytedeco.llvm.global.clang.clang_CXXMethod_isVirtual;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.Syntax;
import org.jspecify.annotations.NullMarked;

/** Recognises the methods whose stubs or overrides tests need. */
@NullMarked
public record MethodRoles(CppClasses classes) {
  /**
   * The virtual methods whose default only returns a constant. Code that tests their results needs
   * a derived class.
   */
  public List<AstNode> hooks(CXType type) {
    List<AstNode> methods = classes.inHierarchy(type, CXCursor_CXXMethod).toList();
    Map<String, List<AstNode>> byName =
        methods.stream()
            .collect(
                Collectors.groupingBy(AstNode::spelling, LinkedHashMap::new, Collectors.toList()));
    return byName.values().stream()
        .filter(all -> isHook(all.getFirst()))
        .filter(all -> all.stream().map(CppClasses::overridable).distinct().count() == 1)
        .map(List::getFirst)
        .toList();
  }

  private static boolean isHook(AstNode method) {
    if (clang_CXXMethod_isVirtual(method.cursor()) == 0
        || clang_CXXMethod_isPureVirtual(method.cursor()) != 0
        || method.children().stream()
            .anyMatch(
                each ->
                    each.kind() == CXCursor_CXXFinalAttr
                        || each.kind() == CXCursor_CXXOverrideAttr)) {
      return false;
    }
    List<AstNode> body =
        method.definition().stream()
            .flatMap(each -> each.children().stream())
            .filter(each -> each.kind() == CXCursor_CompoundStmt)
            .flatMap(each -> each.children().stream())
            .filter(each -> each.kind() != CXCursor_CStyleCastExpr) // as in (void)unused
            .toList();
    return body.size() == 1
        && body.getFirst().kind() == CXCursor_ReturnStmt
        && !body.getFirst().children().isEmpty()
        && Syntax.descendants(body.getFirst())
            .noneMatch(
                each ->
                    each.kind() == CXCursor_CallExpr
                        || each.kind() == CXCursor_MemberRefExpr
                        || each.kind() == CXCursor_CXXThisExpr
                        || (each.kind() == CXCursor_DeclRefExpr
                            && each.referenced().kind() != CXCursor_EnumConstantDecl));
  }

  /**
   * The member that a method like {@code setSize(int)} probably assigns to, if another file defines
   * the method.
   */
  public Optional<AstNode> memberOfSetter(AstNode method) {
    List<CXType> parameters = CppTypes.parameters(method.cursor());
    if (!method.spelling().startsWith("set")
        || parameters.size() != 1
        || method.definition().isPresent()
        || CppClasses.isConst(method)
        || clang_CXXMethod_isStatic(method.cursor()) != 0
        || clang_CXXMethod_isPureVirtual(method.cursor()) != 0) {
      return Optional.empty();
    }
    CXType given = CppTypes.referred(parameters.getFirst());
    String property = method.spelling().substring("set".length()).replace("_", "");
    return classes.own(CppTypes.owner(method.cursor()), CXCursor_FieldDecl).stream()
        .filter(
            each -> each.spelling().replaceAll("^m(_|(?=[A-Z]))|_", "").equalsIgnoreCase(property))
        .filter(each -> CppNames.of(each.canonicalType()).equals(CppNames.unqualified(given)))
        .filter(_ -> classes.types.number(given).isPresent() || CppTypes.text(given).isPresent())
        .findFirst();
  }
}
