package org.farkas.jvm.search;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.classes.MethodFacts;
import org.farkas.jvm.generate.Choices;
import org.farkas.jvm.sequence.Catalog;
import org.jspecify.annotations.NullMarked;

/**
 * For each method, a test that got furthest in it before an exception ended the run. Code without
 * branches gives no distances, so only these tests can be improved until they get past it.
 */
@NullMarked
final class FailedRuns {
  /** How often a test replaces one that got as far, or further by a path that may be a dead end. */
  private static final double DRIFT_RATE = 0.3, RESTART_RATE = 0.02;

  private final Catalog catalog;
  private final Choices choices;
  private final Map<Messages.Frame, Optional<MethodFacts>> methods = new HashMap<>();
  private final Map<MethodFacts, Failure> furthest = new HashMap<>();

  private record Failure(int line, Candidate test) {}

  FailedRuns(Catalog catalog, Choices choices) {
    this.catalog = catalog;
    this.choices = choices;
  }

  void note(Candidate test) {
    for (Messages.Frame frame :
        test.thrown().stream().flatMap(it -> it.frames().stream()).toList()) {
      methods
          .computeIfAbsent(frame, catalog.unit()::methodAt)
          .ifPresent(each -> furthest.merge(each, new Failure(frame.line(), test), this::better));
    }
  }

  private Failure better(Failure old, Failure now) {
    boolean replaces =
        now.line > old.line || choices.chance(now.line == old.line ? DRIFT_RATE : RESTART_RATE);
    return replaces ? now : old;
  }

  /** A test that failed in a method, or else in one of its accessible callers. */
  Optional<Candidate> near(MethodFacts method) {
    return Stream.concat(Stream.of(method), catalog.entryPoints().nearestBodies(method))
        .flatMap(each -> Stream.ofNullable(furthest.get(each)))
        .map(Failure::test)
        .findFirst();
  }
}
