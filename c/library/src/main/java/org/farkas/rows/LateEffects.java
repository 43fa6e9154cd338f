package org.farkas.rows;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Finds a row for each function that could do nothing without a failing row. Its effect may show
 * only in a later call, as that of a setting does.
 */
@NullMarked
record LateEffects(Subject subject, RowCosts costs, Templates templates) {
  /** So many rows that call a function are asked whether they notice it. */
  private static final int WITNESSES = 8;

  /** The call of such a function is put into so many rows. */
  private static final int HOSTS = 120;

  /** Some steps, and the operation that they may need. */
  private record Trial(List<Step> steps, int operation) {
    List<Step> skipping() {
      return steps.stream().map(it -> it.operation() == operation ? it.repeated(0) : it).toList();
    }
  }

  /** The further rows, for the functions that the chosen rows are about. */
  List<Row> of(List<Row> chosen, long millis) {
    long end = subject.nowMillis() + millis;
    List<Row> hosts =
        costs.sorted(chosen).stream()
            .filter(it -> it.probe().oddities() == 0 && it.calls().size() > it.fixtureSize())
            .toList();
    List<List<Step>> found = new ArrayList<>();
    for (int operation : unnoticed(chosen, millis / 3)) {
      if (subject.nowMillis() < end) {
        noticing(trialsFor(operation, hosts), end - subject.nowMillis()).stream()
            .map(Trial::steps)
            .min(Comparator.comparingInt(costs::of))
            .ifPresent(found::add);
      }
    }
    return subject.confirm(found, millis).stream().flatMap(Optional::stream).toList();
  }

  private List<Integer> unnoticed(List<Row> rows, long millis) {
    List<Integer> all =
        rows.stream()
            .map(it -> it.key(subject.signatures()).operation())
            .distinct()
            .filter(it -> !subject.signatures().get(it).pure())
            .toList();
    List<Trial> trials =
        all.stream()
            .flatMap(
                operation ->
                    rows.stream()
                        .filter(
                            row -> row.calls().stream().anyMatch(it -> it.operation() == operation))
                        .limit(WITNESSES)
                        .map(row -> new Trial(row.steps(), operation)))
            .toList();
    // A run that faults without the call notices it too.
    List<Optional<Probe>> probes = probed(trials, millis);
    List<Integer> left = new ArrayList<>(all);
    IntStream.range(0, trials.size())
        .filter(i -> !hashAt(probes, 2 * i).equals(hashAt(probes, 2 * i + 1)))
        .forEach(i -> left.remove(Integer.valueOf(trials.get(i).operation)));
    return left;
  }

  /** For each trial, a run with its operation and one without. */
  private List<Optional<Probe>> probed(List<Trial> trials, long millis) {
    return subject.probe(
        trials.stream().flatMap(it -> Stream.of(it.steps, it.skipping())).toList(), millis);
  }

  private static Optional<Long> hashAt(List<Optional<Probe>> probes, int index) {
    return probes.get(index).map(Probe::textHash);
  }

  /** Those whose text needs their operation, and that go on after no failure. */
  private List<Trial> noticing(List<Trial> trials, long millis) {
    List<Optional<Probe>> probes = probed(trials, millis);
    return IntStream.range(0, trials.size())
        .filter(
            i ->
                probes
                    .get(2 * i)
                    .filter(
                        it -> it.oddities() == 0 && it.failures() <= (it.endsInFailure() ? 1 : 0))
                    .isPresent())
        .filter(
            i ->
                probes.get(2 * i + 1).isPresent()
                    && !hashAt(probes, 2 * i).equals(hashAt(probes, 2 * i + 1)))
        .mapToObj(trials::get)
        .toList();
  }

  private List<Trial> trialsFor(int operation, List<Row> hosts) {
    List<List<Step>> donors =
        templates.all().stream().filter(it -> it.getLast().operation() == operation).toList();
    return hosts.stream()
        .map(host -> donors.stream().flatMap(it -> before(host.steps(), it)).distinct().toList())
        .filter(it -> !it.isEmpty())
        .limit(HOSTS)
        .flatMap(List::stream)
        .map(it -> new Trial(it, operation))
        .toList();
  }

  /** Puts the last call of a donor before a row's own calls, and before the last of them. */
  private Stream<List<Step>> before(List<Step> host, List<Step> donor) {
    int size = Steps.calls(host).size();
    return IntStream.of(Steps.fixtureSize(host), size - 1)
        .distinct()
        .boxed()
        .flatMap(
            at -> {
              List<Place> objects =
                  Fixtures.usableObjects(templates, host).stream()
                      .filter(it -> it.step() < at)
                      .toList();
              Optional<List<Step>> longer =
                  donor.getLast().sources().findAny().isEmpty()
                      ? Optional.of(Steps.appended(host, List.of(donor.getLast()), Map.of()))
                      : templates.transplant(host, objects, donor, donor.size() - 1);
              return longer.stream()
                  .flatMap(it -> Stream.of(it, templates.withOrdinaryValues(it, size, 0, 1)))
                  .map(it -> Steps.withCallsMoved(it, size, at));
            });
  }
}
