package org.farkas.frontend.clang.cpp.stubs;

import static org.bytedeco.llvm.global.clang.CXCursor_CXXBaseSpecifier;
import static org.bytedeco.llvm.global.clang.CXCursor_CXXMethod;
import static org.bytedeco.llvm.global.clang.CXCursor_Constructor;
import static org.bytedeco.llvm.global.clang.CXCursor_Destructor;
import static org.bytedeco.llvm.global.clang.CXCursor_FieldDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_FriendDecl;
import static org.bytedeco.llvm.global.clang.CXType_Record;
import static org.bytedeco.llvm.global.clang.clang_CXXMethod_isDefaulted;

import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.CTypeReader;
import org.farkas.frontend.clang.cpp.declared.CppTypes;
import org.farkas.frontend.clang.cpp.declared.PlainTypes;
import org.jspecify.annotations.NullMarked;

/** What the real function could do and its stub does not. No proof passes through such a stub. */
@NullMarked
record RealEffects(StubContext file) {
  /**
   * Whether the file could notice what a constructor gives to bases and members without naming
   * them: through their constructors, or through a defaulted comparison.
   */
  boolean guessesMembers(StubShape shape) {
    if (!shape.is(CXCursor_Constructor)) {
      return false;
    }
    return file.classes()
        .inHierarchy(
            shape.owner().orElseThrow(),
            CXCursor_FieldDecl,
            CXCursor_CXXBaseSpecifier,
            CXCursor_CXXMethod,
            CXCursor_FriendDecl)
        .anyMatch(each -> hasConstructors(each) || isDefaultedComparison(each));
  }

  private boolean hasConstructors(AstNode part) {
    CXType type = CppTypes.referred(part.canonicalType());
    return file.classes().isUsers(type) && !file.classes().constructors(type).isEmpty();
  }

  private static boolean isDefaultedComparison(AstNode member) {
    return member.kind() == CXCursor_FriendDecl
        ? member.children().stream().anyMatch(it -> it.spelling().matches("operator(==|<=>)"))
        : member.spelling().matches("operator(==|<=>)")
            && clang_CXXMethod_isDefaulted(member.cursor()) != 0;
  }

  /** Whether a real function could neither change the program nor call it through an argument. */
  boolean isInert(CXType type) {
    CXType target = CppTypes.target(type);
    boolean readOnly = type.kind() == CXType_Record || CTypeReader.constant(target);
    return PlainTypes.isHandle(target)
        || (readOnly
            && (CppTypes.text(target).isPresent()
                || file.types().read(target).filter(each -> !each.containsPointer()).isPresent()));
  }

  /** Whether the real method could change its object visibly, or call its virtual methods. */
  boolean changesObject(StubShape shape) {
    return shape
        .receiver()
        .filter(
            owner ->
                file.classes().showsState(owner, file.usedFields())
                    || (file.classes().isPolymorphic(owner) && !shape.is(CXCursor_Destructor)))
        .isPresent();
  }
}
