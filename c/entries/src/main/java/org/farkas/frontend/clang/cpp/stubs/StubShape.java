package org.farkas.frontend.clang.cpp.stubs;

import static org.bytedeco.llvm.global.clang.CXCursor_Constructor;
import static org.bytedeco.llvm.global.clang.CXCursor_ConversionFunction;
import static org.bytedeco.llvm.global.clang.CXCursor_Destructor;
import static org.bytedeco.llvm.global.clang.CXCursor_ExceptionSpecificationKind_BasicNoexcept;
import static org.bytedeco.llvm.global.clang.CXCursor_ExceptionSpecificationKind_DynamicNone;
import static org.bytedeco.llvm.global.clang.CXCursor_FriendDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_FunctionDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_Namespace;
import static org.bytedeco.llvm.global.clang.CXRefQualifier_LValue;
import static org.bytedeco.llvm.global.clang.CXRefQualifier_None;
import static org.bytedeco.llvm.global.clang.clang_CXXMethod_isStatic;
import static org.bytedeco.llvm.global.clang.clang_Cursor_getNumTemplateArguments;
import static org.bytedeco.llvm.global.clang.clang_Cursor_getTemplateArgumentType;
import static org.bytedeco.llvm.global.clang.clang_Cursor_isInlineNamespace;
import static org.bytedeco.llvm.global.clang.clang_Type_getCXXRefQualifier;
import static org.bytedeco.llvm.global.clang.clang_getCursorExceptionSpecificationType;
import static org.bytedeco.llvm.global.clang.clang_getCursorSemanticParent;
import static org.bytedeco.llvm.global.clang.clang_getResultType;
import static org.bytedeco.llvm.global.clang.clang_getTypeSpelling;
import static org.bytedeco.llvm.global.clang.clang_isAttribute;
import static org.bytedeco.llvm.global.clang.clang_isFunctionTypeVariadic;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bytedeco.llvm.clang.CXCursor;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.Cursors;
import org.farkas.frontend.clang.cpp.declared.CppClasses;
import org.farkas.frontend.clang.cpp.declared.CppDeclarations;
import org.farkas.frontend.clang.cpp.declared.CppNames;
import org.farkas.frontend.clang.cpp.declared.CppTypes;
import org.jspecify.annotations.NullMarked;

/**
 * A function as far as its stub depends on it. It is valid as long as its cursors are.
 *
 * @param name as the definition spells it
 * @param declaration empty for a callback
 */
@NullMarked
record StubShape(String name, CXType type, Optional<AstNode> declaration) {
  private static final Pattern NO_RETURN = Pattern.compile("(?i)noreturn");
  private static final Pattern CONDITIONAL_EXCEPTIONS =
      Pattern.compile(".*\\)[ a-z&]*( noexcept\\(.*?\\)| throw\\(.+?\\))( -> .*)?");

  static StubShape of(String name, AstNode declaration) {
    return new StubShape(name, declaration.canonicalType(), Optional.of(declaration));
  }

  boolean is(int kind) {
    return declaration.filter(each -> each.kind() == kind).isPresent();
  }

  String simpleName() {
    return declaration.map(AstNode::spelling).orElse("");
  }

  List<CXType> parameters() {
    return CppTypes.parameters(type);
  }

  /** Empty for a callback. */
  String parameterName(int index) {
    return declaration.map(each -> CppNames.parameterName(each.cursor(), index)).orElse("");
  }

  CXType result() {
    return clang_getResultType(type);
  }

  boolean isVariadic() {
    return clang_isFunctionTypeVariadic(type) != 0;
  }

  /** The class that declares it. */
  Optional<CXType> owner() {
    return declaration
        .map(each -> clang_getCursorSemanticParent(each.cursor()))
        .filter(scope -> CppNames.isClass(scope.kind()))
        .map(CppTypes::of);
  }

  /** The class of {@code *this}. */
  Optional<CXType> receiver() {
    return owner().filter(_ -> clang_CXXMethod_isStatic(declaration.orElseThrow().cursor()) == 0);
  }

  /** Whether it is a static method that returns an object of its class, as a singleton has. */
  boolean isFactory() {
    return receiver().isEmpty()
        && owner().filter(each -> StubInstances.pointsTo(result(), each)).isPresent();
  }

  /** Whether its callers expect the same result from successive calls. */
  boolean isGetter() {
    return parameters().isEmpty()
        && (simpleName().matches("(?i)get.*|instance")
            || declaration.filter(CppClasses::isConst).isPresent());
  }

  /** Whether it is declared so in the preprocessed text. */
  boolean neverReturns(String text) {
    return NO_RETURN.matcher(CppNames.of(type)).find()
        || declaration.stream()
            .flatMap(each -> each.children().stream())
            .filter(each -> clang_isAttribute(each.kind()) != 0)
            .filter(each -> each.start() < each.end() && each.end() <= text.length())
            .anyMatch(each -> NO_RETURN.matcher(text.substring(each.start(), each.end())).find());
  }

