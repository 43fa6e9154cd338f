package org.farkas.rows;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Rows that one function can run. Its first row makes all calls, and the others differ from that in
 * their values. They may also end early, because a call gives them NULL or throws.
 */
@NullMarked
public final class Body {
  private final List<Row> rows;
  private final SequencedSet<Show> shows;
  private final List<String> shapes;

  /** The index of the first call that some rows skip, and the object that is NULL in them. */
  private @Nullable Guard guard;

  /** The calls from a step on run only if an object is not NULL. */
  public record Guard(int step, Place object) {}

  private Body(List<Row> rows, List<Signature> signatures) {
    this.rows = new ArrayList<>(rows);
    this.shows = new LinkedHashSet<>();
    this.shapes = sample().steps().stream().map(it -> shape(it, signatures)).toList();
    rows.forEach(it -> shows.addAll(it.shows()));
  }

  public static Body of(Row row, List<Signature> signatures) {
    return new Body(List.of(row), signatures);
  }

  /** Puts rows into few bodies. Within one, they keep their order after the first. */
  public static List<Body> group(List<Row> rows, List<Signature> signatures) {
    Map<List<Object>, List<Row>> alike = new LinkedHashMap<>();
    for (Row each : rows) {
      List<Object> key =
          List.of(
              each.steps().stream().map(it -> shape(it, signatures)).toList(),
              each.shows().stream().filter(it -> !it.kind().isAlwaysSafe()).toList());
      alike.computeIfAbsent(key, _ -> new ArrayList<>()).add(each);
    }
    Comparator<Body> byFullness =
        Comparator.<Body>comparingInt(it -> it.shapes.size())
            .thenComparingLong(it -> -it.shows.stream().filter(Body::isLack).count())
            .thenComparingInt(it -> it.shows.size());
    Map<String, List<Body>> byStart = new LinkedHashMap<>();
    for (Body each :
        alike.values().stream()
            .map(it -> new Body(it, signatures))
            .sorted(byFullness.reversed())
            .toList()) {
      String start =
          String.join(
              ";",
              each.shapes.subList(
                  0, Math.min(each.shapes.size(), each.sample().fixtureSize() + 1)));
      List<Body> hosts = byStart.computeIfAbsent(start, _ -> new ArrayList<>());
      hosts.stream()
          .filter(it -> it.canRun(each, signatures))
          .max(Comparator.comparingInt(it -> Math.min(it.rows.size(), 2) - 2 * it.shapes.size()))
          .ifPresentOrElse(it -> it.take(each), () -> hosts.add(each));
    }
    return byStart.values().stream().flatMap(List::stream).toList();
  }

  private static boolean isLack(Show show) {
    return show.kind() == Show.Kind.ABSENT
        || show.kind() == Show.Kind.THROWS
        || show.kind() == Show.Kind.REFUSED;
  }

  /** A step without its id, and without the values that a row may give it. */
  static String shape(Step step, List<Signature> signatures) {
    StringBuilder shape = new StringBuilder();
    shape.append(
        List.of(step.operation(), step.times(), step.quiet(), step.muted(), step.watched()));
    for (int i = 0; i < step.arguments().size(); i++) {
      Signature.Parameter parameter = signatures.get(step.operation()).parameters().get(i);
      Argument each = step.arguments().get(i);
      boolean isOpen = !step.quiet() && !step.isRelease() && parameter.takesFromRows(each);
      shape.append(isOpen && each.data().indexOf(0) >= 0 ? "sized" : "");
      shape.append(isOpen || parameter.kind() == Signature.Kind.DERIVED ? each.mode() : each);
    }
    return shape.toString();
  }

  public Row sample() {
    return rows.getFirst();
  }

  public List<Row> rows() {
    return rows;
  }

  /** What it shows, in the order of its steps. */
  public List<Show> shows() {
    return shows.stream().sorted(Comparator.comparingInt(Show::after)).toList();
  }

  public Optional<Guard> guard() {
    return Optional.ofNullable(guard);
  }

