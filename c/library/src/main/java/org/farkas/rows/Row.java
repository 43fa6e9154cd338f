package org.farkas.rows;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Steps that release all their objects, and whose text does not vary between runs.
 *
 * @param tolerated the faults that it passes, as {@code --tolerate} names them
 * @param successes the operations that it calls without an error
 * @param kills the mutants that it was the first to kill
 * @param turns if it lets each allocation fail in turn, the rows that it stands for; else none
 */
@NullMarked
public record Row(
    List<Step> steps,
    Probe probe,
    List<Show> shows,
    Set<Trait> traits,
    List<String> tolerated,
    List<Integer> successes,
    List<Integer> kills,
    List<Row> turns) {
  /** What a row needs or leaves beside its objects. */
  public enum Trait {
    /** The library's variables hold memory at the end. */
    KEEPS_BLOCKS,
    /** It changes these variables, or those of the standard library. */
    KEEPS_STATE,
    USES_FOLDER,
    /** It calls a function of the system that the suite replaces. */
    USES_STUBS,
    /** An exception of the standard library escapes, which is rarely meant. */
    LEAKS_EXCEPTION,
    /** The allocation that it lets fail has been made. */
    FAILS_ALLOCATION
  }

  public List<Step> calls() {
    return Steps.calls(steps);
  }

  public int fixtureSize() {
    return Steps.fixtureSize(steps);
  }

  public boolean has(Trait trait) {
    return traits.contains(trait);
  }

  public boolean hasShow(Place place, Show.Kind kind) {
    return shows.stream().anyMatch(it -> it.kind() == kind && it.place().equals(place));
  }

  public boolean isAbsent(Place place) {
    return hasShow(place, Show.Kind.ABSENT);
  }

  public boolean throwsAt(int step) {
    return hasShow(Place.result(step), Show.Kind.THROWS);
  }

  /** The step that it is about: its last call of the library. */
  public Step key(List<Signature> signatures) {
    return calls().reversed().stream()
        .filter(it -> signatures.get(it.operation()).use() == Signature.Use.CALL)
        .findFirst()
        .orElse(steps.getLast());
  }

  Row withKills(List<Integer> mutants) {
    return new Row(steps, probe, shows, traits, tolerated, successes, mutants, turns);
  }
}
