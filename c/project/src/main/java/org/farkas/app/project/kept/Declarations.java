package org.farkas.app.project.kept;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.app.committed.ApiChanges;
import org.farkas.app.committed.Signature;
import org.farkas.app.committed.SuiteRecord;
import org.farkas.app.committed.text.Piece;
import org.farkas.app.committed.text.SuiteText;
import org.farkas.source.CType;
import org.farkas.source.CppEntry;
import org.farkas.source.FunctionInfo;
import org.farkas.source.SourceModel;
import org.farkas.testcase.StubNames;
import org.farkas.testcase.scenario.Scenario;
import org.farkas.testcase.scenario.ScenarioValue;
import org.jspecify.annotations.NullMarked;

/** The signatures of a module, and what their changes mean for scenarios. */
@NullMarked
final class Declarations {
  /** Marks the signature of a stub among those of the types. */
  private static final String STUB = "s";

  final List<Signature> functions;
  final List<Signature> types;
  final ApiChanges changes;

  /** The new names of stubbed C functions whose old names are no longer declared. */
  final Map<String, String> renamedStubs = new TreeMap<>();

  private final List<Signature> stubs;
  private final SourceModel source;

  Declarations(ModuleCode code, SuiteRecord before) {
    this.source = code.engine().source();
    List<FunctionInfo> callable =
        code.functions().all().stream()
            .flatMap(it -> source.function(it).stream())
            .filter(FunctionInfo::callable)
            .toList();
    this.functions = callable.stream().map(Declarations::signature).toList();
    Map<String, Signature> all = new TreeMap<>();
    for (CType type : Scenario.types(source)) {
      if (type instanceof CType.Record record
          && record.spelling().matches("(struct |union )?[A-Za-z][\\w:]*")) {
        all.put(
            record.spelling(),
            signature(
                record.spelling(),
                record.fields().stream()
                    .filter(it -> !it.name().isEmpty())
                    .map(it -> slot(it.name(), Scenario.typeName(it.type()), ""))));
      }
    }
    callable.stream()
        .flatMap(it -> entry(it).stream())
        .limit(1)
        .forEach(
            entry ->
                entry
                    .effects()
                    .observers()
                    .state()
                    .forEach(
                        (name, members) ->
                            all.putIfAbsent(
                                name,
                                signature(
                                    name,
                                    members.stream().map(it -> slot(it.name(), it.type(), ""))))));
    this.types = List.copyOf(all.values());
    this.changes = new ApiChanges(before, functions, types);
    this.stubs =
        code.engine().program().module().functions().keySet().stream()
            .flatMap(it -> source.function(it).stream())
            .filter(it -> !it.defined() && !it.fromSystemHeader() && it.cpp().isEmpty())
            .map(
                it ->
                    new Signature(
                        it.name(),
                        it.name(),
                        STUB + Signature.hash(StubNames.signature(it.type())),
                        List.of()))
            .toList();
    ApiChanges.matched(
            before.types().stream().filter(it -> it.result().startsWith(STUB)).toList(), stubs)
        .forEach(
            (old, match) -> {
              if (source.function(old).isEmpty()) {
                renamedStubs.put(old, match.now().name());
              }
            });
  }

  private static Optional<CppEntry> entry(FunctionInfo function) {
    return function.entry();
  }

  private static Signature signature(FunctionInfo function) {
    String result =
        entry(function)
            .map(it -> it.effects().resultType())
            .orElseGet(() -> Scenario.typeName(function.type().result()));
    return new Signature(
        function.name(),
        word(function.qualifiedName()),
        Signature.hash(result),
        Scenario.parameters(function).entrySet().stream()
            .map(it -> slot(it.getKey(), it.getValue(), function.cpp().isPresent() ? "{}" : "0"))
            .toList());
  }

  private static Signature signature(String type, Stream<Signature.Slot> members) {
    return new Signature(type, word(type), "t", members.toList());
  }

  private static Signature.Slot slot(String name, String type, String zero) {
    return new Signature.Slot(name, Signature.hash(type), zero);
  }

  private static String word(String name) {
    return name.replaceFirst("(?<!operator|<)<[^:]*>$", "").replaceFirst(".*[: ]", "");
  }

  /** The name by which scenarios call a function. */
  String called(String function) {
    return source.function(function).map(FunctionInfo::qualifiedName).orElse(function);
  }