  /** Whether an object is NULL in some row. */
  public boolean mayLack(Place object) {
    return rows.stream().anyMatch(it -> it.isAbsent(object));
  }

  /** Present if a step fails in some row, and leaves an output unfilled that others show. */
  public Optional<Show> refusalAt(int step) {
    return rows.stream()
        .flatMap(it -> it.shows().stream())
        .filter(it -> it.kind() == Show.Kind.REFUSED && it.after() == step)
        .filter(it -> sample().hasShow(it.place(), Show.Kind.VALUE))
        .findFirst();
  }

  /** Whether a step throws in some row. */
  public boolean mayThrow(int step) {
    return rows.stream().anyMatch(it -> it.throwsAt(step));
  }

  private Optional<Guard> guardFor(Row row) {
    int end = row.calls().size();
    return end == sample().calls().size()
        ? Optional.empty()
        : sample()
            .steps()
            .get(end)
            .sources()
            .filter(row::isAbsent)
            .findFirst()
            .map(it -> new Guard(end, it));
  }

  private void take(Body other) {
    int end = other.sample().calls().size();
    guardFor(other.sample()).ifPresent(it -> guard = it);
    rows.addAll(other.rows);
    other.shows.stream()
        .filter(it -> it.kind().isAlwaysSafe() && it.after() < end)
        .forEach(shows::add);
  }

  private boolean canRun(Body other, List<Signature> signatures) {
    Row row = other.sample();
    int end = row.calls().size();
    int all = sample().calls().size();
    if (end > all || !other.shapes.subList(0, end).equals(shapes.subList(0, end))) {
      return false;
    }
    boolean leavesByException =
        end > 0
            && row.throwsAt(end - 1)
            && sample().steps().size() == all
            && signatures.get(row.steps().get(end - 1).operation()).resultType()
                != Signature.NO_TYPE;
    boolean canStop =
        end == all
            || leavesByException
            || guardFor(row).filter(it -> guard == null || guard.equals(it)).isPresent();
    boolean goesOnAfterLoss =
        IntStream.range(0, end)
            .filter(
                i ->
                    row.throwsAt(i)
                        && !sample().throwsAt(i)
                        && !(i == end - 1 && leavesByException))
            .anyMatch(
                i ->
                    signatures.get(row.steps().get(i).operation()).resultType()
                        != Signature.NO_TYPE);
    return canStop && !goesOnAfterLoss && hasReleasesOf(row, signatures) && hasShowsOf(row);
  }

  private boolean hasReleasesOf(Row row, List<Signature> signatures) {
    int end = row.calls().size();
    Function<Stream<Step>, List<String>> needed =
        steps ->
            steps
                .filter(it -> !row.isAbsent(it.released()))
                .map(it -> shape(it, signatures))
                .toList();
    // The objects of the skipped calls must be released first, while the guard still holds.
    Stream<Step> own =
        Steps.releases(sample().steps()).stream().dropWhile(it -> it.released().step() >= end);
    return needed.apply(own).equals(needed.apply(Steps.releases(row.steps()).stream()));
  }

  private boolean hasShowsOf(Row row) {
    int end = row.calls().size();
    int all = sample().calls().size();
    Set<Show> theirs =
        row.shows().stream()
            .filter(it -> !it.kind().isAlwaysSafe() && !isLack(it))
            .map(
                it ->
                    it.after() < end
                        ? it
                        : new Show(all, it.place(), it.kind(), it.number(), it.detail()))
            .collect(Collectors.toSet());
    return shows.containsAll(theirs)
        && shows.stream()
            .filter(it -> !it.kind().isAlwaysSafe() && !isLack(it))
            .filter(it -> it.after() < end || (it.after() == all && it.place().step() < end))
            .allMatch(
                it ->
                    theirs.contains(it)
                        || row.isAbsent(it.place())
                        || row.hasShow(it.place(), Show.Kind.REFUSED)
                        || row.throwsAt(it.place().step()));
  }
}
