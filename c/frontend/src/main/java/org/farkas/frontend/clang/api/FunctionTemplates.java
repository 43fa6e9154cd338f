package org.farkas.frontend.clang.api;

import static org.bytedeco.llvm.global.clang.CXCursor_FunctionDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_NonTypeTemplateParameter;
import static org.bytedeco.llvm.global.clang.CXCursor_TemplateTypeParameter;
import static org.bytedeco.llvm.global.clang.clang_CXXMethod_isConst;
import static org.bytedeco.llvm.global.clang.clang_getTemplateCursorKind;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bytedeco.llvm.clang.CXCursor;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.api.UsedInstances.Use;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.Cursors;
import org.farkas.frontend.clang.cpp.declared.CppNames;
import org.farkas.frontend.clang.cpp.declared.CppTypes;
import org.farkas.source.CType;
import org.jspecify.annotations.NullMarked;

/**
 * Chooses instances of a function template: those of the project's tests and examples, or else the
 * first two usual ones that meet its constraints. An iterator is a pointer, a callable is a pointer
 * to a function, a point in time gets a duration, a size is small, and a pack gets one argument.
 */
@NullMarked
record FunctionTemplates(CallReader calls, TemplateProbes probes) {
  /** Arguments that callers must write often choose the behaviour, as in {@code get<bool>()}. */
  private static final int MAX_WRITTEN = 8;

  private static final int MAX_DEDUCED = 3;
  private static final int MAX_USUAL = 2;
  private static final List<String> ANY_TYPE =
      List.of("int", "std::string", "double", "unsigned", "std::vector<int>");
  private static final Pattern PARAMETER = Pattern.compile("(?:type|value)-parameter-\\d+-(\\d+)");

  private static final Pattern ITERATOR = Pattern.compile("\\w*It\\d?|\\w*[iI]ter(at\\w*|_?\\w?)");

  List<CXCursor> instances(CXCursor template, Optional<CXType> owner) {
    boolean constructs = ClassReader.constructs(template);
    if (!CallReader.isUsable(template)
        || !(constructs || Cursors.name(template).matches("\\w+|operator\\W+"))) {
      return List.of();
    }
    List<String> types =
        CppTypes.parameters(template).stream()
            .limit(calls.required(template).size())
            // Clang spells a dependent class without its namespace.
            .map(it -> CppNames.of(it).replaceAll("(?<![\\w:])time_point<", "std::chrono::$0"))
            .map(it -> numbered(it.replaceFirst("\\.\\.\\.$", ""), parameters(template)))
            .toList();
    int deduced =
        PARAMETER
            .matcher(String.join(" ", types))
            .results()
            .mapToInt(it -> Integer.parseInt(it.group(1)) + 1)
            .max()
            .orElse(0);
    probes.meetsTemplates = true;
    AstNode node = new AstNode(calls.unit(), template, null, 0);
    List<CXCursor> used =
        probes.used.ofFunction(node).stream()
            .flatMap(it -> probe(template, owner, it))
            .toList()
            .stream()
            .filter(it -> !calls.of(it, new CallReader.Place(owner, List.of())).isEmpty())
            .limit(Math.max(probes.used.committed(node), deduced == 0 ? MAX_WRITTEN : MAX_DEDUCED))
            .toList();
    return !used.isEmpty()
        ? used
        : usual(template, Math.max(writtenCount(template), deduced), types).stream()
            .flatMap(it -> substituted(template, types, it).stream())
            .flatMap(it -> probe(template, owner, it))
            .limit(MAX_USUAL)
            .toList();
  }

  /** Callers write the first argument, and the enumerators that follow it. */
  private int writtenCount(CXCursor template) {
    return 1
        + (int)
            parameters(template).stream()
                .skip(1)
                .takeWhile(it -> !enumerators(it).isEmpty())
                .count();
  }

  /** The values of a parameter whose type is an enumeration; else none. */
  private List<String> enumerators(AstNode parameter) {
    return parameter.kind() == CXCursor_NonTypeTemplateParameter
            && calls.values().number(parameter.canonicalType()).orElse(null)
                instanceof CType.Enumeration type
        ? type.constants().stream().map(CType.EnumConstant::name).toList()
        : List.of();
  }

  private List<AstNode> parameters(CXCursor template) {
    return parameters(new AstNode(calls.unit(), template, null, 0));
  }

  /** The types and values that a template of a function or class takes. */
  static List<AstNode> parameters(AstNode template) {
    return template.children().stream()
        .filter(
            it ->
                it.kind() == CXCursor_TemplateTypeParameter
                    || it.kind() == CXCursor_NonTypeTemplateParameter)
        .toList();
  }

  /** Clang spells the type parameters by their positions, but the others by their names. */
  private static String numbered(String type, List<AstNode> parameters) {
    String result = type;
    for (int i = 0; i < parameters.size(); i++) {
      String name = parameters.get(i).spelling();
      if (parameters.get(i).kind() == CXCursor_NonTypeTemplateParameter && !name.isEmpty()) {
        result =
            result.replaceAll(
                "(?<![\\w:])" + Pattern.quote(name) + "\\b", "value-parameter-0-" + i);
      }
    }
    return result;
  }

