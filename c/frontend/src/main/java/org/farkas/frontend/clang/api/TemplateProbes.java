package org.farkas.frontend.clang.api;

import static org.bytedeco.llvm.global.clang.CXCursor_CallExpr;
import static org.bytedeco.llvm.global.clang.CXType_Record;
import static org.bytedeco.llvm.global.clang.clang_getCanonicalType;
import static org.bytedeco.llvm.global.clang.clang_getTypedefDeclUnderlyingType;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bytedeco.llvm.clang.CXCursor;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.Cursors;
import org.farkas.frontend.clang.ast.Syntax;
import org.farkas.frontend.clang.ast.TranslationUnit;
import org.farkas.frontend.clang.cpp.declared.CppNames;
import org.jspecify.annotations.NullMarked;

/**
 * Declarations that make clang instantiate templates. Libclang shows the members of an instance
 * only where code names them. A reading asks for probes, and the next reading has their answers.
 */
@NullMarked
final class TemplateProbes {
  static final String NAMESPACE = "farkas_probes";
  final UsedInstances used = new UsedInstances();

  /** By what each asks, its text with {@code %} for its name. */
  private final SequencedMap<String, String> asked = new LinkedHashMap<>();

  private final Map<String, Integer> numbers = new HashMap<>();
  private final Map<String, AstNode> answers = new HashMap<>();
  private final Map<TranslationUnit.Position, Map<Integer, TemplateNeeds>> needs = new HashMap<>();

  /** By the qualified names of class templates. */
  private final SequencedMap<String, Optional<StandIn>> standIns = new LinkedHashMap<>();

  /** Whether the public headers have templates of classes or functions. */
  boolean meetsTemplates;

  final Set<String> namespaces = new TreeSet<>(Set.of("std"));

  /** The member templates of an instance have no bodies, so the answer for their place is kept. */
  Map<Integer, TemplateNeeds> needs(AstNode template) {
    study(template);
    return needs.getOrDefault(template.unit().fileLocation(template.location()), Map.of());
  }

  /** Reads a function template whose instances a later reading will choose. */
  void study(AstNode template) {
    needs.computeIfAbsent(
        template.unit().fileLocation(template.location()), _ -> TemplateNeeds.of(template));
  }

  /** The stand-in that a class template needs. The next reading has its definition. */
  Optional<StandIn> standIn(AstNode template) {
    return standIns.computeIfAbsent(
        CppNames.qualified(template.cursor()),
        _ -> StandIn.of(template).filter(it -> standIn(it.name()).isEmpty()));
  }

  Optional<StandIn> standIn(String name) {
    return standIns().filter(it -> it.name().equals(name)).findFirst();
  }

  private Stream<StandIn> standIns() {
    return standIns.values().stream().flatMap(Optional::stream);
  }

  int count() {
    return asked.size();
  }

  String text() {
    List<String> lines = new ArrayList<>();
    namespaces.forEach(it -> lines.add("using namespace ::" + it + ";"));
    asked.forEach((key, text) -> lines.add(text.replaceFirst("%", "probe" + numbers.get(key))));
    return standIns().map(StandIn::definition).collect(Collectors.joining())
        + lines.stream()
            .collect(Collectors.joining("\n", "namespace " + NAMESPACE + " {\n", "\n}\n"));
  }

  /** Takes the namespace of the probes in a new reading. */
  void take(List<AstNode> declarations) {
    answers.clear();
    declarations.forEach(it -> answers.put(it.spelling(), it));
  }

  private Optional<AstNode> ask(String key, Supplier<String> text) {
    asked.computeIfAbsent(key, _ -> text.get());
    return Optional.ofNullable(
        answers.get("probe" + numbers.computeIfAbsent(key, _ -> numbers.size())));
  }

  /** The class that a name stands for, if it is valid. */
  Optional<CXType> type(String name) {
    return anyType(name).filter(it -> it.kind() == CXType_Record);
  }

  Optional<CXType> anyType(String name) {
    return alias("", name);
  }

  /**
   * A vector for the elements of an expression, if it is a range. Overloads decide that, because
   * clang would correct a faulty call, and go on.
   */
  Optional<CXType> elements(String range) {
    return alias(
            "template <class R> void farkas_range(R &, long); template <class R> auto"
                + " farkas_range(R &all, int) -> std::vector<typename"
                + " std::decay<decltype(all.end(), *all.begin())>::type>; ",
            "decltype(farkas_range(std::declval<decltype(%s) &>(), 0))".formatted(range))
        .filter(it -> it.kind() == CXType_Record);
  }

  private Optional<CXType> alias(String declarations, String type) {
    return ask(type, () -> declarations + "using % = " + type + ";")
        .map(it -> clang_getCanonicalType(clang_getTypedefDeclUnderlyingType(it.cursor())));
  }

  /** Using-declarations for the constructors and for some methods of an instance. */
  List<AstNode> members(String type, Collection<String> names) {
    return ask(
            "members of " + type,
            () ->
                names.stream()
                    .map(it -> " using Base::" + it + ";")
                    .collect(
                        Collectors.joining(
                            "",
                            "struct % : "
                                + type
                                + " { using Base = "
                                + type
                                + "; using Base::Base;",
                            " };")))
        .map(AstNode::children)
        .orElse(List.of());
  }

  /** The function that a call chooses, if it is the wanted one. */
  Optional<CXCursor> callee(String call, Predicate<CXCursor> isWanted) {
    return ask(call, () -> "using % = decltype(" + call + ");").stream()
        .flatMap(Syntax::descendants)
        .filter(it -> it.kind() == CXCursor_CallExpr)
        .map(AstNode::referenced)
        .filter(it -> Cursors.isFunction(it.kind()) && isWanted.test(it))
        .findFirst();
  }
}
