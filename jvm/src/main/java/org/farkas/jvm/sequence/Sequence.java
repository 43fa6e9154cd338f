package org.farkas.jvm.sequence;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.farkas.jvm.agent.Messages;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A test: steps that use literals and the results of earlier steps. */
@NullMarked
public record Sequence(List<Step> steps) {
  public static final Sequence EMPTY = new Sequence(List.of());

  public int size() {
    return steps.size();
  }

  public Sequence prefix(int length) {
    return length >= size() ? this : new Sequence(List.copyOf(steps.subList(0, length)));
  }

  public Sequence with(int index, Step step) {
    List<Step> changed = new ArrayList<>(steps);
    changed.set(index, step);
    return new Sequence(changed);
  }

  public int indexOf(int id) {
    for (int i = 0; i < size(); i++) {
      if (steps.get(i).id() == id) {
        return i;
      }
    }
    throw new IllegalArgumentException("no step " + id);
  }

  public Step step(int id) {
    return steps.get(indexOf(id));
  }

  public Step step(Value.Reference reference) {
    return step(reference.step());
  }

  /** The step that makes the first argument of another. */
  public Step objectOf(Step user) {
    return step((Value.Reference) user.arguments().getFirst());
  }

  /** The sequence without a step and without those that depend on it. */
  public Sequence without(int index) {
    Set<Integer> gone = new HashSet<>(Set.of(steps.get(index).id()));
    for (Step step : steps) {
      if (step.uses().anyMatch(gone::contains)) {
        gone.add(step.id());
      }
    }
    return new Sequence(steps.stream().filter(step -> !gone.contains(step.id())).toList());
  }

  /** The steps that are needed by those that {@code wanted} accepts, and those themselves. */
  public Sequence retaining(Predicate<Step> wanted) {
    Set<Integer> used = new HashSet<>();
    List<Step> kept = new ArrayList<>();
    for (Step step : steps.reversed()) {
      if (used.contains(step.id()) || wanted.test(step)) {
        step.uses().forEach(used::add);
        kept.add(step);
      }
    }
    return new Sequence(List.copyOf(kept.reversed()));
  }

  /**
   * The sequence with a changed step, and without the steps that only its former arguments needed.
   */
  public Sequence withPruned(Step changed) {
    int index = indexOf(changed.id());
    Set<Integer> former = new HashSet<>();
    retaining(steps.get(index)::equals).steps.forEach(each -> former.add(each.id()));
    former.remove(changed.id());
    return with(index, changed).retaining(each -> !former.contains(each.id()));
  }

  /** How much a reader must take in. */
  public int weight() {
    int weight = 0;
    for (Step step : steps) {
      weight += step.operation().writtenMethods() + 2 * step.parts().size() + 4;
      for (Value each : step.arguments()) {
        weight += each instanceof Value.Literal(String text) ? 1 + text.length() / 8 : 1;
      }
    }
    return weight;
  }

  /** Whether a step has this argument. */
  public boolean passes(Value value) {
    return steps.stream().anyMatch(step -> step.arguments().contains(value));
  }

  public boolean passesNull() {
    return passes(Value.NULL);
  }

  /** The form that a child JVM runs. */
  public List<Messages.Call> calls() {
    List<Messages.Call> calls = new ArrayList<>();
    for (Step step : steps) {
      List<@Nullable Object> arguments = new ArrayList<>();
      for (Value each : step.arguments()) {
        arguments.add(
            switch (each) {
              case Value.Literal literal -> literal.value();
              case Value.Reference used -> new Messages.Slot(indexOf(used.step()));
            });
      }
      calls.add(step.operation().call(step.parts(), arguments));
    }
    return calls;
  }

  /** The sequence with another value wherever an argument is the old one. */
  public Sequence replacing(Value old, Value other) {
    return new Sequence(steps.stream().map(each -> each.replacing(old, other)).toList());
  }
}
