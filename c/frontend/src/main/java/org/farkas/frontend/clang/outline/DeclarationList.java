package org.farkas.frontend.clang.outline;

import static org.bytedeco.llvm.global.clang.CXCursor_CXXAccessSpecifier;
import static org.bytedeco.llvm.global.clang.CXCursor_ClassDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_ClassTemplate;
import static org.bytedeco.llvm.global.clang.CXCursor_ClassTemplatePartialSpecialization;
import static org.bytedeco.llvm.global.clang.CXCursor_Destructor;
import static org.bytedeco.llvm.global.clang.CXCursor_EnumConstantDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_EnumDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_FieldDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_FriendDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_FunctionTemplate;
import static org.bytedeco.llvm.global.clang.CXCursor_LinkageSpec;
import static org.bytedeco.llvm.global.clang.CXCursor_Namespace;
import static org.bytedeco.llvm.global.clang.CXCursor_NoDeclFound;
import static org.bytedeco.llvm.global.clang.CXCursor_NonTypeTemplateParameter;
import static org.bytedeco.llvm.global.clang.CXCursor_ParmDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_StaticAssert;
import static org.bytedeco.llvm.global.clang.CXCursor_StructDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_TemplateTemplateParameter;
import static org.bytedeco.llvm.global.clang.CXCursor_TemplateTypeParameter;
import static org.bytedeco.llvm.global.clang.CXCursor_TypeAliasDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_TypedefDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_UnexposedDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_UnionDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_VarDecl;
import static org.bytedeco.llvm.global.clang.CXLinkage_External;
import static org.bytedeco.llvm.global.clang.CXVisibility_Hidden;
import static org.bytedeco.llvm.global.clang.CX_CXXPrivate;
import static org.bytedeco.llvm.global.clang.clang_CXXMethod_isDefaulted;
import static org.bytedeco.llvm.global.clang.clang_CXXMethod_isDeleted;
import static org.bytedeco.llvm.global.clang.clang_CXXMethod_isExplicit;
import static org.bytedeco.llvm.global.clang.clang_CXXMethod_isPureVirtual;
import static org.bytedeco.llvm.global.clang.clang_CXXMethod_isStatic;
import static org.bytedeco.llvm.global.clang.clang_CXXMethod_isVirtual;
import static org.bytedeco.llvm.global.clang.clang_Cursor_getOffsetOfField;
import static org.bytedeco.llvm.global.clang.clang_Cursor_isAnonymous;
import static org.bytedeco.llvm.global.clang.clang_Cursor_isInlineNamespace;
import static org.bytedeco.llvm.global.clang.clang_Type_getAlignOf;
import static org.bytedeco.llvm.global.clang.clang_Type_getSizeOf;
import static org.bytedeco.llvm.global.clang.clang_getCXXAccessSpecifier;
import static org.bytedeco.llvm.global.clang.clang_getCanonicalType;
import static org.bytedeco.llvm.global.clang.clang_getCursorDisplayName;
import static org.bytedeco.llvm.global.clang.clang_getCursorLinkage;
import static org.bytedeco.llvm.global.clang.clang_getCursorPrettyPrinted;
import static org.bytedeco.llvm.global.clang.clang_getCursorSemanticParent;
import static org.bytedeco.llvm.global.clang.clang_getCursorTLSKind;
import static org.bytedeco.llvm.global.clang.clang_getCursorVisibility;
import static org.bytedeco.llvm.global.clang.clang_getEnumConstantDeclValue;
import static org.bytedeco.llvm.global.clang.clang_getEnumDeclIntegerType;
import static org.bytedeco.llvm.global.clang.clang_getFieldDeclBitWidth;
import static org.bytedeco.llvm.global.clang.clang_getTemplateCursorKind;
import static org.bytedeco.llvm.global.clang.clang_getTypeSpelling;
import static org.bytedeco.llvm.global.clang.clang_getTypedefDeclUnderlyingType;
import static org.bytedeco.llvm.global.clang.clang_isCursorDefinition;
import static org.bytedeco.llvm.global.clang.clang_isDeclaration;
import static org.bytedeco.llvm.global.clang.clang_isExpression;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.bytedeco.llvm.clang.CXCursor;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.Cursors;
import org.farkas.frontend.clang.ast.TranslationUnit;
import org.farkas.frontend.clang.cpp.declared.CppNames;
import org.farkas.source.language.FileKind;
import org.jspecify.annotations.NullMarked;

/**
 * Lists all declarations of the user's headers. A kind without a rule here counts with its whole
 * text. Of source files it lists only the functions, because the compiled code shows the rest.
 */
