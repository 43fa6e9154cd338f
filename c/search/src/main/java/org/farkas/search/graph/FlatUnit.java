package org.farkas.search.graph;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.farkas.base.Budget;
import org.farkas.cfg.regions.Activation;
import org.farkas.cfg.regions.CallTree;
import org.farkas.cfg.regions.MemoryRegions;
import org.farkas.criteria.Target;
import org.farkas.exec.library.ForeignCode;
import org.farkas.exec.library.Surroundings;
import org.farkas.exec.library.UnsupportedFunctions;
import org.farkas.exec.semantics.RangeSemantics;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.farkas.ir.Module;
import org.farkas.ir.Type;
import org.farkas.ir.Value;
import org.farkas.search.UnitCode;
import org.farkas.search.assume.VerdictAssumptions;
import org.farkas.testcase.ParameterRange;

/**
 * A unit's graph, with all that is needed to reason about it. For one thread.
 *
 * @param precondition the graph of the function that says which inputs are meant, over the unit's
 *     parameters
 * @param ranges what is fixed of the parameters themselves
 */
public record FlatUnit(
    Module module,
    Vocabulary words,
    CallTree calls,
    MemoryRegions regions,
    Aliasing aliasing,
    Definitions definitions,
    ProgramGraph graph,
    Optional<ProgramGraph> precondition,
    Term ranges) {

  /**
   * With a label for each target; empty if it is too large, if the budget ends first, or for
   * another machine.
   */
  public static Optional<FlatUnit> of(
      UnitCode code,
      Surroundings surroundings,
      Collection<Target> targets,
      TermContext terms,
      Budget budget) {
    Module module = code.module();
    if (!module.littleEndian()) {
      return Optional.empty();
    }
    Vocabulary words = new Vocabulary(terms, module.pointerBytes());
    CallTree calls = new CallTree(module, UnsupportedFunctions::contains);
    MemoryRegions regions =
        VerdictAssumptions.keptApartByTypes(code)
            ? new MemoryRegions(module, code.source(), code.function())
            : new MemoryRegions(module);
    Aliasing aliasing = new Aliasing(words, regions);
    Segments segments =
        new Segments(
            words,
            module,
            code.source(),
            calls,
            regions,
            aliasing,
            new Labels(words, code.source(), targets),
            VerdictAssumptions.looksAtAddresses(code),
            new ForeignCode(module, code.source(), code.function(), surroundings));
    Activation root = calls.root(module.functions().get(code.function().name()));
    Optional<ProgramGraph> graph = ProgramGraph.of(root, segments, budget);
    if (graph.isEmpty()) {
      return Optional.empty();
    }
    Definitions definitions = new Definitions(words, regions);
    definitions.add(graph.get());
    Optional<ProgramGraph> precondition =
        code.precondition()
            .map(each -> module.functions().get(each.name()))
            .filter(root.function()::takesTheSameAs)
            .flatMap(each -> ProgramGraph.of(calls.root(each), segments, budget));
    if (budget.over()) {
      return Optional.empty(); // the precondition's graph may be missing
    }
    precondition.ifPresent(
        each -> {
          definitions.add(each);
          for (Value.Register parameter : root.function().parameters()) {
            if (Type.isScalar(parameter.type())) {
              definitions.define(
                  variable(words, each.entry().activation(), parameter),
                  variable(words, root, parameter));
            }
          }
        });
    List<Term> ranges = new ArrayList<>();
    for (ParameterRange range : ParameterRange.of(code.function(), code.options())) {
      ranges.add(
          RangeSemantics.within(
              terms,
              variable(words, root, root.function().parameters().get(range.index())),
              range));
    }
    return Optional.of(
        new FlatUnit(
            module,
            words,
            calls,
            regions,
            aliasing,
            definitions,
            graph.get(),
            precondition,
            terms.all(ranges)));
  }

  private static Term variable(Vocabulary words, Activation activation, Value.Register register) {
    return words.register(activation, register.index(), words.bits(register.type()));
  }

  /** Whether a loop begins at a place. Every cycle of the graph passes such a place. */
  public boolean isLoopHeader(Place place) {
    return place instanceof Place.Code code
        && code.instruction() == 0
        && calls.isLoopHeader(code.activation().function(), code.block());
  }

  /** Whether a variable is the address of what is there for sure: undefined symbols may be weak. */
  public boolean addressOfObject(Term variable) {
    return switch (words.name(variable).orElse(null)) {
      case Vocabulary.Variable(String name) -> module.defines(name);
      case Vocabulary.FunctionAddress(String name) -> module.defines(name);
      case Vocabulary.Register(Activation activation, int index) ->
          regions.isLocal(activation, index);
      case null, default -> false;
    };
  }
}
