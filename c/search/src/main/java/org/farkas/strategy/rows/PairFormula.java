package org.farkas.strategy.rows;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import org.farkas.base.Budget;
import org.farkas.expr.Footprints;
import org.farkas.expr.Rewriting;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.farkas.model.Decision;
import org.farkas.search.concolic.DecisionFormula;
import org.farkas.search.concolic.DecisionSite;
import org.farkas.solve.Answer;
import org.jspecify.annotations.NullMarked;

/**
 * Asks whether the terms of a decision's conditions allow a unique-cause pair.
 *
 * <p>The formula has two copies of the inputs, and a free truth value for each condition in each
 * copy. One <em>definition</em> per condition ties its truth values to its term. Without any
 * definition every condition has a pair, so the definitions of a minimal unsatisfiable core are
 * those of the conditions that prevent it.
 */
@NullMarked
final class PairFormula {
  private final DecisionSite site;
  private final TermContext terms;
  private final int conditions;
  private final DecisionFormula first;
  private final DecisionFormula second;

  /** The positions of conditions by their definitions. */
  private final SequencedMap<Term, Integer> definitions = new LinkedHashMap<>();

  PairFormula(DecisionSite site, Decision decision) {
    this.site = site;
    this.terms = site.machine().terms();
    this.conditions = decision.conditions().size();
    this.first = formula(decision, "first");
    this.second = formula(decision, "second");
    Rewriting copy =
        new Rewriting(
            terms, each -> terms.variable("second#" + each.name(), each.widthBits(), each.kind()));
    Footprints footprints = new Footprints();
    for (int i = 0; i < conditions; i++) {
      // Arrays are not copied, so a condition that reads one stays free.
      Optional<Term> term = site.term(i).filter(each -> footprints.of(each).reads().isEmpty());
      if (term.isPresent()) {
        definitions.put(
            terms.and(
                terms.eq(value("first", i), term.get()),
                terms.eq(value("second", i), copy.of(term.get()))),
            i);
      }
    }
  }

  private DecisionFormula formula(Decision decision, String copy) {
    return new DecisionFormula(
        terms, decision, (i, value) -> value ? value(copy, i) : terms.not(value(copy, i)));
  }

  private Term value(String copy, int position) {
    return terms.variable(copy + "#condition" + position, 1, Term.VariableKind.INPUT);
  }

  int knownTerms() {
    return definitions.size();
  }

  /** The positions of conditions that together prevent a pair; empty if one may exist. */
  Optional<List<Integer>> preventing(int position, Budget budget) {
    Term pair = terms.and(first.decides(position, true), second.decides(position, false));
    for (int i = 0; i < conditions; i++) {
      if (i != position) {
        Term differs =
            terms.or(
                terms.and(first.has(i, true), second.has(i, false)),
                terms.and(first.has(i, false), second.has(i, true)));
        pair = terms.and(pair, terms.not(differs));
      }
    }
    Optional<List<Term>> found = core(pair, List.copyOf(definitions.keySet()), budget);
    if (found.isEmpty()) {
      return Optional.empty();
    }
    List<Term> core = found.get();
    for (Term definition : found.get().reversed()) {
      List<Term> fewer = new ArrayList<>(core);
      if (fewer.remove(definition)) {
        core = core(pair, fewer, budget).orElse(core);
      }
    }
    return Optional.of(core.stream().map(definitions::get).toList());
  }

  private Optional<List<Term>> core(Term pair, List<Term> some, Budget budget) {
    List<Term> constraints = new ArrayList<>(some);
    constraints.add(pair);
    return site.machine().check(constraints, budget) instanceof Answer.Unsat(List<Term> core)
        ? Optional.of(some.stream().filter(core::contains).toList())
        : Optional.empty();
  }

  /** Whether the conditions at these positions all have one term, or its negation. */
  boolean sameTerm(List<Integer> positions, Budget budget) {
    Term one = site.term(positions.getFirst()).orElseThrow();
    return positions.stream()
        .map(position -> terms.eq(one, site.term(position).orElseThrow()))
        .allMatch(equal -> impossible(equal, budget) || impossible(terms.not(equal), budget));
  }

  private boolean impossible(Term term, Budget budget) {
    return site.machine().check(List.of(term), budget) instanceof Answer.Unsat;
  }
}
