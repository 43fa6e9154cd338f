package org.farkas.frontend.clang.cpp.declared;

import static org.bytedeco.llvm.global.clang.CXCursor_CXXMethod;
import static org.bytedeco.llvm.global.clang.CXCursor_DeclStmt;
import static org.bytedeco.llvm.global.clang.CXCursor_Destructor;
import static org.bytedeco.llvm.global.clang.CXCursor_StaticAssert;
import static org.bytedeco.llvm.global.clang.clang_Cursor_getNumArguments;
import static org.bytedeco.llvm.global.clang.clang_Location_isInSystemHeader;
import static org.bytedeco.llvm.global.clang.clang_Type_getNumTemplateArguments;
import static org.bytedeco.llvm.global.clang.clang_getCanonicalType;
import static org.bytedeco.llvm.global.clang.clang_getCursorSemanticParent;
import static org.bytedeco.llvm.global.clang.clang_getTypeDeclaration;
import static org.bytedeco.llvm.global.clang.clang_isCursorDefinition;
import static org.bytedeco.llvm.global.clang.clang_isDeclaration;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bytedeco.llvm.clang.CXCursor;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.Cursors;
import org.farkas.frontend.clang.ast.InstanceMembers;
import org.farkas.frontend.clang.ast.TranslationUnit;
import org.jspecify.annotations.NullMarked;

/** Reads the members of the classes of a file, and of the instances of its templates. */
@NullMarked
final class MemberReader {
  /** In a class with more functions, most are rarely used and costly to instantiate. */
  private static final int SMALL_CLASS = 40;

  private final TranslationUnit unit;

  /** By the name of a class, the instances of its member templates that the file makes. */
  private final Map<String, List<CXCursor>> memberTemplates = new HashMap<>();

  MemberReader(TranslationUnit unit) {
    this.unit = unit;
    for (CXCursor each : unit.instantiations()) {
      CXCursor scope = clang_getCursorSemanticParent(each);
      // One without parameters would be taken for a getter, and called without its arguments.
      if (CppNames.isClass(scope.kind())
          && TemplateArguments.areTakenBy(each)
          && clang_Cursor_getNumArguments(each) > 0) {
        memberTemplates
            .computeIfAbsent(CppNames.of(CppTypes.of(scope)), _ -> new ArrayList<>())
            .add(each);
      }
    }
  }

  List<AstNode> of(CXType type) {
    AstNode declaration =
        new AstNode(unit, clang_getTypeDeclaration(clang_getCanonicalType(type)), null, -1);
    List<AstNode> members = new ArrayList<>(declaration.children());
    Optional<AstNode> template =
        declaration
            .template()
            .filter(each -> CppNames.isTemplate(each.kind()))
            .filter(each -> clang_Location_isInSystemHeader(each.location()) == 0)
            .filter(_ -> members.stream().noneMatch(it -> clang_isDeclaration(it.kind()) != 0));
    if (template.isPresent() && clang_isCursorDefinition(declaration.cursor()) != 0) {
      members.clear();
      members.addAll(InstanceMembers.of(declaration));
    }
    memberTemplates
        .getOrDefault(CppNames.unqualified(type), List.of())
        .forEach(each -> members.add(new AstNode(unit, each, null, -1)));
    return members;
  }

  /**
   * Whether a test may use a member to prepare or observe an object. Each call that clang refuses
   * costs a compilation, so this is false for the doubtful members of an instance.
   */
  static boolean isSafe(AstNode member) {
    if (!isUninstantiated(member) || member.kind() == CXCursor_Destructor) {
      return true;
    }
    return mayCompile(member) && (!CppClasses.isConst(member) || isSmall(owner(member)));
  }

  /** Whether it is worth trying to call a function as a unit. */
  static boolean mayCompile(AstNode function) {
    return !isUninstantiated(function)
        || (!isStaticBase(owner(function).type())
            && function.definition().stream()
                .flatMap(each -> each.children().stream())
                .flatMap(each -> each.children().stream())
                .filter(each -> each.kind() == CXCursor_DeclStmt)
                .noneMatch(each -> each.child(0).kind() == CXCursor_StaticAssert));
  }

  private static boolean isUninstantiated(AstNode member) {
    return clang_Cursor_getNumArguments(member.cursor()) >= 0
        && member.template().isPresent()
        && !Cursors.isDefined(member.cursor())
        && !CppTypes.template(owner(member).type()).isEmpty();
  }

  private static AstNode owner(AstNode member) {
    return new AstNode(member.unit(), clang_getCursorSemanticParent(member.cursor()), null, -1);
  }

  private static boolean isSmall(AstNode instance) {
    return instance.written().definition().stream()
            .flatMap(each -> each.children().stream())
            .filter(each -> each.kind() == CXCursor_CXXMethod)
            .count()
        <= SMALL_CLASS;
  }

  /** A base such as {@code MatrixBase<Matrix<…>>} has members for all kinds of derived classes. */
  private static boolean isStaticBase(CXType instance) {
    CXType first = CppTypes.argument(instance, 0);
    return clang_Type_getNumTemplateArguments(first) > 0
        && !Cursors.inSystemHeader(first)
        && CppTypes.template(instance).contains("Base");
  }
}
