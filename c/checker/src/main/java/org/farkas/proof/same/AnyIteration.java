package org.farkas.proof.same;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.farkas.expr.Term;
import org.farkas.ir.Block;
import org.farkas.ir.Type;
import org.farkas.ir.Value;
import org.jspecify.annotations.NullMarked;

/**
 * One iteration that stands for all of a loop: what the loop changes has any value at its start.
 */
@NullMarked
final class AnyIteration {
  private final Run run;
  private final String place;
  private final List<Value.Register> phis;
  private final State first;
  private final State head;
  private final Term definedBefore;

  AnyIteration(Run run, String place, Block header, State first) {
    this.run = run;
    this.place = place;
    this.first = first;
    this.phis =
        header.phis().stream()
            .map(Block.Phi::result)
            .filter(it -> first.registers.containsKey(it.index()))
            .toList();
    this.definedBefore = run.defined();
    this.head = first.under(first.guard);
    head.cells.replaceAll(this::any);
    for (Value.Register phi : phis) {
      Word word = first.register(phi.index());
      boolean strays = run.learned.contains(place + " area " + name(phi));
      head.registers.put(
          phi.index(),
          new Word(
              any(name(phi), strays ? run.released(word) : word.bits()),
              any("unset " + name(phi), word.unset()),
              word.area().filter(_ -> !strays)));
    }
  }

  /** The name of its variable comes before the first dot. */
  private static String name(Value.Register phi) {
    return (phi.type() instanceof Type.Float ? Invariants.FLOATING : "%")
        + phi.name()
        + "."
        + phi.index();
  }

  private Term any(String name, Term initial) {
    return run.learned.contains(place + " " + name)
        ? run.symbols.fresh(initial.widthBits())
        : initial;
  }

  State start() {
    return head.under(head.guard);
  }

  /** Takes the state in which the next iteration starts. */
  Run.Iteration end(Optional<State> back) {
    State next = back.orElse(head.under(run.terms.bool(false)));
    Map<String, Term> after = values(next);
    values(head)
        .forEach(
            (name, value) -> {
              if (!value.equals(after.get(name))) {
                run.learned.add(place + " " + name);
              }
            });
    for (Value.Register phi : phis) {
      if (!head.register(phi.index()).area().equals(next.register(phi.index()).area())) {
        run.learned.add(place + " area " + name(phi));
        run.released(next.register(phi.index()));
      }
    }
    return new Run.Iteration(
        first.guard, definedBefore, values(first), values(head), next.guard, after);
  }

  private Map<String, Term> values(State state) {
    Map<String, Term> all = new LinkedHashMap<>(state.cells);
    for (Value.Register phi : phis) {
      all.put(name(phi), state.register(phi.index()).bits());
      all.put("unset " + name(phi), state.register(phi.index()).unset());
    }
    return all;
  }
}
