package org.farkas.strategy.bounded;

import java.util.List;
import java.util.Optional;
import org.farkas.base.Budget;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.Target;
import org.farkas.exec.guarded.GuardedExecution;
import org.farkas.exec.guarded.Question;
import org.farkas.exec.machine.Machine;
import org.farkas.exec.machine.State;
import org.farkas.expr.TermContext;
import org.farkas.expr.eval.Assignment;
import org.farkas.search.Blocker;
import org.farkas.search.confirm.Confirmer;
import org.farkas.solve.Answer;

/**
 * Makes tests of the models that a round finds: runs them, and looks for better ones where a run
 * goes wrong behind its target.
 */
final class ModelTests {
  private final Ledger ledger;
  private final Confirmer confirmer;
  private final TermContext terms;
  private final Machine machine;
  private final GuardedExecution execution;
  private final PathQuestions questions;

  /** Whether the last run that merely came to its target went wrong, where another one did not. */
  private boolean returnsFirst;

  /** The last inputs that were found to cover what they were to cover, and to return. */
  private Optional<Assignment> lastGood = Optional.empty();

  ModelTests(
      Ledger ledger,
      Confirmer confirmer,
      TermContext terms,
      Machine machine,
      GuardedExecution execution,
      PathQuestions questions) {
    this.ledger = ledger;
    this.confirmer = confirmer;
    this.terms = terms;
    this.machine = machine;
    this.execution = execution;
    this.questions = questions;
  }

  /** Whether any model has covered its target. */
  boolean any() {
    return lastGood.isPresent();
  }

  /**
   * Covers a target by inputs that also return, if it took that to cover the last one; whether it
   * did.
   */
  boolean coversAsBefore(
      Question question, List<Question.Bundle> paths, Target target, Budget slice) {
    returnsFirst = returnsFirst && confirmOneThatReturns(question, paths, target, slice);
    return returnsFirst;
  }

  /** Covers a target by a model of the question about it, or by a better one; else says why not. */
  Optional<Blocker> cover(
      Question question,
      List<Question.Bundle> paths,
      Target target,
      Assignment found,
      Budget slice) {
    // Inputs that the question is not about stay as they were: the test covers what the last one
    // did, too.
    Assignment model =
        lastGood.map(last -> questions.completed(question, found, last)).orElse(found);
    State state = questions.along(paths, model);
    confirmer.confirm(state.inputs(model));
    if (ledger.covered(target)) {
      lastGood = Optional.of(model);
    } else if (confirmer.holdsInReserve(target) || lastGood.isPresent()) {
      returnsFirst = confirmOneThatReturns(question, paths, target, slice);
    }
    if (!ledger.covered(target)) {
      confirmExactly(question, paths);
    }
    return ledger.covered(target)
        ? Optional.empty()
        : Optional.of(Blocker.notConfirmed(state.guesses()));
  }

  /** Looks for inputs that come to a target whatever approximate values really are. */
  private void confirmExactly(Question question, List<Question.Bundle> paths) {
    Optional<Question> exactly = question.exactly(machine::exact);
    if (exactly.isPresent() && questions.check(exactly.get()) instanceof Answer.Sat(var model)) {
      confirmer.confirm(questions.along(paths, model).inputs(model));
    }
  }

  /**
   * Looks for inputs with which the unit comes to a target and also returns; false if that gives no
   * test.
   */
  private boolean confirmOneThatReturns(
      Question question, List<Question.Bundle> paths, Target target, Budget slice) {
    if (paths.isEmpty() || slice.exhausted()) {
      return false;
    }
    List<Question.Bundle> returns =
        execution.returns().stream()
            .filter(state -> !state.abstracted())
            .map(state -> new Question.Bundle(state, Optional.empty()))
            .toList();
    Question both = question.and(Question.any(terms, returns));
    if (questions.check(both, lastGood) instanceof Answer.Sat(Assignment model)) {
      // What comes from outside behind the target is known where the unit returns.
      confirmer.confirm(questions.along(returns, model).inputs(model));
      if (ledger.covered(target)) {
        lastGood = Optional.of(model);
      }
    }
    return ledger.covered(target);
  }
}
