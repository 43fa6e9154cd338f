package org.farkas.proof.invariant;

import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.DiagnosticException;
import org.farkas.certificate.Certificate;
import org.farkas.certificate.StateVariable;
import org.farkas.cfg.regions.Activation;
import org.farkas.cfg.regions.CallTree;
import org.farkas.cfg.regions.Region;
import org.farkas.expr.Rewriting;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.farkas.expr.Terms;
import org.farkas.expr.text.TermParser;
import org.farkas.ir.CodePoint;
import org.farkas.ir.Function;
import org.farkas.ir.Instruction;
import org.farkas.ir.Type;
import org.farkas.ir.Value;
import org.farkas.proof.value.Data;

/** A certificate's invariant, read against the program. Nothing is believed of it. */
final class ListedInvariant {
  /** Those of a product of the widest integers. */
  private static final int MOST_BITS = 256;

  private final TermContext terms;
  private final CallTree calls;
  private final Activation root;
  private final Map<String, StateVariable> variables;
  private final Map<List<CodePoint>, Term> facts = new HashMap<>();

  /** By cells' names. */
  private final Map<String, Term> addresses = new HashMap<>();

  /** Thrown where it does not fit the program. */
  static final class Unfit extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Unfit(String what) {
      super("its invariant does not match the source: " + what, null, false, false);
    }
  }

  ListedInvariant(Data data, CallTree calls, Activation root, Certificate.Invariant invariant) {
    this.terms = data.terms();
    this.calls = calls;
    this.root = root;
    this.variables = invariant.variables();
    SequencedMap<String, String> cells = new LinkedHashMap<>();
    variables.forEach(
        (name, meaning) -> {
          if (meaning instanceof StateVariable.Cell cell) {
            cells.put(name, cell.address());
          }
        });
    Iterator<Term> roots =
        parsed(
            invariant.definitions(),
            Stream.concat(
                    cells.values().stream(),
                    invariant.facts().stream().map(Certificate.Fact::holds))
                .toList());
    for (String name : cells.keySet()) {
      Term address = ofWidth(roots.next(), data.pointerBits());
      if (Terms.variables(address).stream()
          .map(Term::name)
          .anyMatch(each -> cells.containsKey(each) && !addresses.containsKey(each))) {
        throw new Unfit("the address of " + name + " depends on later cells");
      }
      addresses.put(name, address);
    }
    invariant
        .facts()
        .forEach(fact -> facts.merge(fact.stack(), ofWidth(roots.next(), 1), terms::and));
  }

  private Iterator<Term> parsed(List<String> definitions, List<String> texts) {
    String document =
        Stream.concat(definitions.stream(), texts.stream().map(text -> "(root " + text + ")"))
            .collect(Collectors.joining("\n"));
    try {
      List<Term> roots = TermParser.document(terms, document);
      if (roots.size() != texts.size()
          || Terms.reachable(roots, Term::operands).stream()
              .anyMatch(part -> part.widthBits() == Term.ARRAY || part.widthBits() > MOST_BITS)) {
        throw new Unfit("it contains facts that are not about numbers");
      }
      return roots.iterator();
    } catch (DiagnosticException e) {
      throw new Unfit(e.diagnostic().message());
    }
  }

  private static Term ofWidth(Term term, int widthBits) {
    if (term.widthBits() != widthBits) {
      throw new Unfit(
          "%d bits were found where %d are expected".formatted(term.widthBits(), widthBits));
    }
    return term;
  }

  /**
   * What it says of a state at a place.
   *
   * @param phis values that the place's block gives its phis, if the state does not have them yet
   */
  Term at(Activation activation, CodePoint point, FlatState state, Map<Value.Register, Term> phis) {
    Term fact = facts.get(activation.stack(point));
    if (fact == null) {
      return terms.bool(true);
    }
    FlatRegisters registers = state.registers.copy();
    phis.forEach((phi, value) -> registers.assign(activation, phi, terms.bool(true), value));
    return in(fact, state, registers);
  }

  private Term in(Term term, FlatState state, FlatRegisters registers) {
    return new Rewriting(
            terms, variable -> ofWidth(value(variable, state, registers), variable.widthBits()))
        .of(term);
  }

  private Term value(Term variable, FlatState state, FlatRegisters registers) {
    return switch (variables.get(variable.name())) {
      case StateVariable.Register(List<CodePoint> callers, int index) -> {
        Activation activation = activation(callers);
        yield registers.value(
            activation,
            activation
                .function()
                .register(index)
                .filter(each -> Type.isScalar(each.type()))
                .orElseThrow(() -> new Unfit(variable.name() + " is not a register")));
      }
      case StateVariable.Address(String symbol) -> registers.symbol(symbol);
      case StateVariable.Condition(List<CodePoint> callers, int id) ->
          state.mark(activation(callers), id);
      case StateVariable.Cell cell ->
          state.memory.read(
              new FlatMemory.Span(
                  region(cell.area()),
                  in(addresses.get(variable.name()), state, registers),
                  (variable.widthBits() + 7) / 8));
      case null -> throw new Unfit("it does not define " + variable.name());
    };
  }

  private Region region(StateVariable.Area area) {
    return switch (area) {
      case StateVariable.Register local when local.index() < 0 ->
          throw new Unfit("a region is not an object");
      case StateVariable.Register(List<CodePoint> callers, int index) ->
          new Region.Local(activation(callers), index);
      case StateVariable.Address(String symbol) -> new Region.Variable(symbol);
      case StateVariable.Typed(StateVariable.Area within, int type) ->
          new Region.Typed(region(within), type);
      case StateVariable.Unnamed.INPUTS -> Region.INPUTS;
      case StateVariable.Unnamed.ANYWHERE -> Region.ANYWHERE;
    };
  }

  private Activation activation(List<CodePoint> callers) {
    Activation result = root;
    for (CodePoint behind : callers) {
      Activation caller = result;
      result =
          callBefore(caller.function(), behind)
              .flatMap(call -> calls.enter(caller, behind, call))
              .orElseThrow(() -> new Unfit("there is no call before " + behind));
    }
    return result;
  }

  private static Optional<Instruction.Call> callBefore(Function function, CodePoint point) {
    if (!function.name().equals(point.function()) || point.block() >= function.blocks().size()) {
      return Optional.empty();
    }
    List<Instruction> all = function.blocks().get(point.block()).instructions();
    return point.instruction() > 0
            && point.instruction() <= all.size()
            && all.get(point.instruction() - 1) instanceof Instruction.Call call
        ? Optional.of(call)
        : Optional.empty();
  }
}
