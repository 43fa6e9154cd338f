package org.farkas.rows;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * The quiet steps at the start of a row, with the steps that release their objects.
 *
 * @param releases have no ids
 * @param isShown whether the row shows the watched object at its end
 */
@NullMarked
public record Fixture(List<Step> steps, List<Step> releases, boolean isShown) {
  /**
   * Empty unless the row's own calls can stand between the fixture's steps and its view. So they
   * must not release what the fixture may still hold.
   */
  public static Optional<Fixture> of(Row row) {
    int size = row.fixtureSize();
    List<Step> own = row.calls().subList(size, row.calls().size());
    List<Step> releases = Steps.releases(row.steps());
    List<Step> first = releases.stream().takeWhile(it -> it.released().step() >= size).toList();
    List<Step> last = releases.subList(first.size(), releases.size());
    Set<Place> held =
        own.stream()
            .filter(step -> step.sources().anyMatch(it -> it.step() < size))
            .flatMap(Step::sources)
            .collect(Collectors.toSet());
    // A fixture that releases nothing may have lent out the memory that the row frees.
    boolean mayFreeFixture =
        last.isEmpty()
            && first.stream()
                .map(Step::released)
                .filter(Place::isResult)
                .flatMap(it -> row.steps().get(it.step()).sources())
                .anyMatch(it -> it.step() < size);
    boolean fits =
        size > 0
            && !mayFreeFixture
            && own.stream().noneMatch(Step::quiet)
            && held.stream()
                .allMatch(it -> it.step() >= size || row.steps().get(it.step()).watches(it.part()))
            && first.stream().noneMatch(it -> held.contains(it.released()))
            && last.stream().flatMap(Step::sources).allMatch(it -> it.step() < size);
    boolean isShown =
        row.shows().stream()
            .anyMatch(
                it ->
                    it.after() == row.calls().size()
                        && it.place().step() < size
                        && it.kind() == Show.Kind.VALUE);
    return Optional.of(
            new Fixture(
                row.steps().subList(0, size),
                last.stream().map(it -> it.moved(0, place -> place)).toList(),
                isShown))
        .filter(_ -> fits);
  }
}
