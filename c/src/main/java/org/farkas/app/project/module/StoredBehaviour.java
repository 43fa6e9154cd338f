package org.farkas.app.project.module;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.c.ClangEngine;
import org.farkas.app.rerun.ChangedBehaviour;
import org.farkas.emit.syntax.CharacterText;
import org.farkas.exec.observe.AssertedCalls;
import org.farkas.replay.store.StoredSuite;
import org.farkas.replay.store.StoredTest;
import org.farkas.report.ModuleReport;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.NativeRunner;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.ObservedCall;
import org.farkas.testcase.PointerTarget;
import org.farkas.testcase.SeedFit;
import org.jspecify.annotations.NullMarked;

/** Compares what the stored tests of a function expect with what its code does now. */
@NullMarked
final class StoredBehaviour {
  private StoredBehaviour() {}

  /**
   * The differences.
   *
   * @param calls by test, the stub calls that it made, and its {@link StoredHeap}
   */
  static List<ModuleReport.Change> changes(
      ClangEngine engine,
      StoredSuite suite,
      Map<String, List<String>> calls,
      AssertedCalls asserted) {
    List<ModuleReport.Change> changes = new ArrayList<>();
    StoredHeap heap = new StoredHeap(engine);
    try (NativeRunner runner = engine.runner()) {
      for (StoredTest test : suite.tests()) {
        List<String> found =
            differences(engine, test, Optional.ofNullable(calls.get(test.id())), asserted, runner);
        List<String> blocks = calls.get(StoredHeap.key(test.id()));
        if (found.isEmpty() && blocks != null) {
          found =
              ChangedBehaviour.fitted(test, engine.source())
                  .inputs()
                  .flatMap(each -> heap.difference(blocks, each))
                  .stream()
                  .toList();
        }
        found.forEach(
            each -> changes.add(new ModuleReport.Change(suite.function(), test.id(), each)));
      }
    }
    return changes;
  }

  private static List<String> differences(
      ClangEngine engine,
      StoredTest test,
      Optional<List<String>> calls,
      AssertedCalls asserted,
      NativeRunner runner) {
    SeedFit.Fitted fitted = ChangedBehaviour.fitted(test, engine.source());
    if (fitted.inputs().isEmpty()) {
      return fitted.changed() && test.results().isPresent()
          ? List.of("it no longer matches the source: " + fitted.reason())
          : List.of();
    }
    InputVector inputs = fitted.inputs().get();
    List<String> differences = ChangedBehaviour.of(test, inputs, engine.source(), runner);
    if (!differences.isEmpty() || calls.isEmpty()) {
      return differences;
    }
    List<ObservedCall> now = engine.calls(inputs);
    // Earlier versions stored the calls of a test's set-up, too.
    return texts(now.stream()).equals(calls.get())
        ? List.of()
        : differences(calls.get(), ofUnit(now), name -> asserted.isCommand(name, inputs));
  }

  /** Compares stub calls as a suite does: commands in order, queries by their arguments alone. */
  private static List<String> differences(
      List<String> before, List<String> now, Predicate<String> isCommand) {
    Predicate<String> command = call -> isCommand.test(call.substring(0, call.indexOf('(')));
    List<String> expected = before.stream().filter(command).toList();
    List<String> actual = now.stream().filter(command).toList();
    int first = Arrays.mismatch(expected.toArray(), actual.toArray());
    if (first >= 0) {
      return List.of(
          "stub call %d is %s, expected %s"
              .formatted(first + 1, call(actual, first), call(expected, first)));
    }
    Set<String> made = Set.copyOf(now);
    return before.stream()
        .filter(call -> !call.endsWith("()") && !made.contains(call))
        .limit(1)
        .map(call -> "the stub call " + call + " is missing")
        .toList();
  }

  private static String call(List<String> calls, int index) {
    return index < calls.size() ? calls.get(index) : "none";
  }

  /** The stub calls of a run, with their arguments, which suites assert too. */
  static List<String> calls(ClangEngine engine, InputVector inputs) {
    return ofUnit(engine.calls(inputs));
  }

  private static List<String> ofUnit(List<ObservedCall> calls) {
    return texts(calls.stream().filter(call -> !call.setUp()));
  }

  private static List<String> texts(Stream<ObservedCall> calls) {
    return calls
        .map(
            call ->
                call.arguments().values().stream()
                    .map(StoredBehaviour::argument)
                    .collect(Collectors.joining(", ", call.function() + "(", ")")))
        .toList();
  }

  private static String argument(ObservedCall.Argument argument) {
    ObjectValue value = argument.value();
    if (argument.text().isPresent()) {
      return CharacterText.string(argument.text().get());
    }
    if (!value.pointers().isEmpty()) {
      return value.pointers().values().stream().allMatch(PointerTarget.Null.class::isInstance)
          ? "NULL"
          : "pointer";
    }
    int bits = Byte.SIZE * value.sizeBytes();
    BigInteger number = value.number(0, bits);
    return (bits >= Integer.SIZE && number.testBit(bits - 1)
            ? number.subtract(BigInteger.ONE.shiftLeft(bits))
            : number)
        .toString();
  }
}
