package org.farkas.frontend.clang.cpp.declared;

import static org.bytedeco.llvm.global.clang.CXType_Record;
import static org.bytedeco.llvm.global.clang.clang_getCursorSemanticParent;
import static org.bytedeco.llvm.global.clang.clang_getTypeDeclaration;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bytedeco.llvm.clang.CXCursor;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.ast.AstNode;
import org.jspecify.annotations.NullMarked;

/**
 * A public method that returns an object of a class which tests cannot name, such as {@code begin}
 * for a private iterator. Tests hold the result in an {@code auto} variable.
 *
 * @param owner the class of the method, which tests can name
 */
@NullMarked
public record ClassSource(CXType owner, AstNode method) {
  /** Looks in the classes around the type, and around its private template arguments. */
  public static Optional<ClassSource> of(CXType type, CppClasses classes, PlainTypes types) {
    String name = CppNames.unqualified(type);
    return around(type, types)
        .flatMap(
            owner ->
                classes.publicMethods(owner).stream()
                    .filter(each -> CppNames.of(CppTypes.result(each.cursor())).equals(name))
                    .map(each -> new ClassSource(owner, each)))
        .filter(each -> each.parameters().stream().allMatch(it -> types.number(it).isPresent()))
        .filter(each -> !each.method().spelling().matches("c?r?end"))
        .min(Comparator.comparingInt(each -> each.parameters().size()));
  }

  private static Stream<CXType> around(CXType type, PlainTypes types) {
    if (type.kind() != CXType_Record || PlainTypes.accessible(type)) {
      return Stream.empty();
    }
    CXCursor scope = clang_getCursorSemanticParent(clang_getTypeDeclaration(type));
    Stream<CXType> outer =
        Stream.of(scope)
            .filter(each -> CppNames.isClass(each.kind()))
            .map(CppTypes::of)
            .flatMap(each -> types.isUsers(each) ? Stream.of(each) : around(each, types));
    return Stream.concat(
        outer, CppTypes.arguments(type).stream().flatMap(each -> around(each, types)));
  }

  private List<CXType> parameters() {
    return CppTypes.parameters(method.cursor()).stream().map(CppTypes::referred).toList();
  }

  /** A name for the class of the result. */
  public String spelling() {
    return "decltype(static_cast<%s%s *>(nullptr)->%s(%s))"
        .formatted(
            CppClasses.isConst(method) ? "const " : "",
            CppNames.unqualified(owner),
            method.spelling(),
            parameters().stream()
                .map(each -> "static_cast<%s>(0)".formatted(CppNames.unqualified(each)))
                .collect(Collectors.joining(", ")));
  }
}
