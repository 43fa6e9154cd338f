package org.farkas.frontend.clang.api;

import static org.bytedeco.llvm.global.clang.CXCursor_CallExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_LambdaExpr;
import static org.bytedeco.llvm.global.clang.CXCursor_ParmDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_ReturnStmt;
import static org.bytedeco.llvm.global.clang.CXCursor_TypeAliasDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_TypedefDecl;
import static org.bytedeco.llvm.global.clang.CXCursor_VarDecl;
import static org.bytedeco.llvm.global.clang.CXType_ConstantArray;
import static org.bytedeco.llvm.global.clang.CXType_Enum;
import static org.bytedeco.llvm.global.clang.CXType_Record;
import static org.bytedeco.llvm.global.clang.clang_getCanonicalCursor;
import static org.bytedeco.llvm.global.clang.clang_getTypeDeclaration;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bytedeco.llvm.clang.CXCursor;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.base.ProjectFiles;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.Cursors;
import org.farkas.frontend.clang.ast.Syntax;
import org.farkas.frontend.clang.ast.TranslationUnit;
import org.farkas.frontend.clang.cpp.declared.CppNames;
import org.farkas.frontend.clang.cpp.declared.CppTypes;
import org.farkas.frontend.clang.cpp.declared.TemplateArguments;
import org.jspecify.annotations.NullMarked;

/** The instances of a library's templates in its tests and examples, as clang sees them. */
@NullMarked
final class UsedInstances {
  private static final int MAX_USES = 12;

  /** A use in the committed suite outweighs all others. Only a chosen instance earns coverage. */
  static final int COMMITTED = 100_000;

  /** A macro that starts a test, as in {@code TEST_CASE("name")}. */
  private static final Pattern TEST_MACRO =
      Pattern.compile("(?m)^([A-Z][A-Z_0-9]++)\\h*+\\(.*\\)\\s*+\\{");

  private static final String TEST_FUNCTION =
      """
      #define FARKAS_JOINED(name, number) name##number
      #define FARKAS_TEST(number) static void FARKAS_JOINED(farkas_test, number)()
      """;

  /**
   * A call of a function template.
   *
   * @param arguments those of the template, in their brackets; may be empty
   * @param parameters their types, in which a pointer to a function stands for a lambda
   */
  record Use(String arguments, List<String> parameters) {}

  /** By the qualified name of a class template, how often each instance occurs. */
  private final Map<String, Map<String, Integer>> classes = new HashMap<>();

  private final Map<String, Map<Use, Integer>> functions = new HashMap<>();

  /** By the types of the lambdas so far, the pointers to functions that take their places. */
  private final Map<String, String> lambdas = new HashMap<>();

  private int weight;

  /**
   * One file with all callers, so that their framework is parsed once. The bodies of tests are
   * parsed even if it is not installed.
   */
  static String joined(List<Path> callers) {
    String macros =
        callers.stream()
            .flatMap(
                it ->
                    TEST_MACRO
                        .matcher(ProjectFiles.text(it, StandardCharsets.ISO_8859_1))
                        .results())
            .map(it -> it.group(1))
            .distinct()
            .map("#ifndef %1$s\n#define %1$s(...) FARKAS_TEST(__COUNTER__)\n#endif\n"::formatted)
            .collect(Collectors.joining());
    return IntStream.range(0, callers.size())
        .mapToObj(
            i ->
                "#undef main\n#define main farkas_main%d\n#include \"%s\"\n"
                    .formatted(i, callers.get(i)))
        .collect(Collectors.joining("", TEST_FUNCTION + macros, ""));
  }

  /**
   * Reads the parsed callers, which may have errors.
   *
   * @param isCaller whether a declaration stands in one of them
   * @param isOwn whether it belongs to the library
   * @param weight what each instance counts at least
   */
  void read(
      TranslationUnit unit, Predicate<CXCursor> isCaller, Predicate<CXCursor> isOwn, int weight) {
    this.weight = weight;
    List<AstNode> nodes =
        unit.topLevel().stream()
            .filter(it -> isCaller.test(it.cursor()))
            .flatMap(Syntax::descendants)
            .toList();
    nodes.stream()
        .filter(it -> it.kind() == CXCursor_LambdaExpr)
        .forEach(it -> noteLambda(it, isOwn));
    for (AstNode each : nodes) {
      switch (each.kind()) {
        case CXCursor_VarDecl, CXCursor_TypedefDecl, CXCursor_TypeAliasDecl ->
            noteClass(each, isOwn);
        case CXCursor_CallExpr -> {
          noteClass(each, isOwn);
          noteCall(unit, each.referenced(), isOwn);
        }
        default -> {}
      }
    }
  }

