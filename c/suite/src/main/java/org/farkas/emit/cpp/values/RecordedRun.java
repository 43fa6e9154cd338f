package org.farkas.emit.cpp.values;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.farkas.emit.cpp.values.CppRecording.Value;
import org.farkas.plan.CppCheck;
import org.farkas.source.CppEntry;
import org.farkas.source.tree.Expression;
import org.farkas.testcase.FailedCheck;
import org.farkas.testcase.observed.Recorder.Event;
import org.jspecify.annotations.NullMarked;

/** What one run of a test has observed, under the names that the emitted test has. */
@NullMarked
public final class RecordedRun {
  /** The name of the message of the test's exception. */
  public static final String MESSAGE = "what()";

  /** What the run-time calls a value: an object, variable, input, output, result or message. */
  public record Root(String kind, int number) {}

  /**
   * The names of one test.
   *
   * @param roots the values that it has
   * @param receiver the object of its method
   */
  public record Names(Map<Root, Expression> roots, Optional<Root> receiver) {}

  /** A pointer that the test can free. */
  record Owned(String path, String statement) {}

  /** By the text of a root, its parts. */
  final Map<String, Map<Expression, Value>> values = new HashMap<>();

  /** By the symbol of a stub, its calls up to the unit, up to the checks, and in all. */
  final Map<String, Integer> callsBefore = new HashMap<>();

  final Map<String, Integer> callsAfter = new HashMap<>();
  final Map<String, Integer> callsAtEnd = new HashMap<>();

  /** By that symbol and the number of a call. */
  final Map<String, Map<Integer, List<RecordedArgument>>> arguments = new HashMap<>();

  final Map<Integer, Owned> owned = new HashMap<>();

  /** See {@link CppRecording#freedInputs}. */
  final Map<Integer, String> freed = new HashMap<>();

  final List<Integer> leaked = new ArrayList<>();
  final List<Integer> released = new ArrayList<>();
  Optional<String> undefined = Optional.empty();

  /** Negative if the test has not come to its end. */
  int leaks = -1;

  private Optional<Expression> root = Optional.empty();
  private Map<Expression, Value> parts = new HashMap<>();
  private List<RecordedArgument> call = new ArrayList<>();

  /** The last pointer that holds the address of a variable; that says all about its target. */
  private Optional<CppCheck> named = Optional.empty();

  RecordedRun() {}

  /**
   * Reads the events of a run.
   *
   * @param paths keeps the expressions of paths, which most runs of a file repeat
   */
  public RecordedRun(List<Event> events, Names names, Map<String, Expression> paths) {
    events.forEach(each -> add(each, names, paths));
  }

  private void add(Event event, Names names, Map<String, Expression> paths) {
    int number = event.number();
    switch (event.kind()) {
      case "root" -> {
        root = Optional.ofNullable(names.roots().get(new Root(event.path(), number)));
        parts = new LinkedHashMap<>();
        named = Optional.empty();
        root.ifPresent(it -> values.put(it.text(), parts));
      }
      case "same" ->
          names
              .receiver()
              .filter(new Root(event.path(), number)::equals)
              .map(names.roots()::get)
              .ifPresent(it -> addWhole(identity(it.text()), "bool", "01"));
      case "call" -> {
        call = new ArrayList<>();
        arguments.computeIfAbsent(event.path(), _ -> new HashMap<>()).put(number, call);
      }
      case "argument" ->
          call.add(
              new RecordedArgument(
                  RecordedArgument.Kind.valueOf(event.path().toUpperCase(Locale.ROOT)),
                  event.hex()));
      case "calls before" -> callsBefore.put(event.path(), number);
      case "calls after" -> callsAfter.put(event.path(), number);
      case "calls at end" -> callsAtEnd.put(event.path(), number);
      case "frees" -> {
        if (freed.put(number, event.path()) != null) {
          undefined = Optional.of("it frees an input twice");
        }
      }
      case "leaked" -> leaked.add(number);
      case "released" -> released.add(number);
      case "undefined" -> undefined = Optional.of(new FailedCheck(number).text());
      case "end" -> leaks = number;
      default ->
          root.ifPresent(
              it ->
                  addPart(
                      event,
                      paths
                          .computeIfAbsent(event.path(), PathNotation::read)
                          .replace(CppEntry.View.WHOLE, it),
                      names));
    }
  }

