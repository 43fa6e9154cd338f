package org.farkas.frontend.clang.cpp.declared;

import static org.bytedeco.llvm.global.clang.CXCursor_FieldDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_StructDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_UnionDecl;
import static org.bytedeco.llvm.global.clang.CXType_Record;
import static org.bytedeco.llvm.global.clang.clang_Cursor_isAnonymousRecordDecl;

import java.util.List;
import java.util.stream.Stream;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.ast.AstNode;
import org.jspecify.annotations.NullMarked;

/**
 * A public member of a union or structure without a name, as in the frame of a protocol.
 *
 * @param path from an object of the class around it, such as {@code data.bytes}
 */
@NullMarked
public record InnerMember(String path, AstNode field) {
  /** Those of a class and its public bases. */
  public static List<InnerMember> of(CXType type, CppClasses classes) {
    return classes.publicHierarchy(type).stream()
        .flatMap(each -> within(each, "", false, classes))
        .toList();
  }

  private static Stream<InnerMember> within(
      CXType type, String prefix, boolean unnamed, CppClasses classes) {
    Stream<InnerMember> anonymous =
        Stream.of(CXCursor_UnionDecl, CXCursor_StructDecl)
            .flatMap(kind -> classes.own(type, kind).stream())
            .filter(each -> clang_Cursor_isAnonymousRecordDecl(each.cursor()) != 0)
            .filter(each -> CppNames.isPublic(each.cursor()))
            .flatMap(each -> within(each.canonicalType(), prefix, true, classes));
    Stream<InnerMember> fields =
        classes.own(type, CXCursor_FieldDecl).stream()
            .filter(each -> CppNames.isPublic(each.cursor()) && each.spelling().matches("\\w+"))
            .flatMap(
                each -> {
                  CXType own = each.canonicalType();
                  String path = prefix + each.spelling();
                  if (own.kind() == CXType_Record && CppNames.of(own).endsWith(")")) {
                    return within(own, path + ".", true, classes);
                  }
                  return Stream.of(new InnerMember(path, each)).filter(_ -> unnamed);
                });
    return Stream.concat(anonymous, fields);
  }
}
