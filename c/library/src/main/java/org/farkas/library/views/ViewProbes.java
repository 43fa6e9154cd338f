package org.farkas.library.views;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.rows.Argument;
import org.farkas.rows.Place;
import org.farkas.rows.Row;
import org.farkas.rows.RowFinder;
import org.farkas.rows.Signature;
import org.farkas.rows.Step;
import org.farkas.rows.Steps;
import org.farkas.rows.Subject;
import org.jspecify.annotations.NullMarked;

/** Chooses the objects on which the views of each type are tried. */
@NullMarked
record ViewProbes(Subject subject, Set<Integer> pure) {
  private static final int RICH_OBJECTS = 8;
  private static final int PER_GETTER = 2;
  private static final int MAX_PROBES = 48;
  private static final int SAMPLES = 8;

  private record Watched(List<Step> steps, Place object) {
    /** Without a view, the steps can be confirmed before any view is known to work. */
    List<Step> quiet() {
      return Steps.calls(steps).stream().map(it -> it.silenced(0)).toList();
    }
  }

  /**
   * By type, steps that make and release one of its objects, and watch it.
   *
   * @param samples texts that may give an object more contents than the search has needed
   */
  SortedMap<Integer, List<List<Step>>> of(
      List<RowFinder.Found> found, List<String> samples, long millis) {
    SortedMap<Integer, List<Watched>> byType = new TreeMap<>();
    Map<Object, Integer> counts = new HashMap<>();
    for (RowFinder.Found each :
        found.stream()
            .sorted(Comparator.comparingLong(it -> -it.goals().stream().count()))
            .toList()) {
      List<Step> calls = Steps.calls(each.steps());
      if (calls.stream()
          .map(this::signature)
          .anyMatch(it -> it.use().compareTo(Signature.Use.INVENTED) > 0)) {
        continue;
      }
      for (Step step : calls) {
        // An object on which the search has called a getter with success is a good one for that.
        boolean isGetter = pure.contains(step.operation());
        for (Place object :
            isGetter ? step.sources().limit(1).toList() : signature(step).madeBy(step)) {
          int type = signature(calls.get(object.step())).typeOf(object.part());
          Object key = isGetter ? List.of(type, step.operation()) : type;
          if (type != Signature.NO_TYPE
              && counts.merge(key, 1, Integer::sum) <= (isGetter ? PER_GETTER : RICH_OBJECTS)) {
            byType.computeIfAbsent(type, _ -> new ArrayList<>()).add(new Watched(calls, object));
          }
        }
        if (isGetter
            && signature(step).resultType() != Signature.NO_TYPE
            && counts.merge(signature(step).resultType(), 1, Integer::sum) <= RICH_OBJECTS) {
          byType
              .computeIfAbsent(signature(step).resultType(), _ -> new ArrayList<>())
              .add(new Watched(calls, Place.result(step.id())));
        }
      }
    }
    byType.replaceAll(
        (_, all) ->
            Stream.concat(withSamples(all.getFirst(), samples), all.stream())
                .distinct()
                .limit(MAX_PROBES)
                .toList());
    List<Watched> all = byType.values().stream().flatMap(List::stream).toList();
    Iterator<Optional<Row>> rows =
        subject.confirm(all.stream().map(Watched::quiet).toList(), millis).iterator();
    SortedMap<Integer, List<List<Step>>> probes = new TreeMap<>();
    byType.forEach(
        (type, own) ->
            own.forEach(
                each ->
                    rows.next()
                        .filter(
                            it ->
                                it.probe().oddities() == 0
                                    && it.calls().size() == each.steps.size())
                        .ifPresent(
                            it ->
                                probes
                                    .computeIfAbsent(type, _ -> new ArrayList<>())
                                    .add(watching(it, each.object)))));
    return probes;
  }

  private Signature signature(Step step) {
    return subject.signatures().get(step.operation());
  }

  private static List<Step> watching(Row row, Place object) {
    return row.steps().stream()
        .map(it -> it.silenced(it.id() == object.step() ? 1L << object.part() : 0))
        .toList();
  }

  private Stream<Watched> withSamples(Watched probe, List<String> samples) {
    List<Step> start = probe.steps.subList(0, probe.object.step() + 1);
    for (Step step : start) {
      for (int i = 0; i < step.arguments().size(); i++) {
        Argument given = step.arguments().get(i);
        int position = i;
        if (signature(step).parameters().get(i).isData(given) && !samples.isEmpty()) {
          return IntStream.range(0, SAMPLES)
              .mapToObj(
                  n ->
                      given
                          .withData(samples.get((n * 2 + 1) * samples.size() / (2 * SAMPLES)))
                          .withValue(0))
              .map(
                  it ->
                      start.stream()
                          .map(each -> each.id() == step.id() ? step.with(position, it) : each)
                          .toList())
              .map(it -> new Watched(it, probe.object));
        }
      }
    }
    return Stream.empty();
  }
}
