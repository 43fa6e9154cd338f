package org.farkas.frontend.clang.cpp;

import static org.bytedeco.llvm.global.clang.CXCursor_CXXBaseSpecifier;
import static org.bytedeco.llvm.global.clang.CXCursor_CXXThrowExpr;
import static org.bytedeco.llvm.global.clang.CXType_Record;
import static org.bytedeco.llvm.global.clang.clang_getCanonicalType;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.ast.AstNode;
import org.jspecify.annotations.NullMarked;

/** The types of exceptions that tests of a file can expect by name. */
@NullMarked
final class ThrownTypes {
  /** The number of classes above each type; a handler of a base class would hide a later one. */
  private final Map<String, Integer> depths = new LinkedHashMap<>();

  private final PlainTypes types;

  ThrownTypes(PlainTypes types) {
    this.types = types;
  }

  /** Adds the type of a {@code throw} expression; other nodes are ignored. */
  void look(AstNode node) {
    if (node.kind() == CXCursor_CXXThrowExpr && !node.children().isEmpty()) {
      CXType type = clang_getCanonicalType(node.child(0).type());
      boolean named =
          type.kind() == CXType_Record
              ? PlainTypes.nameable(type)
              : types.read(type).filter(each -> !each.containsPointer()).isPresent();
      if (named) {
        depths.put(CppNames.unqualified(type), depth(type));
      }
    }
  }

  private int depth(CXType type) {
    return clang_getCanonicalType(type).kind() != CXType_Record
        ? 0
        : types.members(type).stream()
            .filter(each -> each.kind() == CXCursor_CXXBaseSpecifier)
            .mapToInt(each -> 1 + depth(each.type()))
            .max()
            .orElse(0);
  }

  /** Derived classes come before their bases. */
  List<String> all() {
    return depths.entrySet().stream()
        .sorted(Map.Entry.<String, Integer>comparingByValue().reversed())
        .map(Map.Entry::getKey)
        .toList();
  }
}
