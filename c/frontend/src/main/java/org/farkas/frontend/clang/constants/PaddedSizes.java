package org.farkas.frontend.clang.constants;

import static org.bytedeco.llvm.global.clang.CXCursor_UnaryExpr;
import static org.bytedeco.llvm.global.clang.CXType_Invalid;
import static org.bytedeco.llvm.global.clang.CXType_Record;
import static org.bytedeco.llvm.global.clang.clang_Type_getAlignOf;
import static org.bytedeco.llvm.global.clang.clang_Type_getSizeOf;
import static org.bytedeco.llvm.global.clang.clang_getCanonicalType;
import static org.bytedeco.llvm.global.clang.clang_getCursorSemanticParent;
import static org.bytedeco.llvm.global.clang.clang_getCursorType;
import static org.bytedeco.llvm.global.clang.clang_getElementType;
import static org.bytedeco.llvm.global.clang.clang_getTypeDeclaration;
import static org.bytedeco.llvm.global.clang.clang_getTypeSpelling;
import static org.bytedeco.llvm.global.clang.clang_getUnqualifiedType;

import java.math.BigInteger;
import java.util.Optional;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.TranslationUnit;
import org.jspecify.annotations.NullMarked;

/**
 * Names the size of a structure with 64-bit members in a 32-bit program. Arm and RISC-V align those
 * members to 8 bytes and x86 to 4, so a test with the number would fail on a board.
 */
@NullMarked
final class PaddedSizes {
  private PaddedSizes() {}

  /** {@code sizeof(T)}, if an expression with this value is the size of such a structure. */
  static Optional<String> name(AstNode node, BigInteger value) {
    if (node.kind() != CXCursor_UnaryExpr || node.children().size() != 1) {
      return Optional.empty();
    }
    CXType type = clang_getUnqualifiedType(clang_getCanonicalType(node.child(0).type()));
    if (type.kind() != CXType_Record) {
      return Optional.empty();
    }
    boolean padded =
        !SlotReader.isFunction(clang_getCursorSemanticParent(clang_getTypeDeclaration(type)))
            && clang_Type_getSizeOf(type) == value.longValue()
            && clang_Type_getAlignOf(type) == Integer.BYTES
            && holdsEightBytes(type, node.unit());
    return Optional.of(clang_getTypeSpelling(type).getString())
        .filter(spelling -> padded && spelling.matches("(struct |union )?\\w+"))
        .map("sizeof(%s)"::formatted);
  }

  private static boolean holdsEightBytes(CXType type, TranslationUnit unit) {
    CXType plain = clang_getCanonicalType(type);
    if (clang_getElementType(plain).kind() != CXType_Invalid) {
      return holdsEightBytes(clang_getElementType(plain), unit);
    }
    return plain.kind() == CXType_Record
        ? unit.fields(plain).stream()
            .anyMatch(field -> holdsEightBytes(clang_getCursorType(field), unit))
        : clang_Type_getSizeOf(plain) == Long.BYTES;
  }
}
