package org.farkas.frontend.clang.cpp.stubs;

import static org.bytedeco.llvm.global.clang.CXType_Void;
import static org.bytedeco.llvm.global.clang.clang_Type_getNumTemplateArguments;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.cpp.declared.CppNames;
import org.farkas.frontend.clang.cpp.declared.CppTypes;
import org.farkas.frontend.clang.cpp.declared.EigenTypes;
import org.jspecify.annotations.NullMarked;

/**
 * Writes the C++ that builds a string, container or wrapper from planned values, for {@link
 * StubValues}. Other libraries have {@code optional} and {@code expected} with the same interface.
 *
 * @param name what the planned values are named after
 */
@NullMarked
record StubLibraryValues(
    StubValues values, StubContext file, PlannedValues from, CXType type, String name) {
  private static final int MOST_NUMBERS = 4;
  private static final int MOST_OBJECTS = 2;
  private static final int MOST_ALTERNATIVES = 8;
  private static final int MOST_ARRAY_ELEMENTS = 16;
  private static final Pattern KNOWN =
      Pattern.compile(
          "optional|expected|(std|boost::system)::error_code"
              + "|std::(weak_ptr|variant|function|pair|tuple|array|vector|deque|list"
              + "|(unordered_)?(map|set)|chrono::(duration|time_point))");

  /** Whether tests can plan values of a class. */
  static boolean has(CXType type) {
    return CppTypes.text(type).isPresent()
        || CppTypes.isOwner(type)
        || EigenTypes.isPlanned(type)
        || KNOWN.matcher(kind(type)).matches();
  }

  private static String kind(CXType type) {
    String template = CppTypes.template(type);
    return template.isEmpty()
        ? CppNames.unqualified(type)
        : template.replaceFirst(".*::(optional|expected)$", "$1");
  }

  /** Statements that return a value; empty for other classes. */
  Optional<String> statements() {
    if (CppTypes.text(type).isPresent()) {
      String text = from.add(name, file.types().characters(), "const char *");
      return Optional.of("return %s(%s ? %2$s : \"\");".formatted(own(), text));
    }
    if (EigenTypes.isPlanned(type) && file.types().number(argument(0)).isPresent()) {
      return EigenTypes.planned(
          type, i -> values.expression(argument(0), name + "_" + i).orElse("0"));
    }
    return switch (kind(type)) {
      case "optional" ->
          values
              .nonNull(argument(0), name)
              .map(value -> StubValues.unless(from, name, type) + wrapping(value));
      case "expected" -> expected();
      case "std::weak_ptr" -> values.kept(type, argument(0), name);
      case "std::variant" -> variant();
      case "std::error_code", "boost::system::error_code" -> Optional.of(errorCode());
      case "std::function" ->
          Optional.of(values.isNullable(type) ? StubValues.unless(from, name, type) : "")
              .flatMap(guard -> values.callback(argument(0)).map(it -> guard + wrapping("&" + it)));
      case "std::pair", "std::tuple", "std::chrono::duration", "std::chrono::time_point" ->
          listed(CppTypes.components(type)).map(this::wrapping);
      case "std::array" ->
          CppTypes.extent(type)
              .filter(length -> length > 0 && length <= MOST_ARRAY_ELEMENTS)
              .flatMap(length -> listed(Collections.nCopies(length, argument(0))))
              .map(elements -> "return %s{{%s}};".formatted(own(), elements));
      case "std::vector", "std::deque", "std::list" -> Optional.of(sequence());
      case "std::set", "std::unordered_set", "std::map", "std::unordered_map" -> entry();
      default -> Optional.empty();
    };
  }

  private String own() {
    return CppTypes.text(type).orElse(CppNames.unqualified(type));
  }

  private CXType argument(int index) {
    return CppTypes.argument(type, index);
  }

  private String wrapping(String arguments) {
    return "return %s(%s);".formatted(own(), arguments);
  }

  private String errorCode() {
    String value = from.number(name);
    return "return %s ? %s : %s();".formatted(value, CppTypes.errorCode(type, value), own());
  }

  private Optional<String> variant() {
    String index = from.number(name + "_index");
    List<String> returns = new ArrayList<>();
    for (int i = 0;
        i < Math.min(clang_Type_getNumTemplateArguments(type), MOST_ALTERNATIVES);
        i++) {
      String test = returns.isEmpty() ? "" : "if (%s == %d) ".formatted(index, i);
      String tag = "std::in_place_index<%d>, ".formatted(i);
      values
          .nonNull(argument(i), name + "_" + i)
          .ifPresent(it -> returns.addFirst(test + wrapping(tag + it)));
    }
    return Optional.of(String.join(" ", returns)).filter(each -> !each.isEmpty());
  }

  private Optional<String> expected() {
    Optional<String> success =
        argument(0).kind() == CXType_Void ? Optional.of("") : values.nonNull(argument(0), name);
    return success.flatMap(
        value ->
            values
                .expression(argument(1), name + "_error")
                .map(error -> wrapping("%s::unexpected_type(%s)".formatted(own(), error)))
                .map(failure -> "if (%s) %s ".formatted(from.flag(name + "_fails"), failure))
                .map(failure -> failure + wrapping(value)));
  }

  private Optional<String> listed(List<CXType> types) {
    List<String> elements = new ArrayList<>();
    for (CXType each : types) {
      values
          .nonNull(each, types.size() == 1 ? name : name + "_" + elements.size())
          .ifPresent(elements::add);
    }
    return Optional.of(String.join(", ", elements)).filter(_ -> elements.size() == types.size());
  }

  private String sequence() {
    int most = file.types().number(argument(0)).isPresent() ? MOST_NUMBERS : MOST_OBJECTS;
    String size = from.number(name + "_size");
    StringBuilder out = new StringBuilder(own() + " elements; ");
    for (int i = 0; i < most; i++) {
      String test = "if (%s > %d) ".formatted(size, i);
      values
          .nonNull(argument(0), name + "_" + i)
          .ifPresent(value -> out.append(test).append("elements.push_back(%s); ".formatted(value)));
    }
    return out + "return elements;";
  }

  /** An associative container has at most one element. */
  private Optional<String> entry() {
    return listed(CppTypes.item(type))
        .map(
            element ->
                "%s elements; if (%s) elements.emplace(%s); return elements;"
                    .formatted(own(), from.flag("has_" + name), element));
  }
}
