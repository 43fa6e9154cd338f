package org.farkas.frontend.clang.ast;

import static org.bytedeco.llvm.global.clang.CXCursor_FieldDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_FriendDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_UsingDeclaration;
import static org.bytedeco.llvm.global.clang.CXCursor_VarDecl;
import static org.bytedeco.llvm.global.clang.clang_Cursor_isAnonymousRecordDecl;
import static org.bytedeco.llvm.global.clang.clang_getCanonicalCursor;
import static org.bytedeco.llvm.global.clang.clang_getClangVersion;
import static org.bytedeco.llvm.global.clang.clang_getTypeDeclaration;
import static org.bytedeco.llvm.global.clang.clang_isAttribute;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.ArrayList;
import java.util.List;
import org.bytedeco.javacpp.LongPointer;
import org.bytedeco.llvm.clang.CXCursor;
import org.farkas.base.DiagnosticException;
import org.jspecify.annotations.NullMarked;

/**
 * Lists the members of an instance of a class template, with their substituted types.
 *
 * <p>libclang 20 does not visit them, so this class follows clang's own list of declarations in
 * memory. The two offsets are those of the pinned version on 64-bit machines. libclang 21 has
 * {@code clang_visitCXXMethods} for this.
 */
@NullMarked
public final class InstanceMembers {
  private static final String VERSION = "version 20.";

  /** Of {@code DeclContext::FirstDecl} in a {@code CXXRecordDecl}. */
  private static final int FIRST_MEMBER_OFFSET = 80;

  /** Of {@code Decl::NextInContextAndBits}, whose three low bits are flags. */
  private static final int NEXT_MEMBER_OFFSET = 8;

  /** The word of a {@code CXCursor} that points to its declaration. */
  private static final int DECLARATION_WORD = 1;

  private InstanceMembers() {}

  /** The attributes, bases and members of a complete class, without the implicit members. */
  public static List<AstNode> of(AstNode definition) {
    if (!clang_getClangVersion().getString().contains(VERSION)) {
      throw DiagnosticException.internal(
          "parse-failed", "the members of templates can only be read with clang " + VERSION);
    }
    TranslationUnit unit = definition.unit();
    List<AstNode> members = new ArrayList<>(definition.children());
    members.removeIf(each -> clang_isAttribute(each.kind()) == 0);
    unit.bases(definition.type()).forEach(each -> members.add(new AstNode(unit, each, null, -1)));
    CXCursor cursor = new CXCursor().put(definition.cursor());
    LongPointer words = new LongPointer(cursor);
    long member = pointerAt(words.get(DECLARATION_WORD) + FIRST_MEMBER_OFFSET);
    for (; member != 0; member = pointerAt(member + NEXT_MEMBER_OFFSET)) {
      words.put(DECLARATION_WORD, member);
      // This call makes a new cursor, which has the kind of the member.
      AstNode node = new AstNode(unit, clang_getCanonicalCursor(cursor), null, -1);
      if (isWritten(node)) {
        members.add(node);
      }
    }
    return members;
  }

  private static long pointerAt(long address) {
    return MemorySegment.ofAddress(address).reinterpret(Long.BYTES).get(ValueLayout.JAVA_LONG, 0)
        & ~7L;
  }

  /** Implicit methods, and the class's own name, have no counterpart in the template. */
  private static boolean isWritten(AstNode member) {
    return switch (member.kind()) {
      case CXCursor_FieldDecl ->
          clang_Cursor_isAnonymousRecordDecl(clang_getTypeDeclaration(member.type())) == 0;
      case CXCursor_VarDecl, CXCursor_FriendDecl, CXCursor_UsingDeclaration -> true;
      default -> member.template().isPresent();
    };
  }
}
