package org.farkas.search.graph;

import java.util.HashMap;
import java.util.Map;
import org.farkas.cfg.regions.Activation;
import org.farkas.cfg.regions.MemoryRegions;
import org.farkas.expr.Rewriting;
import org.farkas.expr.Term;
import org.farkas.expr.Terms;
import org.farkas.ir.Instruction;

/**
 * Registers that are functions of other registers. In SSA form such an equation holds wherever the
 * register can be used, so {@code half == n / 2}, or that a callee's parameter is the caller's
 * argument, needs no invariant to be carried through a loop.
 */
public final class Definitions {
  private final Vocabulary words;
  private final MemoryRegions regions;
  private final Map<Term, Term> values = new HashMap<>();
  private final Rewriting expansion;

  Definitions(Vocabulary words, MemoryRegions regions) {
    this.words = words;
    this.regions = regions;
    this.expansion = new Rewriting(words.terms(), this::expandedVariable);
  }

  /** Takes in those of a graph. */
  void add(ProgramGraph graph) {
    for (Place place : graph.places()) {
      for (Step step : graph.from(place)) {
        step.assigned()
            .forEach(
                (variable, value) -> {
                  if (!defines(variable)
                      && computed(variable)
                      && Terms.variables(value).stream().allMatch(this::unchanging)) {
                    define(variable, value);
                  }
                });
      }
    }
  }

  void define(Term variable, Term value) {
    values.put(variable, value);
  }

  private boolean computed(Term variable) {
    return words.name(variable).orElse(null)
            instanceof Vocabulary.Register(Activation activation, int index)
        && (activation.argument(index).isPresent()
            || regions
                .definition(activation.function(), index)
                .filter(Instruction::pure)
                .isPresent());
  }

  private boolean unchanging(Term variable) {
    return switch (words.name(variable).orElse(null)) {
      case Vocabulary.Register _, Vocabulary.Variable _, Vocabulary.FunctionAddress _ -> true;
      case null, default -> false;
    };
  }

  /** Whether a variable is such a register. */
  public boolean defines(Term variable) {
    return values.containsKey(variable);
  }

  /** The term without such registers. */
  public Term expanded(Term term) {
    return expansion.of(term);
  }

  private Term expandedVariable(Term variable) {
    if (words.name(variable).orElse(null) instanceof Vocabulary.Read read) {
      return words.read(read.at(expanded(read.address())));
    }
    return defines(variable) ? expanded(values.get(variable)) : variable;
  }
}
