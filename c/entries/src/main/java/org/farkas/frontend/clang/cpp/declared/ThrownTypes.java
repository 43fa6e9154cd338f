package org.farkas.frontend.clang.cpp.declared;

import static org.bytedeco.llvm.global.clang.CXCursor_CXXBaseSpecifier;
import static org.bytedeco.llvm.global.clang.CXCursor_CXXCatchStmt;
import static org.bytedeco.llvm.global.clang.CXCursor_CXXThrowExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_Constructor;
import static org.bytedeco.llvm.global.clang.CXCursor_UsingDeclaration;
import static org.bytedeco.llvm.global.clang.CXCursor_VarDecl;
import static org.bytedeco.llvm.global.clang.CXType_Record;
import static org.bytedeco.llvm.global.clang.clang_getCanonicalType;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.ast.AstNode;
import org.jspecify.annotations.NullMarked;

/** The types of exceptions that tests of a file can expect by name, and that its stubs throw. */
@NullMarked
public final class ThrownTypes {
  private static final int MOST_CAUGHT = 6;

  /** The number of classes above each type; a handler of a base class would hide a later one. */
  private final Map<String, Integer> depths = new LinkedHashMap<>();

  /** For each handler, an expression that it catches. */
  private final Set<String> caught = new LinkedHashSet<>();

  private final PlainTypes types;
  private boolean handles;

  public ThrownTypes(PlainTypes types) {
    this.types = types;
  }

  /** Adds the type of a {@code throw} expression or handler; other nodes are ignored. */
  public void look(AstNode node) {
    if (node.kind() == CXCursor_CXXCatchStmt) {
      handles = true;
      AstNode first = node.child(0);
      (first.kind() == CXCursor_VarDecl
              ? example(CppTypes.referred(first.canonicalType()))
              : Optional.of("'?'"))
          .ifPresent(caught::add);
    }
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

  /** A value of a type, if it can be made from zeros and a text. */
  private Optional<String> example(CXType type) {
    String name = CppNames.unqualified(type);
    if (types.number(type).isPresent()) {
      return Optional.of("static_cast<%s>(0)".formatted(name));
    }
    if (type.kind() != CXType_Record || !PlainTypes.nameable(type) || CppClasses.isAbstract(type)) {
      return Optional.empty();
    }
    List<AstNode> members = types.members(type);
    List<AstNode> constructors =
        members.stream().filter(each -> each.kind() == CXCursor_Constructor).toList();
    if (constructors.isEmpty()) {
      boolean inherits = members.stream().anyMatch(it -> it.kind() == CXCursor_UsingDeclaration);
      return Optional.of(name + (inherits ? "(\"stub\")" : "()"));
    }
    return constructors.stream()
        .filter(each -> CppNames.isPublic(each.cursor()) && CppClasses.isAvailable(each))
        .map(each -> CppTypes.parameters(each.cursor()).stream().map(this::argument).toList())
        .filter(arguments -> !arguments.contains(""))
        .map(arguments -> "%s(%s)".formatted(name, String.join(", ", arguments)))
        .findFirst();
  }

  private String argument(CXType type) {
    CXType value = CppTypes.referred(type);
    if (CppTypes.text(value).isPresent() || CppNames.of(value).equals("const char *")) {
      return "\"stub\"";
    }
    return types.number(value).flatMap(_ -> example(value)).orElse("");
  }

  /** What stubs may throw; empty if the file has no handler. */
  public Optional<List<String>> caught() {
    return Optional.of(caught.stream().limit(MOST_CAUGHT).toList()).filter(_ -> handles);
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
  public List<String> all() {
    return depths.entrySet().stream()
        .sorted(Map.Entry.<String, Integer>comparingByValue().reversed())
        .map(Map.Entry::getKey)
        .toList();
  }
}
