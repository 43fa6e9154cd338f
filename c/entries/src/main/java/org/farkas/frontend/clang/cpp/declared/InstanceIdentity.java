package org.farkas.frontend.clang.cpp.declared;

import static org.bytedeco.llvm.global.clang.CXLinkage_External;
import static org.bytedeco.llvm.global.clang.CXType_ConstantArray;
import static org.bytedeco.llvm.global.clang.CXType_Enum;
import static org.bytedeco.llvm.global.clang.CXType_FunctionProto;
import static org.bytedeco.llvm.global.clang.CXType_LValueReference;
import static org.bytedeco.llvm.global.clang.CXType_Pointer;
import static org.bytedeco.llvm.global.clang.CXType_RValueReference;
import static org.bytedeco.llvm.global.clang.CXType_Record;
import static org.bytedeco.llvm.global.clang.clang_Cursor_getMangling;
import static org.bytedeco.llvm.global.clang.clang_Location_isInSystemHeader;
import static org.bytedeco.llvm.global.clang.clang_Type_getNumTemplateArguments;
import static org.bytedeco.llvm.global.clang.clang_getArrayElementType;
import static org.bytedeco.llvm.global.clang.clang_getCursorLinkage;
import static org.bytedeco.llvm.global.clang.clang_getCursorLocation;
import static org.bytedeco.llvm.global.clang.clang_getPointeeType;
import static org.bytedeco.llvm.global.clang.clang_getPresumedLocation;
import static org.bytedeco.llvm.global.clang.clang_getResultType;
import static org.bytedeco.llvm.global.clang.clang_getTypeDeclaration;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.bytedeco.llvm.clang.CXCursor;
import org.bytedeco.llvm.clang.CXSourceLocation;
import org.bytedeco.llvm.clang.CXString;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.base.ContentHash;
import org.farkas.frontend.clang.ast.Cursors;
import org.farkas.source.CppFunction;
import org.jspecify.annotations.NullMarked;

/**
 * Names an instance of a template so that the files of a project can tell whether they share it.
 */
@NullMarked
public final class InstanceIdentity {
  private final Set<String> parts = new LinkedHashSet<>();

  private final Set<String> seen = new HashSet<>();

  private InstanceIdentity() {}

  /** Two programs of a project may give different classes one name, so their places count too. */
  public static String of(CXCursor function) {
    InstanceIdentity identity = new InstanceIdentity();
    identity.parts.add(clang_Cursor_getMangling(function).getString());
    for (CXCursor scope : Cursors.scopes(function)) {
      identity.add(CppTypes.of(scope));
    }
    TemplateArguments.types(function).forEach(identity::add);
    boolean local = clang_getCursorLinkage(function) != CXLinkage_External;
    return (local ? CppFunction.Instance.LOCAL : "")
        + new ContentHash().add(List.copyOf(identity.parts));
  }

  private void add(CXType type) {
    switch (type.kind()) {
      case CXType_Pointer, CXType_LValueReference, CXType_RValueReference ->
          add(clang_getPointeeType(type));
      case CXType_ConstantArray -> add(clang_getArrayElementType(type));
      case CXType_FunctionProto -> {
        add(clang_getResultType(type));
        CppTypes.parameters(type).forEach(this::add);
      }
      case CXType_Record, CXType_Enum -> addDeclared(type);
      default -> {}
    }
  }

  private void addDeclared(CXType type) {
    if (!seen.add(CppNames.unqualified(type))) {
      return;
    }
    int arguments = clang_Type_getNumTemplateArguments(type);
    CppTypes.arguments(type).forEach(this::add);
    CXSourceLocation where = clang_getCursorLocation(clang_getTypeDeclaration(type));
    if (arguments < 0 && clang_Location_isInSystemHeader(where) == 0) {
      try (CXString file = new CXString()) {
        int[] line = new int[1];
        clang_getPresumedLocation(where, file, line, new int[1]);
        parts.add(file.getString().replaceFirst(".*/", "") + ":" + line[0]);
      }
    }
  }
}
