package org.farkas.frontend.clang.probes;

import static org.bytedeco.llvm.global.clang.CXCursor_ParmDecl;
import static org.bytedeco.llvm.global.clang.CXLinkage_External;
import static org.bytedeco.llvm.global.clang.CXLinkage_NoLinkage;
import static org.bytedeco.llvm.global.clang.clang_Cursor_hasVarDeclGlobalStorage;
import static org.bytedeco.llvm.global.clang.clang_getCursorLinkage;
import static org.bytedeco.llvm.global.clang.clang_getCursorLocation;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bytedeco.llvm.clang.CXCursor;
import org.farkas.frontend.clang.ast.Cursors;
import org.jspecify.annotations.NullMarked;

/**
 * A variable of the data-flow criteria: a named object or one of its fields. An array or a union is
 * one variable.
 *
 * @param object tells objects of the same name apart
 * @param path the object's name, then the names of fields
 */
@NullMarked
record Variable(String object, List<String> path, Storage storage) {
  enum Storage {
    LOCAL,
    PARAMETER,
    STATIC,
    EXTERNAL
  }

  static Variable of(CXCursor declaration) {
    String name = Cursors.name(declaration);
    int linkage = clang_getCursorLinkage(declaration);
    Storage storage;
    if (declaration.kind() == CXCursor_ParmDecl) {
      storage = Storage.PARAMETER;
    } else if (clang_Cursor_hasVarDeclGlobalStorage(declaration) == 0) {
      storage = Storage.LOCAL;
    } else {
      storage = linkage == CXLinkage_External ? Storage.EXTERNAL : Storage.STATIC;
    }
    String place =
        linkage == CXLinkage_NoLinkage ? "@" + clang_getCursorLocation(declaration).int_data() : "";
    return new Variable(name + place, List.of(name), storage);
  }

  String name() {
    return String.join(".", path);
  }

  boolean staticStorage() {
    return storage == Storage.STATIC || storage == Storage.EXTERNAL;
  }

  Variable field(String name) {
    return new Variable(object, Stream.concat(path.stream(), Stream.of(name)).toList(), storage);
  }

  /** The structures that hold it, and itself. */
  Stream<Variable> enclosing() {
    return IntStream.rangeClosed(1, path.size())
        .mapToObj(length -> new Variable(object, path.subList(0, length), storage));
  }

  boolean contains(Variable other) {
    return object.equals(other.object)
        && path.size() <= other.path.size()
        && path.equals(other.path.subList(0, path.size()));
  }

  boolean overlaps(Variable other) {
    return contains(other) || other.contains(this);
  }
}
