package org.farkas.rows;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** Replaces rows that let one allocation fail by a row that lets each of them fail in turn. */
@NullMarked
record AllocationLoops(Subject subject) {
  /** A call with more allocations keeps its rows with numbers. */
  private static final int MAX_ALLOCATIONS = 24;

  /** The index of the one step that lets an allocation fail; empty if there is no such step. */
  private OptionalInt failingStep(Row row) {
    int[] all =
        row.steps().stream()
            .filter(
                it ->
                    subject.signatures().get(it.operation()).use()
                        == Signature.Use.FAILED_ALLOCATION)
            .mapToInt(Step::id)
            .toArray();
    return all.length == 1 && !row.has(Row.Trait.KEEPS_STATE)
        ? OptionalInt.of(all[0])
        : OptionalInt.empty();
  }

  private static List<Step> failing(Row row, int step, int number) {
    Step old = row.steps().get(step);
    return Steps.with(row.calls(), old.with(0, old.arguments().getFirst().withValue(number)));
  }

  /**
   * A loop has the steps of a run in which no allocation fails, and the pieces of all its runs. One
   * body must be able to run them all.
   */
  List<Row> of(List<Row> rows, long millis) {
    Map<List<Step>, List<Row>> alike = new LinkedHashMap<>();
    List<Row> all = new ArrayList<>();
    for (Row each : rows) {
      failingStep(each)
          .ifPresentOrElse(
              it -> alike.computeIfAbsent(failing(each, it, 0), _ -> new ArrayList<>()).add(each),
              () -> all.add(each));
    }
    List<List<Row>> groups = List.copyOf(alike.values());
    List<List<Row>> turns = groups.stream().<List<Row>>map(_ -> new ArrayList<>()).toList();
    List<Integer> open = new ArrayList<>(IntStream.range(0, groups.size()).boxed().toList());
    BitSet complete = new BitSet();
    long end = subject.nowMillis() + millis;
    for (int number = 1; number <= MAX_ALLOCATIONS && !open.isEmpty(); number++) {
      List<List<Step>> batch = new ArrayList<>();
      for (int i : open) {
        Row first = groups.get(i).getFirst();
        batch.add(failing(first, failingStep(first).orElseThrow(), number));
      }
      Iterator<Optional<Row>> answers =
          subject.confirm(batch, end - subject.nowMillis()).iterator();
      open.removeIf(
          i -> {
            Optional<Row> row =
                answers
                    .next()
                    .filter(it -> it.tolerated().isEmpty() && !it.has(Row.Trait.KEEPS_STATE));
            row.ifPresent(turns.get(i)::add);
            complete.set(i, row.filter(it -> !it.has(Row.Trait.FAILS_ALLOCATION)).isPresent());
            return row.isEmpty() || complete.get(i);
          });
    }
    for (int i = 0; i < groups.size(); i++) {
      List<Body> bodies =
          complete.get(i) ? Body.group(turns.get(i), subject.signatures()) : List.of();
      all.addAll(
          bodies.size() == 1 ? List.of(loop(bodies.getFirst(), groups.get(i))) : groups.get(i));
    }
    return all;
  }

  private static Row loop(Body body, List<Row> replaced) {
    Row sample = body.sample();
    Probe probe = sample.probe();
    Set<Row.Trait> traits = EnumSet.noneOf(Row.Trait.class);
    body.rows().forEach(it -> traits.addAll(it.traits()));
    Goals goals =
        new Goals(body.rows().stream().flatMapToInt(it -> it.probe().goals().stream()).distinct());
    return new Row(
        sample.steps(),
        new Probe(goals, 1, true, probe.oddities(), probe.textSize(), probe.textHash()),
        sample.shows(),
        traits,
        List.of(),
        List.of(),
        replaced.stream().flatMap(it -> it.kills().stream()).toList(),
        body.rows());
  }
}