  boolean isOfC() {
    return declaration
        .filter(each -> !CppDeclarations.templated(each))
        .map(CppDeclarations::symbol)
        .filter(symbol -> !symbol.isEmpty() && !symbol.startsWith("_Z"))
        .isPresent();
  }

  boolean isNoexcept() {
    return (is(CXCursor_Destructor) && conditionalExceptions().isEmpty())
        || CppNames.of(type).matches(".*\\)[ a-z&]* (noexcept|throw\\(\\))")
        || declaration
            .map(each -> clang_getCursorExceptionSpecificationType(each.cursor()))
            .filter(
                kind ->
                    kind == CXCursor_ExceptionSpecificationKind_BasicNoexcept
                        || kind == CXCursor_ExceptionSpecificationKind_DynamicNone)
            .isPresent();
  }

  /** Before C++17, libclang does not evaluate {@code noexcept(…)}, so a definition repeats it. */
  Optional<String> conditionalExceptions() {
    return declaration
        .map(each -> CONDITIONAL_EXCEPTIONS.matcher(clang_getTypeSpelling(each.type()).getString()))
        .filter(Matcher::matches)
        .map(each -> each.group(1));
  }

  /** What follows the parameter list, such as {@code const} and {@code &&}. */
  List<String> qualifiers() {
    List<String> all = new ArrayList<>();
    if (declaration.filter(each -> CppClasses.isConst(each)).isPresent()) {
      all.add("const");
    }
    if (CppNames.of(type).matches(".*\\)( const)? volatile[ &a-z]*")) {
      all.add("volatile");
    }
    int reference = clang_Type_getCXXRefQualifier(type);
    if (reference != CXRefQualifier_None) {
      all.add(reference == CXRefQualifier_LValue ? "&" : "&&");
    }
    if (!isNoexcept()) {
      conditionalExceptions().map(String::strip).ifPresent(all::add);
    } else if (!is(CXCursor_Destructor)) {
      all.add("noexcept");
    }
    return all;
  }

  /**
   * The type of a parameter as it can stand before a name. Only clang can name what a va_list is.
   */
  static String declarable(CXType parameter) {
    return isArgumentList(parameter) ? "__builtin_va_list " : CppTypes.declarable(parameter);
  }

  /** Whether a parameter is a {@code va_list}. */
  static boolean isArgumentList(CXType parameter) {
    return CppNames.of(parameter).matches("(struct )?__va_list_tag ?(\\*|\\[1])");
  }

  /** Its declaration; the parameters are {@code a0}, {@code a1} and so on. */
  String head() {
    List<String> named = new ArrayList<>();
    parameters().forEach(each -> named.add(declarable(each) + "a" + named.size()));
    if (isVariadic()) {
      named.add("...");
    }
    boolean typed =
        Stream.of(CXCursor_Constructor, CXCursor_Destructor, CXCursor_ConversionFunction)
            .noneMatch(this::is);
    return (typed ? CppTypes.declarable(result()) : "")
        + "%s%s(%s)".formatted(name, templateArguments(), String.join(", ", named))
        + qualifiers().stream().map(each -> " " + each).collect(Collectors.joining());
  }

  /** The start of its definition at file scope. */
  String definition(boolean forOtherFiles) {
    return friendDeclaration()
        + (templateArguments().isEmpty() ? "" : "template <> ")
        + (forOtherFiles ? "" : "inline ")
        + head();
  }

  private String templateArguments() {
    return declaration
        .map(AstNode::cursor)
        .filter(each -> clang_Cursor_getNumTemplateArguments(each) > 0)
        .map(
            each ->
                IntStream.range(0, clang_Cursor_getNumTemplateArguments(each))
                    .mapToObj(i -> CppNames.of(clang_Cursor_getTemplateArgumentType(each, i)))
                    .collect(Collectors.joining(", ", "<", ">")))
        .orElse("");
  }

  /**
   * Only its class may have declared a friend. Its namespace must declare it too before it can be
   * defined by its qualified name.
   */
  private String friendDeclaration() {
    Optional<AstNode> friend =
        declaration.filter(it -> it.parent() != null && it.parent().kind() == CXCursor_FriendDecl);
    if (friend.isEmpty() || !is(CXCursor_FunctionDecl) || !name.contains("::")) {
      return "";
    }
    String text = "inline %s;".formatted(new StubShape(simpleName(), type, friend).head());
    for (CXCursor scope : Cursors.scopes(clang_getCursorSemanticParent(friend.get().cursor()))) {
      if (scope.kind() == CXCursor_Namespace) {
        text =
            "%snamespace %s { %s }"
                .formatted(
                    clang_Cursor_isInlineNamespace(scope) != 0 ? "inline " : "",
                    Cursors.name(scope),
                    text);
      }
    }
    return text + "\n";
  }
}
