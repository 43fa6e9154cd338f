package org.farkas.frontend.clang.instrument;

import static org.bytedeco.llvm.global.clang.CXType_Bool;
import static org.bytedeco.llvm.global.clang.CXType_ConstantArray;
import static org.bytedeco.llvm.global.clang.CXType_Enum;
import static org.bytedeco.llvm.global.clang.CXType_IncompleteArray;
import static org.bytedeco.llvm.global.clang.CXType_LValueReference;
import static org.bytedeco.llvm.global.clang.CXType_LongDouble;
import static org.bytedeco.llvm.global.clang.CXType_Pointer;
import static org.bytedeco.llvm.global.clang.CXType_RValueReference;
import static org.bytedeco.llvm.global.clang.CXType_Record;
import static org.bytedeco.llvm.global.clang.CXType_Void;
import static org.bytedeco.llvm.global.clang.CX_SC_Register;
import static org.bytedeco.llvm.global.clang.clang_Cursor_getArgument;
import static org.bytedeco.llvm.global.clang.clang_Cursor_getNumArguments;
import static org.bytedeco.llvm.global.clang.clang_Cursor_getStorageClass;
import static org.bytedeco.llvm.global.clang.clang_Type_getSizeOf;
import static org.bytedeco.llvm.global.clang.clang_getArrayElementType;
import static org.bytedeco.llvm.global.clang.clang_getCanonicalType;
import static org.bytedeco.llvm.global.clang.clang_getCursorType;
import static org.bytedeco.llvm.global.clang.clang_getPointeeType;
import static org.bytedeco.llvm.global.clang.clang_getTypeSpelling;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.bytedeco.llvm.clang.CXCursor;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.CTypeReader;
import org.farkas.frontend.clang.ast.Cursors;
import org.farkas.source.CType;
import org.farkas.testcase.LayoutBuilder;
import org.jspecify.annotations.NullMarked;

/**
 * How a function hands its arguments to the recorder. A number or pointer is copied, so that the
 * parameter can stay in a register. Of a C++ reference the root is a pointer, and of a string it is
 * a pointer and a length.
 */
@NullMarked
record ArgumentRoots(CTypeReader types, int pointerBytes, boolean cpp) {
  private static final Pattern STRING =
      Pattern.compile("(const )?std::(__\\w+::)?basic_string(_view)?<char[,>].*");

  private static final Root NONE = new Root(new CType.Void(), "", "");

  /**
   * One argument.
   *
   * @param copy the declaration of a copy, in which {@code @} stands for its name; or empty
   * @param address of the argument, if it has no copy
   */
  record Root(CType type, String copy, String address) {
    boolean isRecorded() {
      return !equals(NONE);
    }

    String statements(int index) {
      String name = "__farkas_argument" + index;
      return "%s__farkas_roots[%d] = (const void *)%s; "
          .formatted(
              copy.replace("@", name),
              index,
              !copy.isEmpty() ? "&" + name : isRecorded() ? address : "0");
    }
  }

  List<Root> of(AstNode function) {
    return IntStream.range(0, clang_Cursor_getNumArguments(function.cursor()))
        .mapToObj(i -> of(clang_Cursor_getArgument(function.cursor(), i)))
        .toList();
  }

  private Root of(CXCursor parameter) {
    String name = Cursors.name(parameter);
    CXType type = clang_getCanonicalType(clang_getCursorType(parameter));
    if (name.isEmpty()) {
      return NONE;
    }
    if (cpp) {
      return ofCpp(name, type);
    }
    CType passed = LayoutBuilder.decayed(types.read(type), pointerBytes);
    return type.kind() == CXType_Record && clang_Cursor_getStorageClass(parameter) != CX_SC_Register
        ? new Root(passed, "", "&" + name)
        : new Root(passed, "__auto_type @ = %s; ".formatted(name), "");
  }

  private Root ofCpp(String name, CXType type) {
    boolean reference =
        type.kind() == CXType_LValueReference || type.kind() == CXType_RValueReference;
    CXType value = reference ? clang_getCanonicalType(clang_getPointeeType(type)) : type;
    String address = "__builtin_addressof(%s)".formatted(name);
    if (value.kind() == CXType_Record
        && STRING.matcher(clang_getTypeSpelling(value).getString()).matches()
        && clang_Type_getSizeOf(value) > 0) {
      return new Root(
          new CType.Array(pointerTo(bytes(1)), 2),
          "const void *@[] = {%1$s.data(), (const void *)%1$s.size()}; ".formatted(name),
          "");
    }
    if (reference) {
      return plain(value)
          .map(each -> new Root(pointerTo(each), "auto @ = %s; ".formatted(address), ""))
          .orElse(NONE);
    }
    boolean array = type.kind() == CXType_ConstantArray || type.kind() == CXType_IncompleteArray;
    return (array ? plain(clang_getArrayElementType(type)).map(this::pointerTo) : plain(type))
        .map(
            each ->
                type.kind() == CXType_Record
                    ? new Root(each, "", address)
                    : new Root(each, "auto @ = %s; ".formatted(name), ""))
        .orElse(NONE);
  }

  /** The layout of a C++ type that C has too. Any word of a structure may be a pointer. */
  private Optional<CType> plain(CXType type) {
    int kind = type.kind();
    if (kind == CXType_Void) {
      return Optional.of(new CType.Void());
    }
    if (kind == CXType_Pointer) {
      return plain(clang_getCanonicalType(clang_getPointeeType(type))).map(this::pointerTo);
    }
    boolean number = kind == CXType_Enum || (kind >= CXType_Bool && kind <= CXType_LongDouble);
    long size = number || kind == CXType_Record ? clang_Type_getSizeOf(type) : 0;
    if (size <= 0) {
      return Optional.empty();
    }
    return Optional.of(
        number
            ? bytes(size)
            : new CType.Array(pointerTo(bytes(1)), Math.ceilDiv(size, pointerBytes)));
  }

  private static CType bytes(long count) {
    return new CType.Array(CType.Int.CHAR, count);
  }

  private CType pointerTo(CType pointee) {
    return new CType.Pointer(pointee, false, pointerBytes);
  }
}
