package org.farkas.frontend.clang.cpp.plan;

import static org.bytedeco.llvm.global.clang.CXCursor_CXXBaseSpecifier;
import static org.bytedeco.llvm.global.clang.CXCursor_UnionDecl;
import static org.bytedeco.llvm.global.clang.CXType_ConstantArray;
import static org.bytedeco.llvm.global.clang.CXType_FunctionProto;
import static org.bytedeco.llvm.global.clang.CXType_Pointer;
import static org.bytedeco.llvm.global.clang.CXType_Record;
import static org.bytedeco.llvm.global.clang.clang_CXXMethod_isStatic;
import static org.bytedeco.llvm.global.clang.clang_Cursor_getOffsetOfField;
import static org.bytedeco.llvm.global.clang.clang_Cursor_isBitField;
import static org.bytedeco.llvm.global.clang.clang_Cursor_isVariadic;
import static org.bytedeco.llvm.global.clang.clang_Type_getAlignOf;
import static org.bytedeco.llvm.global.clang.clang_Type_getSizeOf;
import static org.bytedeco.llvm.global.clang.clang_getArrayElementType;
import static org.bytedeco.llvm.global.clang.clang_getCursorDefinition;
import static org.bytedeco.llvm.global.clang.clang_getCursorSemanticParent;
import static org.bytedeco.llvm.global.clang.clang_getNumElements;
import static org.bytedeco.llvm.global.clang.clang_getOffsetOfBase;
import static org.bytedeco.llvm.global.clang.clang_getTypeDeclaration;
import static org.bytedeco.llvm.global.clang.clang_isVirtualBase;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bytedeco.llvm.clang.CXCursor;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.Cursors;
import org.farkas.frontend.clang.cpp.declared.CppNames;
import org.farkas.frontend.clang.cpp.declared.CppTypes;
import org.farkas.frontend.clang.cpp.declared.TemplateInstances;
import org.farkas.source.AnyState;
import org.farkas.source.CType;
import org.farkas.source.CppArgument;
import org.farkas.source.FunctionInfo;
import org.jspecify.annotations.NullMarked;

/**
 * Gives the {@link AnyState} entry of a function its parameters. An object becomes a structure of C
 * with the same layout. Its numbers and plain pointers keep their types, and all else is bytes.
 */
@NullMarked
public final class AnyStatePlan {
  private static final long MOST_BYTES = 1 << 16;

  private final CppFile file;
  private final Map<String, CType> layouts = new HashMap<>();

  public AnyStatePlan(CppFile file) {
    this.file = file;
  }

  /** Empty unless the function has one body, and gets objects only by reference or pointer. */
  public Optional<FunctionInfo> of(FunctionInfo described, CXCursor function) {
    if (described.cpp().orElseThrow().symbol().isEmpty()
        || clang_Cursor_isVariadic(function) != 0) {
      return Optional.empty();
    }
    List<FunctionInfo.Parameter> parameters = new ArrayList<>();
    CXCursor scope = clang_getCursorSemanticParent(function);
    boolean method = CppNames.isClass(scope.kind()) && clang_CXXMethod_isStatic(function) == 0;
    boolean objects =
        !CppNames.isPublic(function)
            || (described.template().isPresent()
                && !TemplateInstances.isNameable(function, file.types()));
    List<Optional<CType>> types = new ArrayList<>();
    if (method) {
      types.add(pointerTo(CppTypes.of(scope)));
      objects |= file.types().read(CppTypes.of(scope)).isEmpty();
    }
    for (CXType each : CppTypes.parameters(function)) {
      boolean indirect = CppTypes.isReference(each) || each.kind() == CXType_Pointer;
      Optional<CType> plain = file.types().read(each).filter(_ -> each.kind() != CXType_Record);
      types.add(plain.or(() -> indirect ? pointerTo(CppTypes.target(each)) : Optional.empty()));
      objects |= plain.isEmpty() && file.types().read(CppTypes.target(each)).isEmpty();
    }
    if (!objects || types.stream().anyMatch(Optional::isEmpty)) {
      return Optional.empty();
    }
    for (Optional<CType> each : types) {
      int index = parameters.size() - (method ? 1 : 0);
      String name = index < 0 ? "this" : CppNames.parameterName(function, index);
      parameters.add(new FunctionInfo.Parameter(name, each.orElseThrow()));
    }
    List<CType> passed = types.stream().map(Optional::orElseThrow).toList();
    return Optional.of(
        new FunctionInfo(
            AnyState.nameOf(described.name()),
            new CType.Function(new CType.Void(), passed, false, true),
            parameters,
            false,
            true,
            false,
            false,
            described.where()));
  }

