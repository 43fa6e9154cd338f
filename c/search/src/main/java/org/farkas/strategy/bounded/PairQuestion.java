package org.farkas.strategy.bounded;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.farkas.criteria.Masking;
import org.farkas.exec.guarded.Question;
import org.farkas.expr.Rewriting;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.farkas.expr.eval.Assignment;
import org.farkas.model.Decision;
import org.farkas.solve.Answer;
import org.farkas.testcase.InputVector;
import org.farkas.trace.ConditionValue;
import org.farkas.trace.DecisionRow;

/**
 * Asks for both tests of a unique-cause pair at once, over two copies of the inputs. One free truth
 * value for each other condition ties the copies together: each row must agree with it wherever it
 * evaluates that condition.
 */
final class PairQuestion {
  private final TermContext terms;
  private final PathQuestions questions;
  private final Masking masking;
  private final List<Evaluation> evaluations;
  private final List<Term> common = new ArrayList<>();

  /** The inputs by their second copies. */
  private final Map<Term, Term> originals = new HashMap<>();

  private final Rewriting second;

  /** Paths on which the decision gives a row. */
  record Evaluation(DecisionRow row, Question.Bundle paths) {}

  PairQuestion(
      TermContext terms, PathQuestions questions, Decision decision, List<Evaluation> evaluations) {
    this.terms = terms;
    this.questions = questions;
    this.masking = Masking.of(decision);
    this.evaluations = evaluations;
    decision
        .conditions()
        .forEach(id -> common.add(terms.variable("both#" + id, 1, Term.VariableKind.INPUT)));
    this.second =
        new Rewriting(
            terms,
            variable -> {
              Term copy =
                  common.contains(variable)
                      ? variable
                      : terms.variable(
                          "second#" + variable.name(),
                          variable.widthBits(),
                          Term.VariableKind.INPUT);
              originals.put(copy, variable);
              return copy;
            });
  }

  /** Two inputs that show the pair of the condition at a position; none if there are none. */
  List<InputVector> inputs(int position) {
    List<Question.Bundle> whenTrue = paths(position, ConditionValue.TRUE);
    List<Question.Bundle> whenFalse = paths(position, ConditionValue.FALSE);
    List<Term> both = new ArrayList<>(Question.any(terms, whenTrue).constraints());
    Question.any(terms, whenFalse).constraints().forEach(each -> both.add(second.of(each)));
    if (!(questions.check(new Question(both, new LinkedHashMap<>()))
        instanceof Answer.Sat(Assignment model))) {
      return List.of();
    }
    Map<Term, BigInteger> values = new HashMap<>();
    originals.forEach((copy, variable) -> values.put(variable, model.value(copy)));
    Assignment other = new Assignment(values, model.cells());
    return List.of(
        questions.along(whenTrue, model).inputs(model),
        questions.along(whenFalse, other).inputs(other));
  }

  /** Where the condition decides the outcome by a value, and all others have the common ones. */
  private List<Question.Bundle> paths(int position, ConditionValue value) {
    List<Question.Bundle> result = new ArrayList<>();
    for (Evaluation each : evaluations) {
      List<ConditionValue> row = each.row().values();
      if (row.get(position) == value && masking.unmasked(each.row()).get(position)) {
        Term agrees = each.paths().when().orElse(terms.bool(true));
        for (int i = 0; i < row.size(); i++) {
          if (i != position && row.get(i) != ConditionValue.NOT_EVALUATED) {
            agrees =
                terms.and(
                    agrees,
                    row.get(i) == ConditionValue.TRUE ? common.get(i) : terms.not(common.get(i)));
          }
        }
        result.add(new Question.Bundle(each.paths().state(), Optional.of(agrees)));
      }
    }
    return result;
  }
}
