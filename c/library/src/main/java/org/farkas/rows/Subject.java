package org.farkas.rows;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Runs steps on the library under test. Each method takes a batch and a time limit, and answers in
 * the order of the batch. An answer is empty if the steps fault, or if the time has run out.
 */
@NullMarked
public interface Subject {
  /** By the index of the operation. */
  List<Signature> signatures();

  /** Goals have smaller numbers than this. */
  int goalCount();

  /** Whether a goal needs a row. The others only steer the search. */
  boolean isWanted(int goal);

  /** Whether a goal is a part of the coverage, and not only something that a row should show. */
  boolean isTarget(int goal);

  /** Whether a goal is that a part of a view has a value, or two different ones in a loop. */
  boolean isOfView(int goal);

  /** Whether a view calls an operation. */
  boolean isInView(int operation);

  /** Whether the library has mutants. */
  boolean hasMutants();

  /** Whether the objects of a type show their contents. */
  boolean hasView(int type);

  /** Runs each list once, as it is. */
  List<Optional<Probe>> probe(List<List<Step>> batch, long millis);

  /** Finds the releases of each list, and checks that its text does not vary. */
  List<Optional<Row>> confirm(List<List<Step>> batch, long millis);

  /** Confirms each list, and answers only if it kills a mutant that is still alive. */
  List<Optional<Row>> kill(List<List<Step>> batch, long millis);

  /** Looks for at most so many rows that kill further mutants. */
  List<Row> searchKillers(int most, long millis);

  /** From now on, only these mutants are alive. The search for killers must be over. */
  void revive(List<Integer> mutants);

  /** Runs the steps of rows many more times. Returns for each whether its text may vary. */
  List<Boolean> varies(List<List<Step>> batch);

  /** The time so far. In a deterministic run, it is counted work. */
  long nowMillis();
}
