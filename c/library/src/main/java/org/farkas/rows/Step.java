package org.farkas.rows;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * A call, which is made {@code times} times. With 0, a run shows what it would without the call.
 *
 * @param id names it in a {@link Place}. In a {@link Row}, it is the step's index.
 * @param releases if it releases an object, 1 + the index of that parameter; else 0
 * @param quiet whether it belongs to a fixture, whose results a row does not show
 * @param muted has a bit for each part that cannot be shown
 * @param watched has a bit for each part whose object is shown after all calls
 */
@NullMarked
public record Step(
    int operation,
    int id,
    int times,
    int releases,
    boolean quiet,
    long muted,
    long watched,
    List<Argument> arguments) {
  public Step(int operation, int id, int times, List<Argument> arguments) {
    this(operation, id, times, 0, false, 0, 0, arguments);
  }

  public boolean isRelease() {
    return releases > 0;
  }

  /** The object that a releasing step releases. */
  public Place released() {
    return arguments.get(releases - 1).source();
  }

  /** The objects that it takes from earlier steps. */
  public Stream<Place> sources() {
    return arguments.stream().filter(Argument::isMade).map(Argument::source);
  }

  public boolean watches(int part) {
    return (watched >> part & 1) != 0;
  }

  public Step with(int position, Argument argument) {
    List<Argument> all = new ArrayList<>(arguments);
    all.set(position, argument);
    return new Step(operation, id, times, releases, quiet, muted, watched, all);
  }

  public Step repeated(int count) {
    return new Step(operation, id, count, releases, quiet, muted, watched, arguments);
  }

  /** The same with another id, and with its objects from other places. */
  public Step moved(int otherId, UnaryOperator<Place> places) {
    List<Argument> all =
        arguments.stream()
            .map(it -> it.isMade() ? Argument.madeAt(places.apply(it.source())) : it)
            .toList();
    return new Step(operation, otherId, times, releases, quiet, muted, watched, all);
  }

  /** The same as a step of a fixture. */
  public Step silenced(long watchedParts) {
    return new Step(operation, id, times, releases, !isRelease(), 0, watchedParts, arguments);
  }

  /** The same as a step whose results are all shown. */
  public Step heard() {
    return new Step(operation, id, times, releases, false, 0, 0, arguments);
  }
}