  /** Its size stays a guess, because code may reach a derived object through a cast. */
  private Optional<CType> pointerTo(CXType type) {
    long size = type.kind() == CXType_FunctionProto ? 0 : clang_Type_getSizeOf(type);
    return size <= 0
            || size > MOST_BYTES
            || (type.kind() != CXType_Record && file.types().read(type).isEmpty())
            || type.kind() == CXType_ConstantArray
        ? Optional.empty()
        : Optional.of(
            new CType.Pointer(layout(type), false, (int) file.types().characters().sizeBytes()));
  }

  private CType layout(CXType type) {
    Optional<CType> plain = file.types().read(type);
    if (plain.isPresent()) {
      return plain.get();
    }
    if (type.kind() == CXType_ConstantArray) {
      return new CType.Array(layout(clang_getArrayElementType(type)), clang_getNumElements(type));
    }
    if (type.kind() != CXType_Record) {
      return bytes(clang_Type_getSizeOf(type));
    }
    String name = CppNames.unqualified(type);
    CType known = layouts.get(name);
    if (known == null) {
      known = record(type, name);
      layouts.put(name, known);
    }
    return known;
  }

  /** No gap remains, since reading one would count as undefined behaviour. */
  private CType record(CXType type, String name) {
    List<CType.Field> members = new ArrayList<>();
    addMembers(type, 0, members);
    members.sort(Comparator.comparingLong(CType.Field::offsetBits));
    long size = clang_Type_getSizeOf(type);
    List<CType.Field> fields = new ArrayList<>();
    Set<String> names = new HashSet<>();
    long end = 0;
    for (CType.Field each : members) {
      long start = each.offsetBits() / Byte.SIZE;
      if (start >= end && names.add(each.name())) {
        addBytes(end, start, fields);
        fields.add(each);
        end = start + each.type().sizeBytes();
      }
    }
    addBytes(end, size, fields);
    CType.Record record = new CType.Record(name, false);
    record.complete(size, (int) clang_Type_getAlignOf(type), fields);
    return record;
  }

  /** Adds those of a user's class and its bases, as far as they are typed. */
  private void addMembers(CXType type, long offsetBits, List<CType.Field> members) {
    CXCursor declaration = clang_getTypeDeclaration(type);
    if (declaration.kind() == CXCursor_UnionDecl || Cursors.inSystemHeader(declaration)) {
      return;
    }
    if (CppTypes.template(type).isEmpty()) {
      for (AstNode base : file.classes().own(type, CXCursor_CXXBaseSpecifier)) {
        long offset =
            clang_isVirtualBase(base.cursor()) != 0
                ? -1
                : clang_getOffsetOfBase(clang_getCursorDefinition(declaration), base.cursor());
        if (offset >= 0) {
          addMembers(base.canonicalType(), offsetBits + offset, members);
        }
      }
    }
    for (CXCursor field : file.declarations().definitions().getFirst().unit().fields(type)) {
      CXType own = CppTypes.of(field);
      String name = Cursors.name(field);
      long offset = clang_Cursor_getOffsetOfField(field);
      if (clang_Cursor_isBitField(field) == 0
          && !CppTypes.isReference(own)
          && name.matches("\\w+")
          && offset >= 0
          && clang_Type_getSizeOf(own) > 0) {
        members.add(new CType.Field(name, layout(own), offsetBits + offset, -1));
      }
    }
  }

  private static void addBytes(long from, long to, List<CType.Field> fields) {
    if (from < to) {
      fields.add(new CType.Field("bytes_at_" + from, bytes(to - from), from * Byte.SIZE, -1));
    }
  }

  private static CType bytes(long count) {
    return new CType.Array(CppArgument.SELECTOR, count);
  }
}
