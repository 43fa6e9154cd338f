package org.farkas.proof.query;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.farkas.expr.Operator;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.farkas.expr.simplify.Simplifications;
import org.farkas.solve.TextSolver;
import org.farkas.solve.smt.BitwuzlaTextSolver;
import org.junit.jupiter.api.Test;

/** Questions asked at once, in parts, and not twice. */
class RefutationsTest {
  private final TermContext terms = Simplifications.newContext();
  private final Term x = terms.variable("x", 32, Term.VariableKind.INPUT);
  private final Term y = terms.variable("y", 32, Term.VariableKind.INPUT);
  private final Term way = terms.variable("way", 1, Term.VariableKind.INPUT);
  private final List<String> asked = new ArrayList<>();
  private final TextSolver withoutDivision =
      (text, millis) ->
          text.contains("bvurem")
              ? TextSolver.Answer.UNKNOWN
              : new BitwuzlaTextSolver().check(text, millis);

  /** Knows nothing of what is longer than so many characters. */
  private TextSolver shortSighted(int most) {
    return (text, millis) -> {
      asked.add(text);
      return text.length() > most
          ? TextSolver.Answer.UNKNOWN
          : new BitwuzlaTextSolver().check(text, millis);
    };
  }

  private Refutations refutations(TextSolver solver) {
    return new Refutations(List.of(), solver, 60_000);
  }

  private Term less(Term left, long right) {
    return terms.make(Operator.ULT, left, terms.constant(32, right));
  }

  private Term never(Term value, int number) {
    return terms.and(less(value, number), terms.not(less(value, number + 7)));
  }

  @Test
  void whatIsTooMuchAtOnceIsAskedInParts() {
    List<Term> conditions = new ArrayList<>();
    for (int i = 1; i <= 8; i++) {
      conditions.add(never(terms.make(Operator.MUL, x, terms.constant(32, 2 * i + 1)), i));
    }
    TextSolver solver = shortSighted(1_200);
    assertThat(refutations(solver).none(conditions, terms, "q", 60_000))
        .isEqualTo(TextSolver.Answer.UNSAT);
    assertThat(asked.size()).isGreaterThan(2);
    conditions.set(5, less(x, 3));
    assertThat(refutations(solver).none(conditions, terms, "q", 60_000))
        .isEqualTo(TextSolver.Answer.SAT);
    assertThat(refutations(shortSighted(10)).none(conditions, terms, "q", 60_000))
        .isEqualTo(TextSolver.Answer.UNKNOWN);
    assertThat(refutations(shortSighted(10)).none(List.of(), terms, "q", 60_000))
        .isEqualTo(TextSolver.Answer.UNSAT);
  }

  @Test
  void oneQuestionIsTwoByTheConditionOfItsChoices() {
    Term chosen = terms.ite(way, terms.make(Operator.MUL, x, x), terms.make(Operator.UDIV, y, x));
    Term question = terms.and(less(chosen, 5), terms.not(less(chosen, 9)));
    CaseSplit cases = new CaseSplit(terms);
    assertThat(cases.condition(question)).contains(way);
    for (boolean value : List.of(true, false)) {
      Term part = cases.where(question, way, value);
      // The part says the same as the question where the condition has the value.
      Term where = terms.and(question, value ? way : terms.not(way));
      Term differ = terms.make(Operator.XOR, part, where);
      assertThat(refutations(shortSighted(Integer.MAX_VALUE)).ask(differ, "same", 60_000))
          .isEqualTo(TextSolver.Answer.UNSAT);
      assertThat(cases.condition(part)).isEmpty();
    }
    int whole = new SmtText(List.of(question)).text().length();
    assertThat(refutations(shortSighted(whole - 1)).none(List.of(question), terms, "q", 60_000))
        .isEqualTo(TextSolver.Answer.UNSAT);
    Term possible = terms.and(less(chosen, 9), terms.not(less(chosen, 5)));
    whole = new SmtText(List.of(possible)).text().length();
    assertThat(refutations(shortSighted(whole - 1)).none(List.of(possible), terms, "q", 60_000))
        .isEqualTo(TextSolver.Answer.SAT);
  }