  /** The stubs, and the types of which a suite names a member. */
  List<Signature> typesIn(SuiteText suite) {
    Set<String> members =
        suite.tests().stream()
            .flatMap(it -> suite.piecesOf(it).stream())
            .map(Piece::tokens)
            .flatMap(
                tokens ->
                    IntStream.range(0, tokens.size())
                        .filter(
                            i ->
                                tokens.is(i - 1, ".", ">") || tokens.text(i).startsWith("private_"))
                        .mapToObj(i -> tokens.text(i).replaceFirst("^private_", "")))
            .collect(Collectors.toSet());
    return Stream.concat(
            stubs.stream(), types.stream().filter(it -> !Collections.disjoint(it.names(), members)))
        .toList();
  }

  /** A stored scenario in today's names. */
  Scenario followed(Scenario old) {
    if (changes.changedFunctions().isEmpty()
        && changes.changedTypes().isEmpty()
        && renamedStubs.isEmpty()) {
      return old;
    }
    return new Scenario(
        old.operations().stream().map(this::followed).toList(),
        followed(old.variables()),
        followed(old.surroundings()),
        followed(old.objects()),
        old.stubs().stream()
            .map(
                it ->
                    new Scenario.StubAnswer(
                        renamedStubs.getOrDefault(it.function(), it.function()),
                        it.call(),
                        it.result().map(this::followed),
                        followed(it.outputs())))
            .toList(),
        old.failingAllocations(),
        old.stop());
  }

  private Scenario.Operation followed(Scenario.Operation old) {
    SequencedMap<String, ScenarioValue> given = followed(old.arguments());
    SequencedMap<String, ScenarioValue> arguments = new LinkedHashMap<>();
    Optional.ofNullable(given.remove(Scenario.RECEIVER))
        .ifPresent(it -> arguments.put(Scenario.RECEIVER, it));
    String word = word(old.name());
    Optional<ApiChanges.Match> match =
        changes.changedFunctions().stream()
            .filter(
                it ->
                    (word.equals(it.before().word()) || word.equals(it.now().word()))
                        && it.before().slots().size() == given.size())
            .findFirst();
    if (match.isEmpty()) {
      arguments.putAll(given);
      return new Scenario.Operation(
          old.form(), old.name(), arguments, old.result(), old.times(), old.overload());
    }
    Signature now = match.get().now();
    List<String> typeNames =
        List.copyOf(Scenario.parameters(source.function(now.name()).orElseThrow()).values());
    List<ScenarioValue> values =
        match
            .get()
            .arguments(
                List.copyOf(given.values()),
                i ->
                    typeNames.get(i).matches(".*[*\\]]")
                        ? new ScenarioValue.Null()
                        : new ScenarioValue.Scalar("0"));
    IntStream.range(0, values.size())
        .forEach(i -> arguments.put(now.names().get(i), values.get(i)));
    return new Scenario.Operation(
        old.form(),
        old.name().replaceFirst(Pattern.quote(word) + "$", Matcher.quoteReplacement(now.word())),
        arguments,
        old.result(),
        old.times());
  }

  private <K> SequencedMap<K, ScenarioValue> followed(Map<K, ScenarioValue> old) {
    SequencedMap<K, ScenarioValue> values = new LinkedHashMap<>(old);
    values.replaceAll((_, value) -> followed(value));
    return values;
  }

  /** Members that still fit some type are left alone. */
  private ScenarioValue followed(ScenarioValue old) {
    if (old instanceof ScenarioValue.Elements it) {
      return new ScenarioValue.Elements(new TreeMap<>(followed(it.elements())), it.length());
    }
    if (!(old instanceof ScenarioValue.Members(SequencedMap<String, ScenarioValue> members))) {
      return old;
    }
    Optional<ApiChanges.Match> type =
        changes.changedTypes().stream()
            .filter(it -> it.before().names().containsAll(members.keySet()))
            .findFirst()
            .filter(_ -> types.stream().noneMatch(it -> it.names().containsAll(members.keySet())));
    SequencedMap<String, ScenarioValue> now = new LinkedHashMap<>();
    members.forEach(
        (name, value) ->
            type.map(it -> it.nameOf(name))
                .orElse(Optional.of(name))
                .ifPresent(it -> now.put(it, followed(value))));
    return new ScenarioValue.Members(now);
  }
}
