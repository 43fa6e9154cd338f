package org.farkas.emit.cpp.values;

import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.farkas.source.tree.Expression;
import org.farkas.testcase.observed.Recorder.Pass;

/** What the observers have seen of one test. Only what its runs agree on is reliable. */
public final class CppRecording {
  /** A test of which nothing is known. */
  public static final CppRecording NONE = new CppRecording(Map.of(), false, false);

  /** A value; the kind of an enumeration is a text that names its type. */
  public record Value(Expression path, String kind, String hex) {
    public byte[] bytes() {
      return HexFormat.of().parseHex(hex);
    }
  }

  private final RecordedRun first;
  private final RecordedRun second;
  private final RecordedRun before;
  private final RecordedRun releasing;
  private final boolean countsSetUp;
  private final boolean countsDestructors;

  /**
   * Joins the runs of a test.
   *
   * @param countsSetUp whether its checks of stubs include the calls before the unit
   * @param countsDestructors whether they follow the end of its objects
   */
  public CppRecording(Map<Pass, RecordedRun> runs, boolean countsSetUp, boolean countsDestructors) {
    this.first = runs.getOrDefault(Pass.FIRST, new RecordedRun());
    this.second = runs.getOrDefault(Pass.SECOND, new RecordedRun());
    this.before = runs.getOrDefault(Pass.BEFORE, new RecordedRun());
    this.releasing = runs.getOrDefault(Pass.RELEASING, new RecordedRun());
    this.countsSetUp = countsSetUp;
    this.countsDestructors = countsDestructors;
  }

  /** The undefined behaviour that the test performs, if any. */
  public Optional<String> undefinedBehaviour() {
    return first.undefined.or(() -> second.undefined);
  }

  /** Whether the test has run to its end, so that its values are known. */
  public boolean complete() {
    return first.ended() && second.ended();
  }

  /** The same without the values and arguments: what is left does not depend on the compiler. */
  public CppRecording withoutValues() {
    CppRecording rest = new CppRecording(Map.of(Pass.RELEASING, releasing), false, false);
    rest.first.leaks = leaks();
    rest.first.freed.putAll(first.freed);
    return rest;
  }

  private CppRecording(CppRecording whole, RecordedRun second) {
    this.first = whole.first;
    this.second = second;
    this.before = whole.before;
    this.releasing = whole.releasing;
    this.countsSetUp = whole.countsSetUp;
    this.countsDestructors = whole.countsDestructors;
  }

  /** The same, but the values and arguments whose keys the predicate accepts are not reliable. */
  public CppRecording without(Predicate<Object> hidden) {
    return new CppRecording(this, second.without(hidden));
  }

  /** The parts of a variable or expression, in order. */
  public List<Value> values(String root) {
    return complete() ? List.copyOf(first.of(root).values()) : List.of();
  }

  public boolean isStable(String root, Value value) {
    return value.equals(second.of(root).get(value.path()));
  }

  boolean isChanged(String root, Value value) {
    return !value.equals(before.of(root).get(value.path()));
  }

  /** How often the stub with a symbol was called after the set-up. */
  public Optional<Integer> calls(String stub) {
    return Optional.of(allCalls(first, stub))
        .filter(count -> complete() && count == allCalls(second, stub))
        .map(count -> count - earlierCalls(stub));
  }

  private int allCalls(RecordedRun run, String stub) {
    return (countsDestructors ? run.callsAtEnd : run.callsAfter).getOrDefault(stub, 0);
  }

  /** How often the set-up has called it. */
  public int earlierCalls(String stub) {
    return countsSetUp ? 0 : first.callsBefore.getOrDefault(stub, 0);
  }

  /**
   * An argument of a call; empty if the runs differ.
   *
   * @param call counts from the start of the test
   * @param compared gives the part of an argument that matters
   */
  public Optional<RecordedArgument> argument(
      String stub, int call, int index, UnaryOperator<RecordedArgument> compared) {
    Function<RecordedRun, Optional<RecordedArgument>> in =
        run ->
            run.arguments.getOrDefault(stub, Map.of()).getOrDefault(call, List.of()).stream()
                .skip(index)
                .findFirst()
                .map(compared);
    return in.apply(first).filter(it -> in.apply(second).equals(Optional.of(it)));
  }

  /** The statements that free what the test owns, by the paths of the pointers. */
  public Map<String, String> releases() {
    Map<String, String> statements = new LinkedHashMap<>();
    if (releasing.ended()) {
      releasing.released.stream()
          .map(releasing.owned::get)
          .filter(Objects::nonNull)
          .forEach(each -> statements.put(each.path(), each.statement()));
    }
    return statements;
  }

  /** How many blocks remain allocated and unreachable after these statements. */
  public int leaks() {
    return Math.max(0, releasing.ended() ? releasing.leaks : first.leaks);
  }

  /** By the id of an input that the code frees, its allocator: malloc, new or new_array. */
  public Map<Integer, String> freedInputs() {
    return first.freed;
  }
}
