package org.farkas.frontend.clang.cpp.declared;

import static org.bytedeco.llvm.global.clang.CXType_ConstantArray;
import static org.bytedeco.llvm.global.clang.CXType_Enum;
import static org.bytedeco.llvm.global.clang.CXType_IncompleteArray;
import static org.bytedeco.llvm.global.clang.CXType_LValueReference;
import static org.bytedeco.llvm.global.clang.CXType_Pointer;
import static org.bytedeco.llvm.global.clang.CXType_RValueReference;
import static org.bytedeco.llvm.global.clang.CXType_Record;
import static org.bytedeco.llvm.global.clang.clang_Type_getNumTemplateArguments;
import static org.bytedeco.llvm.global.clang.clang_Type_getTemplateArgumentAsType;
import static org.bytedeco.llvm.global.clang.clang_getArgType;
import static org.bytedeco.llvm.global.clang.clang_getArrayElementType;
import static org.bytedeco.llvm.global.clang.clang_getCanonicalType;
import static org.bytedeco.llvm.global.clang.clang_getCursorResultType;
import static org.bytedeco.llvm.global.clang.clang_getCursorSemanticParent;
import static org.bytedeco.llvm.global.clang.clang_getCursorType;
import static org.bytedeco.llvm.global.clang.clang_getNumArgTypes;
import static org.bytedeco.llvm.global.clang.clang_getPointeeType;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.bytedeco.llvm.clang.CXCursor;
import org.bytedeco.llvm.clang.CXType;
import org.jspecify.annotations.NullMarked;

/** Questions about canonical types. */
@NullMarked
public final class CppTypes {
  /** The templates of containers whose elements have a key and a value. */
  public static final String MAP = "std::(unordered_)?(multi)?map";

  private static final Pattern LAST_NUMBER = Pattern.compile(".*, (\\d{1,9})(?:UL?)?>");

  private static final Pattern UNNAMED = Pattern.compile("\\((lambda|unnamed|anonymous) ");

  private CppTypes() {}

  public static CXType of(CXCursor declaration) {
    return clang_getCanonicalType(clang_getCursorType(declaration));
  }

  public static CXType result(CXCursor function) {
    return clang_getCanonicalType(clang_getCursorResultType(function));
  }

  /** The class that declares a member. */
  public static CXType owner(CXCursor member) {
    return of(clang_getCursorSemanticParent(member));
  }

  public static List<CXType> parameters(CXCursor function) {
    return parameters(of(function));
  }

  public static List<CXType> parameters(CXType function) {
    return IntStream.range(0, clang_getNumArgTypes(function))
        .mapToObj(i -> clang_getArgType(function, i))
        .toList();
  }

  public static boolean isReference(CXType type) {
    return type.kind() == CXType_LValueReference || type.kind() == CXType_RValueReference;
  }

  /** What a reference refers to; any other type itself. */
  public static CXType referred(CXType type) {
    return isReference(type) ? clang_getPointeeType(type) : type;
  }

  /** What a reference or pointer stands for; any other type itself. */
  public static CXType target(CXType type) {
    return type.kind() == CXType_Pointer ? clang_getPointeeType(type) : referred(type);
  }

  /** The template that a class is an instance of, such as {@code std::vector}; or empty. */
  public static String template(CXType type) {
    String name = type.kind() == CXType_Record ? CppNames.unqualified(type) : "";
    return name.endsWith(">") ? name.substring(0, name.indexOf('<')) : "";
  }

  public static CXType argument(CXType template, int index) {
    return clang_getCanonicalType(clang_Type_getTemplateArgumentAsType(template, index));
  }

  /** All template arguments of a class; one that is no type has the kind {@code CXType_Invalid}. */
  public static List<CXType> arguments(CXType template) {
    return IntStream.range(0, clang_Type_getNumTemplateArguments(template))
        .mapToObj(i -> argument(template, i))
        .toList();
  }

  /** Whether code at file scope can name a type, with all its template arguments. */
  public static boolean isSpellable(CXType type) {
    return switch (type.kind()) {
      case CXType_Pointer, CXType_LValueReference, CXType_RValueReference ->
          isSpellable(clang_getPointeeType(type));
      case CXType_ConstantArray -> isSpellable(clang_getArrayElementType(type));
      case CXType_Record, CXType_Enum ->
          PlainTypes.accessible(type) && !UNNAMED.matcher(CppNames.of(type)).find();
      default -> true;
    };
  }

  public static boolean isDependent(CXType type) {
    return CppNames.of(type).contains("-parameter-");
  }

  /** The length of a {@code std::array}, or of a {@code std::span} that has a fixed one. */
  public static Optional<Integer> extent(CXType type) {
    Matcher number = LAST_NUMBER.matcher(CppNames.unqualified(type));
    return number.matches() ? Optional.of(Integer.valueOf(number.group(1))) : Optional.empty();
  }

  /** The types of a container's element, or of its key and its value. */
  public static List<CXType> item(CXType container) {
    return template(container).matches(MAP)
        ? List.of(argument(container, 0), argument(container, 1))
        : List.of(argument(container, 0));
  }

  /** What the constructor of a pair, tuple, complex number, duration or time point takes. */
  public static List<CXType> components(CXType type) {
    return switch (template(type)) {
      case "std::complex" -> List.of(argument(type, 0), argument(type, 0));
      case "std::chrono::duration" -> List.of(argument(type, 0));
      case "std::chrono::time_point" -> List.of(argument(type, 1));
      default -> arguments(type);
    };
  }

  /** An error code or condition with a value, in the category of {@code errno}. */
  public static String errorCode(CXType type, String value) {
    String name = CppNames.unqualified(type);
    return "%s(%s, %s_category())"
        .formatted(name, value, name.startsWith("std") ? "std::generic" : "boost::system::system");
  }

  /** The usual name of a string class. */
  public static Optional<String> text(CXType type) {
    return switch (CppNames.unqualified(type)) {
      case "std::basic_string<char>" -> Optional.of("std::string");
      case "std::basic_string_view<char>" -> Optional.of("std::string_view");
      default -> Optional.empty();
    };
  }

  /** Whether it is a smart pointer to one object, with the default deleter. */
  public static boolean isOwner(CXType type) {
    boolean unique =
        template(type).equals("std::unique_ptr")
            && template(argument(type, 1)).equals("std::default_delete");
    return (unique || template(type).equals("std::shared_ptr"))
        && argument(type, 0).kind() != CXType_IncompleteArray;
  }

  /** The type as it can stand before a name. */
  public static String declarable(CXType type) {
    String name = CppNames.of(type);
    return name.matches(".*[(\\[].*") ? "__typeof__(%s) ".formatted(name) : spaced(name);
  }

  /** The expression that passes a parameter of this type on to another function. */
  public static String forwarded(CXType type, String parameter) {
    boolean moved = type.kind() == CXType_Record || type.kind() == CXType_RValueReference;
    return moved ? "static_cast<decltype(%1$s) &&>(%1$s)".formatted(parameter) : parameter;
  }

  private static String spaced(String name) {
    return name.endsWith("*") || name.endsWith("&") ? name : name + " ";
  }
}
