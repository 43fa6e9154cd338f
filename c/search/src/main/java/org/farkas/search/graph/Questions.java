package org.farkas.search.graph;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.farkas.base.Budget;
import org.farkas.cfg.regions.MemoryRegions;
import org.farkas.expr.Operator;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.farkas.expr.Terms;
import org.farkas.solve.Answer;
import org.farkas.solve.Query;
import org.farkas.solve.Solver;

/** What the solver is asked about predicates: without runs, whatever the inputs. */
public final class Questions {
  private static final int MOST_READS = 24;

  private final FlatUnit unit;
  private final Vocabulary words;
  private final TermContext terms;
  private final Solver solver;
  private final Budget budget;
  private final Set<Term> refuted = new HashSet<>();
  private final Set<Term> satisfiable = new HashSet<>();
  private final Map<Term, List<Term>> mentioned = new HashMap<>();

  private final Map<List<Term>, Term> congruences = new HashMap<>();

  /**
   * @param budget of the whole unit: the end of a turn must not pass for a question being hard
   */
  public Questions(FlatUnit unit, Solver solver, Budget budget) {
    this.budget = budget;
    this.unit = unit;
    this.words = unit.words();
    this.terms = words.terms();
    this.solver = solver;
  }

  /** Whether a predicate about registers that are in use holds in no state; no if not known. */
  public boolean refuted(Term predicate, long millis) {
    if (!refuted.contains(predicate) && !satisfiable.contains(predicate)) {
      switch (ask(Terms.conjuncts(unit.definitions().expanded(predicate)), millis)) {
        case Answer.Unsat _ -> refuted.add(predicate);
        case Answer.Sat _ -> satisfiable.add(predicate);
        case Answer.Unknown _ -> {}
      }
    }
    return refuted.contains(predicate);
  }

  /** Whether the unit's budget has ended. */
  public boolean outOfTime() {
    return budget.over();
  }

  /** Whether constraints hold together in some state. A core may hold further ones. */
  public Answer ask(List<Term> constraints, long millis) {
    List<Term> all = axioms(constraints);
    all.addAll(constraints);
    return solver.check(new Query(all, budget.work(millis)));
  }

  /** What is so of memory and addresses, as far as constraints mention them. */
  public List<Term> axioms(List<Term> constraints) {
    Set<Term> variables = new LinkedHashSet<>();
    for (Term each : constraints) {
      variables.addAll(mentioned.computeIfAbsent(each, _ -> words.mentioned(List.of(each))));
    }
    List<Term> result = new ArrayList<>();
    List<Term> reads = new ArrayList<>();
    for (Term variable : variables) {
      if (words.name(variable).orElse(null) instanceof Vocabulary.Read) {
        reads.add(variable);
      } else if (unit.addressOfObject(variable)) {
        Term page = terms.constant(words.pointerBits(), MemoryRegions.NULL_PAGE_BYTES);
        result.add(terms.make(Operator.ULE, page, variable));
        result.add(terms.make(Operator.ULE, variable, terms.not(page)));
      }
    }
    for (int i = 0; i < reads.size() && reads.size() <= MOST_READS; i++) {
      for (int j = 0; j < i; j++) {
        result.add(
            congruences.computeIfAbsent(
                List.of(reads.get(i), reads.get(j)),
                pair -> congruence(pair.getFirst(), pair.getLast())));
      }
    }

    result.removeIf(Term::isTrue);
    return result;
  }

  /** Reads of the same address give the same. */
  private Term congruence(Term one, Term other) {
    Vocabulary.Read first = (Vocabulary.Read) words.name(one).orElseThrow();
    Vocabulary.Read second = (Vocabulary.Read) words.name(other).orElseThrow();
    if (!first.at(second.address()).equals(second)) {
      return terms.bool(true);
    }
    Term distance = Terms.difference(terms, first.address(), second.address());
    return terms.or(
        terms.not(terms.eq(distance, terms.constant(words.pointerBits(), 0))),
        terms.eq(one, other));
  }
}