  /** Whether a file with only the library's headers can name a type. */
  private static boolean isShared(CXType whole, Predicate<CXCursor> isOwn) {
    CXType type = CppTypes.target(whole);
    if (CppTypes.isDependent(type) || !CppTypes.isSpellable(type)) {
      return false;
    } else if (type.kind() != CXType_Record && type.kind() != CXType_Enum) {
      return type.kind() != CXType_ConstantArray;
    }
    return (Cursors.inSystemHeader(type) || isOwn.test(clang_getTypeDeclaration(type)))
        && CppTypes.arguments(type).stream().allMatch(it -> isShared(it, isOwn));
  }

  private void noteLambda(AstNode lambda, Predicate<CXCursor> isOwn) {
    List<CXType> parameters =
        lambda.children().stream()
            .filter(it -> it.kind() == CXCursor_ParmDecl)
            .map(AstNode::canonicalType)
            .toList();
    Optional<CXType> result =
        Syntax.descendants(lambda.lastChild())
            .filter(it -> it.kind() == CXCursor_ReturnStmt && !it.children().isEmpty())
            .map(it -> it.lastChild().canonicalType())
            .findFirst();
    if (Stream.concat(parameters.stream(), result.stream()).allMatch(it -> isShared(it, isOwn))) {
      lambdas.put(
          CppNames.unqualified(lambda.canonicalType()),
          "std::add_pointer<%s(%s)>::type"
              .formatted(
                  result.map(CppNames::unqualified).orElse("void"),
                  parameters.stream().map(CppNames::of).collect(Collectors.joining(", "))));
    }
  }

  private void noteClass(AstNode node, Predicate<CXCursor> isOwn) {
    CXType type = CppTypes.target(node.canonicalType());
    if (type.kind() == CXType_Record
        && !CppTypes.template(type).isEmpty()
        && !Cursors.inSystemHeader(type)
        && isShared(type, isOwn)) {
      count(
          classes, CppNames.qualified(clang_getTypeDeclaration(type)), CppNames.unqualified(type));
    }
  }

  private void noteCall(TranslationUnit unit, CXCursor callee, Predicate<CXCursor> isOwn) {
    if (!Cursors.isFunction(callee.kind())
        || !TemplateArguments.areTakenBy(callee)
        || !isOwn.test(callee)) {
      return;
    }
    List<String> parameters = new ArrayList<>();
    for (CXType each : CppTypes.parameters(callee)) {
      Optional<String> type = passed(each, isOwn);
      if (type.isEmpty()) {
        return;
      }
      parameters.add(type.get());
    }
    // A string literal becomes a pointer, so its type must be deduced again.
    String arguments = TemplateArguments.of(callee).replaceFirst(".*\\[.*", "");
    new AstNode(unit, callee, null, 0)
        .template()
        .ifPresent(it -> count(functions, placeOf(it), new Use(arguments, parameters)));
  }

  /** The type that a test passes for a parameter; empty if it has none. */
  private Optional<String> passed(CXType parameter, Predicate<CXCursor> isOwn) {
    CXType type = CppTypes.referred(parameter);
    if (CppNames.of(type).matches("const char ?\\[\\d+]")) {
      return Optional.of("const char *");
    }
    return Optional.ofNullable(lambdas.get(CppNames.unqualified(type)))
        .or(() -> Optional.of(CppNames.of(parameter)).filter(_ -> isShared(parameter, isOwn)));
  }

  /** It is the same in all readings, and for the members of all instances of a class. */
  private static String placeOf(AstNode template) {
    AstNode first =
        new AstNode(template.unit(), clang_getCanonicalCursor(template.cursor()), null, 0);
    return CppNames.qualified(first.cursor())
        + "@"
        + first.unit().fileLocation(first.location()).offset();
  }

  private <T> void count(Map<String, Map<T, Integer>> all, String template, T use) {
    all.computeIfAbsent(template, _ -> new LinkedHashMap<>())
        .merge(use, weight, (old, _) -> Math.max(old + 1, weight));
  }

  /** The commonest come first. */
  List<String> ofClass(AstNode template) {
    return commonest(classes.getOrDefault(CppNames.qualified(template.cursor()), Map.of()));
  }

  List<Use> ofFunction(AstNode template) {
    return commonest(functions.getOrDefault(placeOf(template), Map.of()));
  }

  /** How many instances of a function template the committed suite has. */
  long committed(AstNode template) {
    return functions.getOrDefault(placeOf(template), Map.of()).values().stream()
        .filter(it -> it >= COMMITTED)
        .count();
  }

  private static <T> List<T> commonest(Map<T, Integer> counts) {
    return counts.entrySet().stream()
        .sorted(Map.Entry.<T, Integer>comparingByValue().reversed())
        .map(Map.Entry::getKey)
        .limit(MAX_USES)
        .toList();
  }
}
