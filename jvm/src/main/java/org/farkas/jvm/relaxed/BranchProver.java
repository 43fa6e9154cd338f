package org.farkas.jvm.relaxed;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.farkas.base.WorkLimit;
import org.farkas.expr.Bits;
import org.farkas.expr.Operator;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.farkas.expr.Terms;
import org.farkas.expr.eval.Evaluator;
import org.farkas.jvm.classes.Goal;
import org.farkas.jvm.classes.LoopFact;
import org.farkas.jvm.relaxed.OverApproximation.Guess;
import org.farkas.solve.Answer;
import org.farkas.solve.sat.Sat4jSolver;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The queries about the branches of one method. */
@NullMarked
final class BranchProver {
  private final OverApproximation model;
  private final TermContext terms;
  private final Supplier<WorkLimit> limits;
  private final Sat4jSolver solver = new Sat4jSolver();
  private @Nullable List<Guess> invariants;

  /** Whether a loop fact was given up only for lack of time. */
  private boolean invariantsIncomplete;

  sealed interface Result {}

  /** No call takes the branch. The proof uses these loop facts. */
  record Dead(List<LoopFact> facts) implements Result {}

  /** The model takes the branch, which says nothing about the method. */
  record Satisfiable() implements Result {}

  record Unknown() implements Result {}

  /**
   * Prepares the queries.
   *
   * @param limits gives the limit of each
   */
  BranchProver(OverApproximation model, Supplier<WorkLimit> limits) {
    this.model = model;
    this.terms = model.terms();
    this.limits = limits;
  }

  Result decide(Goal goal) {
    Term taken = model.covered(goal);
    Answer answer = check(taken);
    List<Guess> used = List.of();
    if (answer instanceof Answer.Sat && !invariants().isEmpty()) {
      used = invariants();
      answer = check(terms.and(taken, assumed(used)));
    }
    return switch (answer) {
      case Answer.Unsat _ -> new Dead(used.stream().map(Guess::fact).toList());
      case Answer.Sat _ when !invariantsIncomplete -> new Satisfiable();
      case Answer.Sat _, Answer.Unknown _ -> new Unknown();
    };
  }

  /** Drops guesses until the rest are inductive together (Houdini: Flanagan and Leino, 2001). */
  private List<Guess> invariants() {
    if (invariants == null) {
      List<Guess> kept = new ArrayList<>(model.guesses());
      for (int before = -1; before != kept.size(); ) {
        before = kept.size();
        for (Guess guess : List.copyOf(kept)) {
          Answer answer = check(terms.and(assumed(kept), terms.any(guess.violations())));
          invariantsIncomplete |= answer instanceof Answer.Unknown;
          if (!(answer instanceof Answer.Unsat)) {
            kept.remove(guess);
          }
        }
      }
      invariants = kept;
    }
    return invariants;
  }

  private Term assumed(List<Guess> guesses) {
    return terms.all(guesses.stream().map(Guess::assumed).toList());
  }

  /** Solves for a branch that depends on integer or string parameters; printable text first. */
  Optional<Arguments> arguments(Goal goal) {
    Term taken = model.covered(goal);
    Set<Term> used = Terms.reachable(List.of(taken), Term::operands);
    Map<Integer, Reference> strings = new TreeMap<>(model.stringParameters());
    strings
        .values()
        .removeIf(each -> Terms.variables(each.length()).stream().noneMatch(used::contains));
    if (strings.isEmpty()
        && model.parameters().stream().noneMatch(it -> used.contains(it.variable()))) {
      return Optional.empty();
    }
    Term exact = taken;
    Term printable = terms.bool(true);
    for (Reference each : strings.values()) {
      exact = terms.and(exact, terms.not(each.isNull()));
      exact = terms.and(exact, within(each.length(), 0, Strings.EXACT_CHARACTERS));
      for (int i = 0; i < Strings.EXACT_CHARACTERS; i++) {
        printable = terms.and(printable, within(each.character(i), ' ', '~'));
      }
    }
    for (Term query : List.of(terms.and(exact, printable), exact)) {
      if (check(query) instanceof Answer.Sat sat) {
        return Optional.of(values(new Evaluator(sat.model()), used, strings));
      }
    }
    return Optional.empty();
  }

  private Arguments values(Evaluator solution, Set<Term> used, Map<Integer, Reference> strings) {
    Map<Parameter, Long> numbers = new HashMap<>();
    for (Parameter each : model.parameters()) {
      Term variable = each.variable();
      if (used.contains(variable)) {
        numbers.put(each, Bits.signed(solution.narrow(variable), variable.widthBits()));
      }
    }
    Map<Integer, String> texts = new TreeMap<>();
    strings.forEach(
        (index, string) -> {
          StringBuilder text = new StringBuilder();
          while (text.length() < solution.narrow(string.length())) {
            text.append((char) solution.narrow(string.character(text.length())));
          }
          texts.put(index, text.toString());
        });
    return new Arguments(numbers, texts);
  }

  private Term within(Term value, int low, int high) {
    return terms.and(
        terms.make(Operator.ULE, terms.constant(value.widthBits(), low), value),
        terms.make(Operator.ULE, value, terms.constant(value.widthBits(), high)));
  }

  private Answer check(Term query) {
    return solver.check(query, limits.get());
  }
}
