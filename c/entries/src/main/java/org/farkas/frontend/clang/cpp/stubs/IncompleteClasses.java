package org.farkas.frontend.clang.cpp.stubs;

import static org.bytedeco.llvm.global.clang.CXCursor_ClassDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_Constructor;
import static org.bytedeco.llvm.global.clang.CXCursor_Destructor;
import static org.bytedeco.llvm.global.clang.CXCursor_FieldDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_UnionDecl;
import static org.bytedeco.llvm.global.clang.CXType_Record;
import static org.bytedeco.llvm.global.clang.clang_getTypeDeclaration;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.ast.Cursors;
import org.farkas.frontend.clang.cpp.declared.CppClasses;
import org.farkas.frontend.clang.cpp.declared.CppNames;
import org.farkas.frontend.clang.cpp.declared.CppTypes;
import org.jspecify.annotations.NullMarked;

/**
 * Gives empty definitions to the classes that only other files define, where a stub cannot be
 * compiled without them. The usual case is the pimpl idiom.
 */
@NullMarked
final class IncompleteClasses {
  private IncompleteClasses() {}

  /** Adds the definitions that a stub needs to the declarations, and returns their keys. */
  static Set<String> define(StubShape shape, CppClasses classes, Map<String, String> declarations) {
    List<CXType> owned = new ArrayList<>(shape.parameters());
    owned.add(shape.result());
    if (shape.is(CXCursor_Constructor) || shape.is(CXCursor_Destructor)) {
      classes.own(shape.owner().orElseThrow(), CXCursor_FieldDecl).stream()
          .map(each -> each.canonicalType())
          .forEach(owned::add);
    }
    Set<String> keys = new HashSet<>();
    for (CXType each : owned.stream().flatMap(IncompleteClasses::within).toList()) {
      String name = CppNames.unqualified(each);
      String key = "class " + name.replace("::", ".");
      String kind =
          switch (clang_getTypeDeclaration(each).kind()) {
            case CXCursor_ClassDecl -> "class";
            case CXCursor_UnionDecl -> "union";
            default -> "struct";
          };
      declarations.put(key, "%s %s {};\n".formatted(kind, name));
      keys.add(key);
    }
    return keys;
  }

  /** The incomplete classes whose objects a value of this type destroys. */
  private static Stream<CXType> within(CXType type) {
    if (type.kind() != CXType_Record) {
      return Stream.empty();
    }
    if (CppTypes.template(type).matches("std::(unique_ptr|vector|list|deque|(unordered_)?map)")) {
      return CppTypes.arguments(type).stream().flatMap(IncompleteClasses::within);
    }
    boolean incomplete =
        !Cursors.isDefined(clang_getTypeDeclaration(type))
            && CppNames.unqualified(type).matches("(?!std::)[\\w:]+");
    return incomplete ? Stream.of(type) : Stream.empty();
  }
}
