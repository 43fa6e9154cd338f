package org.farkas.app.diff.runs;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.farkas.model.RunEnd;
import org.farkas.report.DiffReport.Kind;
import org.farkas.search.UnknownBytes;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.NativeRun;
import org.jspecify.annotations.NullMarked;

/**
 * What one version has done on a scenario, by names that are the same in both versions.
 *
 * @param end how it has ended, in words
 * @param bySanitizers whether the machine has stopped before its end, so that they have judged it
 */
@NullMarked
record Behaviour(
    InputVector inputs,
    NativeRun run,
    UnknownBytes unknown,
    Ending ending,
    String end,
    Map<String, Fact> facts,
    List<String> commands,
    boolean bySanitizers) {
  /** The name of the fact for the returned value. */
  static final String RESULT = "result";

  enum Ending {
    RETURNS,
    THROWS,
    EXITS,
    /** Undefined behaviour that a compiler usually gives a meaning, such as an overflow. */
    UNDEFINED,
    CRASHES,
    ENDLESS
  }

  /**
   * One thing that a test can check.
   *
   * @param raw another spelling, such as the number of an enumerator; both must differ
   * @param predicted whether only the machine has seen it, so that a test must confirm it
   * @param otherwise its text in a version that lacks it; empty if that says nothing
   */
  record Fact(Kind kind, String text, String raw, boolean predicted, String otherwise) {
    Fact(Kind kind, String text, boolean predicted) {
      this(kind, text, text, predicted, "");
    }
  }

  record Mismatch(Kind kind, String what, String was, String now, boolean predicted) {}

  Behaviour ofSanitizers() {
    return new Behaviour(inputs, run, unknown, ending, end, facts, commands, true);
  }

  boolean faults() {
    return ending.compareTo(Ending.UNDEFINED) >= 0;
  }

  private String outcome() {
    Fact result = facts.get(RESULT);
    return ending == Ending.RETURNS && result != null ? result.text() : end;
  }

  /** The first difference of each kind from the new version. */
  Map<Kind, Mismatch> against(Behaviour now) {
    Map<Kind, Mismatch> found = new EnumMap<>(Kind.class);
    Consumer<Kind> ends =
        kind -> found.put(kind, new Mismatch(kind, "", outcome(), now.outcome(), false));
    if (faults()) {
      if (ending != Ending.UNDEFINED && !now.faults()) {
        ends.accept(Kind.FIXED_FAULT);
      }
    } else if (now.faults()) {
      ends.accept(Kind.NEW_FAULT);
    } else if (!end.equals(now.end)) {
      ends.accept(
          now.run.end().kind() == RunEnd.Kind.ABORTED
              ? Kind.NEW_FAULT
              : ending == Ending.THROWS || now.ending == Ending.THROWS
                  ? Kind.EXCEPTION
                  : Kind.EXIT);
    } else {
      if (run.undefinedOperations() == 0) {
        now.run
            .failedCheck()
            .filter(it -> it.isOfCode(now.inputs))
            .ifPresent(
                it ->
                    found.put(
                        Kind.NEW_FAULT,
                        new Mismatch(Kind.NEW_FAULT, "", outcome(), it.text(), false)));
      }
      Stream.concat(facts.keySet().stream(), now.facts.keySet().stream())
          .forEach(name -> mismatch(name, now).ifPresent(it -> found.putIfAbsent(it.kind(), it)));
    }
    return found;
  }

  private Optional<Mismatch> mismatch(String name, Behaviour other) {
    Fact any = Objects.requireNonNull(facts.getOrDefault(name, other.facts.get(name)));
    Fact absent = new Fact(any.kind(), any.otherwise(), any.predicted());
    Fact was = facts.getOrDefault(name, absent);
    Fact now = other.facts.getOrDefault(name, absent);
    return was.text().isEmpty()
            || now.text().isEmpty()
            || was.text().equals(now.text())
            || was.raw().equals(now.raw())
        ? Optional.empty()
        : Optional.of(
            new Mismatch(
                any.kind(),
                name.equals(RESULT) ? "" : name,
                was.text(),
                now.text(),
                was.predicted() || now.predicted()));
  }
}
