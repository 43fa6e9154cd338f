package org.farkas.frontend.clang.cpp.declared;

import static org.bytedeco.llvm.global.clang.CXCursor_CXXBaseSpecifier;
import static org.bytedeco.llvm.global.clang.CXType_Bool;
import static org.bytedeco.llvm.global.clang.CXType_Double;
import static org.bytedeco.llvm.global.clang.CXType_Enum;
import static org.bytedeco.llvm.global.clang.CXType_Float;
import static org.bytedeco.llvm.global.clang.CXType_Int;
import static org.bytedeco.llvm.global.clang.CXType_Pointer;
import static org.bytedeco.llvm.global.clang.CXType_Record;
import static org.bytedeco.llvm.global.clang.clang_Cursor_isVariadic;
import static org.bytedeco.llvm.global.clang.clang_getCanonicalCursor;
import static org.bytedeco.llvm.global.clang.clang_getCursorUSR;
import static org.bytedeco.llvm.global.clang.clang_getTypeDeclaration;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.ast.AstNode;
import org.jspecify.annotations.NullMarked;

/** Decides whether a call with literals and variables could select another overload. */
@NullMarked
final class Overloads {
  /** Literals of these types need no conversion. */
  private static final Set<Integer> WITH_LITERALS =
      Set.of(CXType_Bool, CXType_Int, CXType_Float, CXType_Double);

  private Overloads() {}

  /**
   * Whether the arguments of a function need their exact types.
   *
   * @param namesakes the first declarations of all functions of its name
   */
  static boolean compete(AstNode function, Collection<AstNode> namesakes) {
    AstNode written = function.written();
    String usr = clang_getCursorUSR(written.cursor()).getString();
    List<CXType> own = CppTypes.parameters(function.cursor());
    int least =
        required(new AstNode(written.unit(), clang_getCanonicalCursor(written.cursor()), null, -1));
    return namesakes.stream()
        .filter(each -> !clang_getCursorUSR(each.cursor()).getString().equals(usr))
        .anyMatch(each -> isRival(each, own, Math.min(least, own.size())));
  }

  private static int required(AstNode function) {
    return (int)
        CppDeclarations.parameters(function).stream()
            .takeWhile(each -> !CppDeclarations.hasDefault(each))
            .count();
  }

  private static boolean isRival(AstNode other, List<CXType> own, int least) {
    List<CXType> types =
        CppDeclarations.parameters(other).stream().map(it -> it.canonicalType()).toList();
    if (clang_Cursor_isVariadic(other.cursor()) != 0
        || types.stream().anyMatch(each -> CppNames.of(each).endsWith("..."))) {
      return true;
    }
    return types.size() >= least
        && required(other) <= own.size()
        && IntStream.range(0, least)
            .noneMatch(
                i ->
                    isWorse(other, CppTypes.referred(types.get(i)), CppTypes.referred(own.get(i))));
  }

  /** Whether the plain argument for the own parameter suits the other one less, or not at all. */
  private static boolean isWorse(AstNode rival, CXType other, CXType own) {
    if (CppNames.unqualified(other).equals(CppNames.unqualified(own))
        || CppTypes.isDependent(other)) {
      return false;
    }
    boolean named = other.kind() == CXType_Record || other.kind() == CXType_Enum;
    return switch (own.kind()) {
      // Strings and callbacks are written as pointers, and an object may be of a derived class.
      case CXType_Record ->
          CppTypes.text(own).isEmpty()
              && !CppTypes.template(own).endsWith("::function")
              && new AstNode(rival.unit(), clang_getTypeDeclaration(other), null, -1)
                  .written().children().stream()
                      .noneMatch(each -> each.kind() == CXCursor_CXXBaseSpecifier);
      case CXType_Pointer -> other.kind() != CXType_Pointer && other.kind() != CXType_Bool;
      default -> named || (other.kind() == CXType_Pointer && WITH_LITERALS.contains(own.kind()));
    };
  }
}