  private void addPart(Event event, Expression path, Names names) {
    if (event.kind().equals("owned")) {
      owned.put(event.number(), new Owned(path.text(), textOf(event).replace("@", path.text())));
    } else if (named.filter(it -> it.value().equals(path) || it.guards(presence(path))).isEmpty()) {
      if (!event.kind().equals("address")) {
        parts.put(path, new Value(path, event.kind(), event.hex()));
        return;
      }
      Expression variable = names.roots().get(new Root(textOf(event), event.number()));
      if (variable != null) {
        parts.put(
            path,
            new Value(
                path,
                event.kind(),
                HexFormat.of().formatHex(variable.text().getBytes(StandardCharsets.UTF_8))));
        named = Optional.of(presence(path));
      }
    }
  }

  private static CppCheck presence(Expression pointer) {
    return new CppCheck(new Expression.NotNull(pointer), CppCheck.Kind.TRUE, "");
  }

  private static String textOf(Event event) {
    return new String(HexFormat.of().parseHex(event.hex()), StandardCharsets.UTF_8);
  }

  private void addWhole(String name, String kind, String hex) {
    Expression path = new Expression.Name(name);
    values.put(name, Map.of(path, new Value(path, kind, hex)));
  }

  /** The name of the fact that a method has returned its own object. */
  public static String identity(String receiver) {
    return "&" + CppObjects.RESULT + " == &" + receiver;
  }

  public boolean ended() {
    return leaks >= 0;
  }

  /** A bit for each of these pointers whose block has leaked. */
  public long leakedAmong(Set<String> paths) {
    return leaked.stream()
        .filter(each -> owned.containsKey(each) && paths.contains(owned.get(each).path()))
        .mapToLong(each -> 1L << each)
        .sum();
  }

  public boolean hasReals() {
    return values.values().stream()
        .flatMap(it -> it.values().stream())
        .anyMatch(it -> it.kind().equals("real"));
  }

  /** Drops the parts that differ in another run. */
  public void keepSameAs(RecordedRun other) {
    values.replaceAll(
        (name, own) -> {
          Map<Expression, Value> same = new LinkedHashMap<>(own);
          same.entrySet().retainAll(other.of(name).entrySet());
          return same;
        });
  }

  /**
   * A copy of its values and calls, without the parts and arguments whose keys the predicate
   * accepts. An argument has the same key in all calls of its stub.
   */
  RecordedRun without(Predicate<Object> hidden) {
    RecordedRun rest = new RecordedRun();
    rest.leaks = leaks;
    rest.undefined = undefined;
    rest.callsAfter.putAll(callsAfter);
    rest.callsAtEnd.putAll(callsAtEnd);
    values.forEach(
        (name, all) -> {
          Map<Expression, Value> kept = new LinkedHashMap<>(all);
          kept.keySet().removeIf(path -> hidden.test(List.of(name, CppCheck.topicOf(path))));
          rest.values.put(name, kept);
        });
    arguments.forEach(
        (stub, calls) -> {
          Map<Integer, List<RecordedArgument>> kept = new HashMap<>(calls);
          kept.replaceAll(
              (_, all) ->
                  IntStream.range(0, all.size())
                      .mapToObj(
                          i ->
                              hidden.test(List.of(stub, i)) ? RecordedArgument.UNKNOWN : all.get(i))
                      .toList());
          rest.arguments.put(stub, kept);
        });
    return rest;
  }

  /** Drops the parts of a value. */
  public void forget(String name) {
    values.remove(name);
  }

  /** The parts of a value. */
  public Map<Expression, Value> of(String name) {
    return values.getOrDefault(name, Map.of());
  }
}
