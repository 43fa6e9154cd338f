package org.farkas.frontend.clang.api;

import static org.bytedeco.llvm.global.clang.CXCursor_FunctionDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_NonTypeTemplateParameter;
import static org.bytedeco.llvm.global.clang.CXCursor_TemplateTypeParameter;
import static org.bytedeco.llvm.global.clang.clang_CXXMethod_isConst;
import static org.bytedeco.llvm.global.clang.clang_getTemplateCursorKind;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bytedeco.llvm.clang.CXCursor;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.Cursors;
import org.farkas.frontend.clang.cpp.declared.CppNames;
import org.farkas.frontend.clang.cpp.declared.CppTypes;
import org.jspecify.annotations.NullMarked;

/**
 * Chooses instances of a function template: those that the project's tests and examples name, or
 * else those for a number and a string, or for the durations of a point in time.
 */
@NullMarked
record FunctionTemplates(CallReader calls, TemplateProbes probes) {
  private static final List<String> USUAL = List.of("int", "std::string");
  private static final String FIRST_PARAMETER = "type-parameter-\\d+-0";
  private static final Pattern TIME_POINT =
      Pattern.compile("time_point<[^<>]*, " + FIRST_PARAMETER + ">");
  private static final List<String> DURATIONS =
      List.of("std::chrono::seconds", "std::chrono::nanoseconds");

  List<CXCursor> instances(CXCursor template, Optional<CXType> owner) {
    String name = Cursors.name(template);
    List<AstNode> own =
        new AstNode(calls.unit(), template, null, 0)
            .children().stream()
                .filter(
                    it ->
                        it.kind() == CXCursor_TemplateTypeParameter
                            || it.kind() == CXCursor_NonTypeTemplateParameter)
                .toList();
    if (!CallReader.isUsable(template)
        || ClassReader.constructs(template)
        || !name.matches("\\w+|operator\\W+")) {
      return List.of();
    }
    List<String> types =
        calls.required(template).stream()
            // Clang spells a dependent class without its namespace.
            .map(
                it ->
                    CppNames.of(it.type()).replaceAll("(?<![\\w:])time_point<", "std::chrono::$0"))
            .toList();
    boolean isDeduced = types.stream().anyMatch(it -> it.contains("-parameter-"));
    List<String> arguments = new ArrayList<>(probes.usedArguments(name));
    if (own.size() == 1 && (isDeduced || arguments.isEmpty())) {
      arguments.addAll(types.stream().anyMatch(TIME_POINT.asPredicate()) ? DURATIONS : USUAL);
    }
    String callee =
        clang_getTemplateCursorKind(template) == CXCursor_FunctionDecl
            ? "::" + CppNames.qualified(template)
            : "std::declval<%s%s &>().%s"
                .formatted(
                    clang_CXXMethod_isConst(template) != 0 ? "const " : "",
                    owner.map(CppNames::unqualified).orElse(""),
                    name);
    return arguments.stream()
        .distinct()
        .flatMap(
            each -> {
              String list =
                  types.stream()
                      .map(it -> it.replaceAll(FIRST_PARAMETER, Matcher.quoteReplacement(each)))
                      .map("std::declval<%s>()"::formatted)
                      .collect(Collectors.joining(", "));
              // An operator's template arguments cannot be written.
              return list.contains("-parameter-") || list.contains("...")
                  ? Stream.empty()
                  : probes
                      .callee(
                          "%s%s(%s)"
                              .formatted(
                                  callee,
                                  name.startsWith("operator") ? "" : "<" + each + ">",
                                  list),
                          name)
                      .stream();
            })
        .filter(it -> !CppTypes.isDependent(CppTypes.of(it)))
        .toList();
  }
}
