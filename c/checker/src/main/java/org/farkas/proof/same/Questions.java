package org.farkas.proof.same;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.farkas.expr.Term;
import org.farkas.proof.same.Symbols.Level;
import org.farkas.solve.TextSolver;
import org.farkas.solve.TextSolver.Answer;
import org.jspecify.annotations.NullMarked;

/** Asks the solver about one claim, first with most operations uninterpreted. */
@NullMarked
final class Questions {
  /** What part of the time a guess may take. */
  private static final int GUESS_SHARE = 4;

  static final String LATE = "the solver ran out of time";

  final List<String> refuted = new ArrayList<>();

  private final Symbols symbols;
  private final TextSolver solver;
  private final long millis;
  private final long endNanos;
  private final Map<String, Answer> answers = new HashMap<>();

  Questions(Symbols symbols, TextSolver solver, long millis) {
    this.symbols = symbols;
    this.solver = solver;
    this.millis = millis;
    this.endNanos = solver.nanoTime() + 1_000_000 * millis;
  }

  private long leftMillis() {
    return (endNanos - solver.nanoTime()) / 1_000_000;
  }

  boolean isLate() {
    return leftMillis() <= 0;
  }

  boolean hasTimedOut() {
    return isLate() || answers.containsValue(Answer.UNKNOWN);
  }

  boolean refutesQuickly(Term condition) {
    return refutesQuickly(condition, Level.INTEGERS);
  }

  boolean refutesQuickly(Term condition, Level last) {
    return ask(condition, last, millis / GUESS_SHARE) == Answer.UNSAT;
  }

  /** Why a condition is not refuted; empty if it is. */
  Optional<String> obstacle(Term condition, String ifPossible) {
    return switch (ask(condition, Level.FLOATS, millis)) {
      case UNSAT -> Optional.empty();
      case SAT -> Optional.of(ifPossible);
      case UNKNOWN -> Optional.of(LATE);
    };
  }

  private Answer ask(Term condition, Level last, long most) {
    Answer answer = condition.isFalse() ? Answer.UNSAT : Answer.UNKNOWN;
    for (Level level : EnumSet.range(Level.STRUCTURE, last)) {
      if (answer != Answer.UNSAT) {
        answer =
            isLate()
                ? Answer.UNKNOWN
                : answers.computeIfAbsent(symbols.script(condition, level), it -> solve(it, most));
      }
    }
    return answer;
  }

  private Answer solve(String script, long most) {
    Answer answer = solver.check(script, Math.max(1, Math.min(most, leftMillis())));

    if (answer == Answer.UNSAT) {
      refuted.add(script);
    }
    return answer;
  }
}