  /** Lists of arguments for the first parameters. The others must have defaults. */
  private List<List<String>> usual(CXCursor template, int count, List<String> types) {
    List<AstNode> own = parameters(template);
    Map<Integer, TemplateNeeds> needs = needs(template);
    List<List<String>> choices =
        IntStream.range(0, count)
            .mapToObj(
                i ->
                    switch (needs.get(i)) {
                      case TemplateNeeds.Callable(String signature) ->
                          List.of("std::add_pointer<%s>::type".formatted(signature));
                      case TemplateNeeds.Range() -> List.of("std::vector<int>", "std::string");
                      // The parameters that stand for auto follow the written ones, and have no
                      // nodes.
                      case null -> i < own.size() ? choices(own.get(i), i, types) : ANY_TYPE;
                    })
            .toList();
    return IntStream.range(0, ANY_TYPE.size())
        .mapToObj(choice -> choices.stream().map(it -> it.get(choice % it.size())).toList())
        .distinct()
        .toList();
  }

  /** By the positions of the template's parameters. */
  private Map<Integer, TemplateNeeds> needs(CXCursor template) {
    List<AstNode> required = calls.required(template);
    Map<Integer, TemplateNeeds> needs = new HashMap<>();
    probes
        .needs(new AstNode(calls.unit(), template, null, 0))
        .forEach(
            (position, need) -> {
              if (position < required.size()) {
                TemplateNeeds.bareParameter(required.get(position).canonicalType())
                    .ifPresent(it -> needs.put(it, need));
              }
            });
    return needs;
  }

  private List<String> choices(AstNode parameter, int index, List<String> types) {
    Pattern timePoint = Pattern.compile("time_point<[^<>]*, type-parameter-\\d+-" + index + ">");
    if (!enumerators(parameter).isEmpty()) {
      return enumerators(parameter);
    } else if (parameter.kind() == CXCursor_NonTypeTemplateParameter) {
      boolean isSize = types.stream().anyMatch(it -> it.contains("value-parameter-0-" + index));
      return isSize ? List.of("3", "4") : List.of("0", "1");
    } else if (types.stream().anyMatch(timePoint.asPredicate())) {
      return List.of("std::chrono::seconds", "std::chrono::nanoseconds");
    } else if (ITERATOR.matcher(parameter.spelling()).matches()) {
      String qualifier = parameter.spelling().matches("(?i)_*out.*") ? "" : "const ";
      // The parameter's own qualifiers must apply to the pointer.
      return Stream.of("int", "char")
          .map(it -> "std::add_pointer<%s%s>::type".formatted(qualifier, it))
          .toList();
    }
    return ANY_TYPE;
  }

  /** The call with some arguments for the template; empty if they are too few. */
  private static Optional<Use> substituted(
      CXCursor template, List<String> types, List<String> arguments) {
    Function<MatchResult, String> argument =
        it -> {
          int index = Integer.parseInt(it.group(1));
          return Matcher.quoteReplacement(
              index < arguments.size() ? arguments.get(index) : it.group());
        };
    List<String> parameters =
        types.stream().map(it -> PARAMETER.matcher(it).replaceAll(argument)).toList();
    // The template arguments of a constructor or an operator cannot be written.
    boolean isWritten =
        !ClassReader.constructs(template) && !Cursors.name(template).startsWith("operator");
    return Optional.of(
            new Use(isWritten ? "<" + String.join(",", arguments) + ">" : "", parameters))
        .filter(
            _ ->
                parameters.stream()
                    .noneMatch(it -> it.contains("-parameter-") || it.contains("...")));
  }

  private Stream<CXCursor> probe(CXCursor template, Optional<CXType> owner, Use use) {
    String list =
        use.parameters().stream()
            .map("std::declval<%s>()"::formatted)
            .collect(Collectors.joining(", "));
    boolean constructs = ClassReader.constructs(template);
    String name = Cursors.name(template);
    String callee =
        constructs
            ? owner.map(CppNames::unqualified).orElse("")
            : callee(template, owner) + use.arguments();
    return probes
        .callee(
            "%s(%s)".formatted(callee, list),
            it -> constructs ? ClassReader.constructs(it) : Cursors.name(it).equals(name))
        .stream()
        .filter(it -> !CppTypes.isDependent(CppTypes.of(it)));
  }

  private static String callee(CXCursor template, Optional<CXType> owner) {
    return clang_getTemplateCursorKind(template) == CXCursor_FunctionDecl
        ? "::" + CppNames.qualified(template)
        : "std::declval<%s%s &>().%s"
            .formatted(
                clang_CXXMethod_isConst(template) != 0 ? "const " : "",
                owner.map(CppNames::unqualified).orElse(""),
                Cursors.name(template));
  }
}