@NullMarked
public final class DeclarationList {
  private static final Pattern PLACE =
      Pattern.compile(" at [^\\n]*?:\\d+:\\d+(?=\\))|__assert_fail\\(.*");
  private static final Pattern ATTRIBUTE =
      Pattern.compile("(?:__attribute__\\(\\(|\\[\\[(?:gnu::)?)(\\w+)(\\([^()]*\\))?");
  private static final Pattern ONLY_A_HINT =
      Pattern.compile(".*(unused|inline|format).*|nodiscard|deprecated|cold|hot|visibility");

  public final List<Declaration> all = new ArrayList<>();
  public final List<CompilerFreedom> functions = new ArrayList<>();

  private final boolean cpp;
  private final boolean effectiveTypes;
  private final OperandOrder order;

  public DeclarationList(TranslationUnit unit, boolean cpp, boolean effectiveTypes) {
    this.cpp = cpp;
    this.effectiveTypes = effectiveTypes;
    this.order = new OperandOrder(cpp);
    unit.topLevel().stream()
        .filter(it -> !Cursors.inSystemHeader(it.cursor()))
        .forEach(this::visit);
  }

  private void visit(AstNode node) {
    CXCursor cursor = node.cursor();
    switch (node.kind()) {
      case CXCursor_Namespace, CXCursor_LinkageSpec, CXCursor_FriendDecl, CXCursor_UnexposedDecl ->
          visitMembers(node);
      case CXCursor_StaticAssert,
          CXCursor_CXXAccessSpecifier,
          CXCursor_TemplateTypeParameter,
          CXCursor_NonTypeTemplateParameter,
          CXCursor_TemplateTemplateParameter -> {}
      case CXCursor_StructDecl,
          CXCursor_ClassDecl,
          CXCursor_UnionDecl,
          CXCursor_ClassTemplate,
          CXCursor_ClassTemplatePartialSpecialization ->
          record(node);
      case CXCursor_EnumDecl -> {
        if (clang_Cursor_isAnonymous(cursor) == 0) {
          add(node, "enumeration", type(clang_getEnumDeclIntegerType(cursor)), false);
        }
        visitMembers(node);
      }
      case CXCursor_EnumConstantDecl ->
          add(
              node,
              "enumerator",
              Cursors.scopes(cursor).stream().anyMatch(DeclarationList::isTemplate)
                  ? node.index() + text(cursor)
                  : String.valueOf(clang_getEnumConstantDeclValue(cursor)),
              false);
      case CXCursor_TypedefDecl, CXCursor_TypeAliasDecl ->
          add(
              node,
              "type",
              type(clang_getTypedefDeclUnderlyingType(cursor)) + attributes(cursor),
              false);
      case CXCursor_FieldDecl -> {
        if (!isPrivate(cursor)) {
          add(node, "member", field(node), false);
        }
      }
      case CXCursor_VarDecl ->
          add(
              node,
              "variable",
              "%s %s %d %d%s"
                  .formatted(
                      type(node.type()),
                      initialiser(node),
                      clang_getCursorLinkage(cursor),
                      clang_getCursorTLSKind(cursor),
                      attributes(cursor)),
              false);
      default -> {
        if (isFunction(node)) {
          function(node);
        } else {
          add(node, "definition", text(cursor), true);
        }
      }
    }
    if (clang_Cursor_isInlineNamespace(cursor) != 0) {
      add(node, "inline namespace", "", true);
    } else if (node.kind() == CXCursor_UnexposedDecl && !node.spelling().isEmpty()) {
      add(node, "definition", text(cursor), false); // a variable template or a deduction guide
    }
  }

  private void visitMembers(AstNode node) {
    node.children().stream().filter(it -> clang_isDeclaration(it.kind()) != 0).forEach(this::visit);
  }

  /** Its head has its bases and template parameters. */
  private void record(AstNode node) {
    if (clang_isCursorDefinition(node.cursor()) == 0) {
      return;
    }
    List<Object> parts =
        new ArrayList<>(
            List.of(
                Cursors.head(node.cursor()),
                clang_Type_getSizeOf(node.type()),
                clang_Type_getAlignOf(node.type())));
    for (AstNode each : node.children()) {
      if (each.kind() == CXCursor_FieldDecl) {
        parts.add(field(each));
      } else if (isFunction(each) && clang_CXXMethod_isVirtual(each.cursor()) != 0) {
        parts.add(each.spelling());
      }
    }
    add(node, "type definition", parts.toString(), false);
    visitMembers(node);
  }

  private static String field(AstNode node) {
    CXCursor cursor = node.cursor();
    long position =
        node.parent().children().stream()
            .limit(node.index())
            .filter(it -> it.kind() == CXCursor_FieldDecl)
            .count();
    return List.of(
            type(node.type()),
            position,
            clang_Cursor_getOffsetOfField(cursor),
            clang_getFieldDeclBitWidth(cursor),
            initialiser(node))
        .toString();
  }

