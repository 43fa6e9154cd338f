package org.farkas.proof.query;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.farkas.solve.TextSolver;

/**
 * Asks the solver, and keeps a record of the questions on whose answer the proof rests: those that
 * were refuted.
 */
public final class Refutations {
  /** With less, no question is asked by parts. */
  private static final long LEAST_MILLIS = 1_000;

  private final List<Term> assumptions;
  private final TextSolver solver;
  private final Map<Term, TextSolver.Answer> known = new LinkedHashMap<>();
  private final List<Query> refuted = new ArrayList<>();
  private long deadlineNanos;

  /**
   * @param assumptions about the inputs, part of every question
   */
  public Refutations(List<Term> assumptions, TextSolver solver, long timeoutMillis) {
    this.assumptions = List.copyOf(assumptions);
    this.solver = solver;
    this.deadlineNanos = solver.nanoTime() + 1_000_000L * timeoutMillis;
  }

  /** Whether no input satisfies the condition. */
  public boolean refuted(Term condition, String name, long mostMillis) {
    return ask(condition, name, mostMillis) == TextSolver.Answer.UNSAT;
  }

  public TextSolver.Answer ask(Term condition, String name, long mostMillis) {
    if (condition.isFalse()) {
      return TextSolver.Answer.UNSAT;
    }
    TextSolver.Answer before = known.get(condition);
    if (before != null && before != TextSolver.Answer.UNKNOWN) {
      return before;
    }
    long millis = Math.min(mostMillis, leftMillis());
    if (millis <= 0) {
      return TextSolver.Answer.UNKNOWN;
    }
    List<Term> all = new ArrayList<>(assumptions);
    all.add(condition);
    String text = new SmtText(all).text();
    TextSolver.Answer answer = solver.check(text, millis);
    known.put(condition, answer);
    if (answer == TextSolver.Answer.UNSAT) {
      refuted.add(new Query("%03d-%s".formatted(refuted.size() + 1, name), all, text));
    }
    return answer;
  }

  /** Asks, by {@link SmallValues} if the query allows that, and last by {@link ValueClasses}. */
  public TextSolver.Answer decide(Term condition, TermContext terms, String name, long mostMillis) {
    TextSolver.Answer answer =
        SmallValues.of(condition, terms)
            .filter(cases -> refuted(cases.outside(), name, mostMillis / 4) && answersAtAll(terms))
            .flatMap(SmallValues::inside)
            .map(cases -> ask(cases, name, mostMillis))
            .filter(each -> each != TextSolver.Answer.UNKNOWN)
            .orElseGet(() -> ask(condition, name, mostMillis));
    boolean byClasses =
        answer == TextSolver.Answer.UNKNOWN
            && ValueClasses.of(condition, terms)
                .filter(
                    cases -> refuted(cases.outside(), name, mostMillis / 4) && answersAtAll(terms))
                .flatMap(ValueClasses::inside)
                .filter(cases -> refuted(cases, name, mostMillis))
                .isPresent();
    return byClasses ? TextSolver.Answer.UNSAT : answer;
  }

  /**
   * Whether none of some conditions can hold. They are asked about at once at first; where that has
   * no answer in a part of the time, in halves, and one that is alone by cases.
   */
  public TextSolver.Answer none(
      List<Term> conditions, TermContext terms, String name, long mostMillis) {
    Term any = terms.any(conditions);
    long millis = Math.min(mostMillis, leftMillis());
    long end = solver.nanoTime() + 1_000_000L * millis;
    TextSolver.Answer answer = decide(any, terms, name, Math.max(millis / 3, LEAST_MILLIS));
    if (answer != TextSolver.Answer.UNKNOWN || millis < LEAST_MILLIS) {
      return answer;
    }
    List<List<Term>> parts = parts(conditions, terms);
    if (!parts.isEmpty() && !answersAtAll(terms)) {
      return answer;
    }
    for (int i = 0; i < parts.size(); i++) {
      long left = (end - solver.nanoTime()) / 1_000_000L;
      answer = none(parts.get(i), terms, name, left / (parts.size() - i));
      if (answer != TextSolver.Answer.UNSAT) {
        return answer;
      }
    }
    return answer;
  }

  /** Cases end in rewriting alone at last, which must not pass for a broken solver's answer. */
  private boolean answersAtAll(TermContext terms) {
    String nothing = new SmtText(List.of(terms.bool(false))).text();
    return !refuted.isEmpty() || solver.check(nothing, LEAST_MILLIS) == TextSolver.Answer.UNSAT;
  }

  private static List<List<Term>> parts(List<Term> conditions, TermContext terms) {
    if (conditions.size() > 1) {
      int half = conditions.size() / 2;
      return List.of(conditions.subList(0, half), conditions.subList(half, conditions.size()));
    }
    Term only = conditions.getFirst();
    CaseSplit cases = new CaseSplit(terms);
    return cases
        .condition(only)
        .map(
            each ->
                List.of(
                    List.of(cases.where(only, each, true)),
                    List.of(cases.where(only, each, false))))
        .orElse(List.of());
  }

  /** From now on there is so much time. */
  public void allow(long millis) {
    deadlineNanos = solver.nanoTime() + 1_000_000L * millis;
  }

  public long leftMillis() {
    return (deadlineNanos - solver.nanoTime()) / 1_000_000;
  }

  public List<Query> all() {
    return List.copyOf(refuted);
  }
}
