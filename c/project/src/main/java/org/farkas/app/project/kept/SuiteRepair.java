package org.farkas.app.project.kept;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.farkas.app.committed.ApiChanges;
import org.farkas.app.committed.Ownership;
import org.farkas.app.committed.text.Piece;
import org.farkas.app.committed.text.SuiteMerge;
import org.farkas.app.committed.text.SuiteText;
import org.farkas.app.run.CommittedSuite;
import org.farkas.base.Budget;
import org.jspecify.annotations.NullMarked;

/**
 * Makes a committed suite build with changed code: it gets today's stubs and flags, and its
 * generated tests follow the changed declarations. No expectation changes.
 */
@NullMarked
final class SuiteRepair {
  /** Each takes a build. Clang names twenty errors in one. */
  static final int MAX_ROUNDS = 12;

  /** The tests that do not compile, with the reasons. They stay in the text. */
  final Map<String, String> broken;

  /** The tests that have followed, and whether they got an invented argument. */
  final Map<String, Boolean> followed = new TreeMap<>();

  Draft draft;

  private final Ownership team;
  private final ApiChanges changes;
  private final Set<String> followedSupport = new HashSet<>();

  SuiteRepair(Draft committed, Map<String, String> broken, Ownership team, ApiChanges changes) {
    this.draft =
        committed.with(
            committed
                .text()
                .without(
                    team.deleted().stream()
                        .filter(
                            name ->
                                committed
                                    .text()
                                    .support()
                                    .noneMatch(
                                        it ->
                                            team.owns(committed.text(), it)
                                                && it.text().contains(name)))
                        .collect(Collectors.toSet())));
    this.broken = new TreeMap<>(broken);
    this.team = team;
    this.changes = changes;
  }

  /** The suite without the tests that do not compile. */
  Draft runnable() {
    return draft.with(draft.text().without(broken.keySet()));
  }

  /**
   * Returns the outcome of the last attempt.
   *
   * @param fresh the suite as it would be printed from the scenarios
   */
  CommittedSuite.Outcome run(Optional<Draft> fresh, ModuleCode code, Budget whole) {
    SuiteMerge.Request request =
        new SuiteMerge.Request(
            Set.of(), Set.of(), Map.of(), team.code(), SuiteMerge.Support.REPAIR);
    Set<String> sound = fresh.map(it -> Ownership.NONE.generatedIn(it.text())).orElse(Set.of());
    for (int round = 1; ; round++) {
      draft = fresh.map(it -> draft.merged(it, request)).orElse(draft);
      Draft tried = runnable();
      if (tried.text().tests().isEmpty()) {
        return CommittedSuite.Outcome.of(CommittedSuite.End.RAN, "");
      }
      CommittedSuite.Outcome outcome = tried.run(code.layout(), whole, _ -> false);
      if (round == MAX_ROUNDS
          || !mend(tried.text(), BuildErrors.in(tried.text(), outcome.output()), sound)) {
        return outcome;
      }
    }
  }

  /** Supporting code goes first, because an error in it causes errors in sound tests. */
  private boolean mend(SuiteText tried, Map<Piece, String> errors, Set<String> sound) {
    Map<String, String> edits = new HashMap<>();
    for (Piece piece : errors.keySet()) {
      if (tried.testOf(piece).isEmpty()
          && !team.owns(tried, piece)
          && !sound.containsAll(tried.partsOf(piece))) {
        String text = changes.followed(piece.text());
        edits.put(
            piece.text(),
            !text.equals(piece.text()) && followedSupport.add(piece.name()) ? text : "");
      }
    }
    int before = broken.size();
    Map<String, Boolean> followedNow = new HashMap<>();
    if (edits.isEmpty()) {
      errors.forEach(
          (piece, message) ->
              tried
                  .testOf(piece)
                  .ifPresent(
                      test -> {
                        Piece code = tried.tableOf(piece).orElse(piece);
                        String text = changes.followed(code.text());
                        if (team.recoded().contains(test)
                            || followed.containsKey(test)
                            || text.equals(code.text())) {
                          broken.put(test, "does not build: " + message);
                        } else {
                          tried
                              .pieces()
                              .filter(it -> tried.tableOf(it).orElse(it).equals(code))
                              .flatMap(it -> tried.testOf(it).stream())
                              .forEach(
                                  it -> followedNow.put(it, changes.inventsArgument(code.text())));
                          edits.put(code.text(), text);
                        }
                      }));
    }
    followed.putAll(followedNow);
    draft = draft.with(draft.text().map(it -> edits.getOrDefault(it.text(), it.text())));
    return !edits.isEmpty() || broken.size() > before;
  }
}