  private void function(AstNode node) {
    CXCursor cursor = node.cursor();
    if (clang_isCursorDefinition(cursor) != 0) {
      add(node, Declaration.BODY, text(cursor), false);
      functions.add(CompilerFreedom.of(node, order, Contracts.of(node, effectiveTypes)));
    }
    boolean inSource = FileKind.SOURCE.has(file(node));
    if (inSource
        && (clang_getCursorLinkage(cursor) != CXLinkage_External
            || clang_isCursorDefinition(cursor) == 0)) {
      return;
    }
    attributes(cursor).forEach(it -> add(node, "attribute " + it, "", true));
    if (clang_getCursorVisibility(cursor) == CXVisibility_Hidden) {
      add(node, "hidden visibility", "", true);
    }
    if (inSource || isPrivate(cursor)) {
      return;
    }
    boolean special =
        node.kind() == CXCursor_Destructor || node.spelling().matches("operator\\b.*");
    List<Object> traits =
        List.of(
            type(node.type()).replaceAll("\\bconst ?", ""),
            clang_CXXMethod_isStatic(cursor),
            clang_CXXMethod_isExplicit(cursor),
            clang_CXXMethod_isPureVirtual(cursor),
            clang_CXXMethod_isDeleted(cursor),
            clang_CXXMethod_isDefaulted(cursor),
            clang_getCursorLinkage(cursor),
            isTemplate(cursor) || !cpp
                ? Cursors.head(cursor).replaceAll("(?s)(^template.*>|\\basm\\(.*)|.", "$1")
                : "");
    add(node, Declaration.FUNCTION, traits.toString(), special);
    List<AstNode> parameters =
        node.children().stream().filter(it -> it.kind() == CXCursor_ParmDecl).toList();
    for (int i = 0; i < parameters.size(); i++) {
      String value = initialiser(parameters.get(i));
      if (!value.isEmpty()) {
        add(node, "default argument " + (i + 1), value, false);
      }
    }
  }

  private void add(AstNode node, String what, String meaning, boolean implicit) {
    if (FileKind.SOURCE.has(file(node)) && !isFunction(node)) {
      return;
    }
    CXCursor parent = clang_getCursorSemanticParent(node.cursor());
    boolean global = !cpp && node.kind() == CXCursor_EnumConstantDecl;
    boolean member =
        !global
            && clang_isDeclaration(parent.kind()) != 0
            && parent.kind() != CXCursor_Namespace
            && parent.kind() != CXCursor_LinkageSpec;
    String overload =
        !cpp
            ? ""
            : isFunction(node)
                ? type(node.type())
                : clang_getCursorDisplayName(node.cursor()).getString();
    all.add(
        new Declaration(
            what,
            global ? node.spelling() : plain(CppNames.qualified(node.cursor())),
            plain(overload),
            member ? plain(CppNames.qualified(parent)) : "",
            plain(meaning),
            implicit,
            file(node),
            node.unit().fileLocation(node.location()).line()));
  }

  static Path file(AstNode node) {
    return Path.of(node.unit().fileLocation(node.location()).file()).toAbsolutePath().normalize();
  }

  private static String initialiser(AstNode node) {
    String text = text(node.cursor());
    int start =
        node.spelling().isEmpty()
            ? 0
            : Pattern.compile("\\b" + Pattern.quote(node.spelling()) + "\\b")
                .matcher(text)
                .results()
                .mapToInt(MatchResult::end)
                .findFirst()
                .orElse(0);
    return node.children().stream().anyMatch(it -> clang_isExpression(it.kind()) != 0)
        ? text.substring(start).replaceFirst("^[^={(]*", "")
        : "";
  }

  private static List<String> attributes(CXCursor cursor) {
    return ATTRIBUTE
        .matcher(Cursors.head(cursor))
        .results()
        .filter(it -> !ONLY_A_HINT.matcher(it.group(1)).matches())
        .map(it -> it.group(1) + Objects.toString(it.group(2), ""))
        .toList();
  }

  private static boolean isFunction(AstNode node) {
    return Cursors.isFunction(node.kind()) || node.kind() == CXCursor_FunctionTemplate;
  }

  private static boolean isTemplate(CXCursor cursor) {
    return clang_getTemplateCursorKind(cursor) != CXCursor_NoDeclFound;
  }

  private static boolean isPrivate(CXCursor cursor) {
    return clang_getCXXAccessSpecifier(cursor) == CX_CXXPrivate;
  }

  private static String type(CXType type) {
    return clang_getTypeSpelling(clang_getCanonicalType(type)).getString();
  }

  private static String text(CXCursor cursor) {
    return clang_getCursorPrettyPrinted(cursor, null).getString();
  }

  private static String plain(String text) {
    return PLACE.matcher(text).replaceAll("");
  }
}