  /** Euclid's algorithm, for numbers below a limit, has a remainder after so many steps. */
  private Term goesOn(int steps, long limit) {
    Term zero = terms.constant(32, 0);
    List<Term> all = new ArrayList<>(List.of(less(x, limit), less(y, limit)));
    Term left = x;
    Term right = y;
    for (int i = 0; i < steps; i++) {
      all.add(terms.not(terms.eq(right, zero)));
      Term rest = terms.make(Operator.UREM, left, right);
      left = right;
      right = rest;
    }
    all.add(terms.not(terms.eq(right, zero)));
    return terms.all(all);
  }

  @Test
  void divisionsOfSmallNumbersAreAskedValueByValue() {
    // 13 and 21 take the most steps: seven.
    assertThat(refutations(withoutDivision).decide(goesOn(7, 32), terms, "q", 60_000))
        .isEqualTo(TextSolver.Answer.UNSAT);
    assertThat(refutations(withoutDivision).decide(goesOn(6, 32), terms, "q", 60_000))
        .isEqualTo(TextSolver.Answer.SAT);
    // 21 and 34 take eight, but 34 is not among the listed values.
    assertThat(refutations(withoutDivision).decide(goesOn(7, 35), terms, "q", 60_000))
        .isEqualTo(TextSolver.Answer.UNKNOWN);
  }

  private Term multipleOf(Integer... divisors) {
    return terms.all(
        Stream.of(divisors)
            .map(each -> terms.make(Operator.UREM, x, terms.constant(32, each)))
            .map(rest -> terms.eq(rest, terms.constant(32, 0)))
            .toList());
  }

  /** Can hold only for a positive multiple of 14,550 below the limit. */
  private Term rareYear(long limit) {
    Term zero = terms.constant(32, 0);
    Term rare = multipleOf(97, 50, 3);
    Term days = terms.ite(rare, terms.make(Operator.ADD, y, terms.constant(32, 1)), y);
    return terms.all(
        List.of(
            less(x, limit), terms.not(terms.eq(x, zero)), less(y, 9), terms.not(less(days, 9))));
  }

  @Test
  void divisionsOfOneNumberAreAskedClassByClass() {
    assertThat(refutations(withoutDivision).decide(rareYear(14_550), terms, "q", 60_000))
        .isEqualTo(TextSolver.Answer.UNSAT);
    assertThat(refutations(withoutDivision).decide(rareYear(14_551), terms, "q", 60_000))
        .isEqualTo(TextSolver.Answer.UNKNOWN);
    // The next such year is not among the listed values.
    Term later = terms.and(rareYear(29_101), terms.not(less(x, 14_551)));
    assertThat(refutations(withoutDivision).decide(later, terms, "q", 60_000))
        .isEqualTo(TextSolver.Answer.UNKNOWN);
    // An assumption may exclude the value that stands for a class, but not the class.
    List<Term> assumed = List.of(terms.not(less(x, 1_000)));
    Term leap = multipleOf(3, 10, 25);
    assertThat(
            new Refutations(assumed, withoutDivision, 60_000)
                .decide(terms.and(leap, less(x, 2_000)), terms, "q", 60_000))
        .isEqualTo(TextSolver.Answer.UNKNOWN);
  }

  @Test
  void noScriptIsAskedTwiceUnlessThereIsMoreTime() {
    TextSolver solver = new RememberedAnswers(shortSighted(1));
    for (int i = 0; i < 3; i++) {
      assertThat(solver.check("(check-sat)", 100)).isEqualTo(TextSolver.Answer.UNKNOWN);
    }
    assertThat(asked).hasSize(1);
    solver.check("(check-sat)", 1_000);
    assertThat(asked).hasSize(2);
    TextSolver knowing = new RememberedAnswers(shortSighted(1_000));
    for (int i = 0; i < 3; i++) {
      assertThat(knowing.check("(set-logic QF_BV)(check-sat)", 1_000 * i + 1_000))
          .isEqualTo(TextSolver.Answer.SAT);
    }
    assertThat(asked).hasSize(3);
  }
}
