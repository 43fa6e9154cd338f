package org.farkas.exec.machine;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.farkas.exec.memory.MemoryObject;
import org.farkas.expr.Term;
import org.farkas.ir.Type;
import org.jspecify.annotations.NullMarked;

/**
 * Symbolic runs of a program that has a {@linkplain org.farkas.ir.MutantSwitch switch}, each along
 * the path of its model. Comparing two of them tells which nearby inputs show a mutant.
 */
@NullMarked
public final class MutantPaths {
  private static final long MAX_INSTRUCTIONS = 30_000;
  private static final int MAX_COMPARED_BYTES = 256;

  private final Machine machine;
  private final Execution x;

  /**
   * A path that returns.
   *
   * @param accessed the bytes that it read or wrote, without those of local variables
   */
  public record Path(State state, List<Term> conditions, Map<MemoryObject, BitSet> accessed) {}

  public MutantPaths(Machine machine) {
    this.machine = machine;
    this.x = machine.execution();
  }

  /** Runs a state at the entry, with a mutant or, for a negative number, without one. */
  public Optional<Path> follow(State state, int mutant) {
    Map<MemoryObject, BitSet> accessed = new HashMap<>();
    x.marks.select(mutant);
    x.accessed = accessed;
    try {
      while (state.instructions() < MAX_INSTRUCTIONS) {
        if (machine.run(state, MAX_INSTRUCTIONS) instanceof StepResult.Ended(PathEnd end)) {
          List<Term> conditions = state.pathCondition().stream().map(PathConstraint::term).toList();
          return Optional.of(new Path(state, conditions, accessed))
              .filter(_ -> end instanceof PathEnd.Returned);
        }
      }
      return Optional.empty();
    } finally {
      x.accessed = null;
    }
  }

  /** The conditions that the mutant's path has and the original one lacks. */
  public static List<Term> ownConditions(Path original, Path mutant) {
    Set<Term> shared = new HashSet<>(original.conditions());
    return mutant.conditions().stream().filter(each -> !shared.contains(each)).toList();
  }

  /** Holds where the result, an input object or a variable differs at the ends of two paths. */
  public Term resultsDiffer(Path original, Path mutant) {
    return resultsDiffer(original, this, mutant);
  }

  /** The same if the second path is in another program, with the same inputs and terms. */
  public Term resultsDiffer(Path original, MutantPaths other, Path mutant) {
    List<Term> differences = new ArrayList<>();
    Type result = original.state().frame(0).code.function().result();
    if (result instanceof Type.Int || result instanceof Type.Float) {
      int width = x.program.width(result);
      differences.add(
          differ(
              machine.returned(original.state(), width),
              other.machine.returned(mutant.state(), width)));
    }
    int bytes = 0;
    Iterator<MemoryObject> partners = other.objects(mutant.state()).iterator();
    for (MemoryObject object : objects(original.state())) {
      MemoryObject partner = partners.hasNext() ? partners.next() : null;
      if (partner == null || partner.sizeBytes() != object.sizeBytes()) {
        continue;
      }
      BitSet accessed = (BitSet) original.accessed().getOrDefault(object, new BitSet()).clone();
      accessed.or(mutant.accessed().getOrDefault(partner, new BitSet()));
      if (original.state().memory().contents(object).isEmpty()
          || mutant.state().memory().contents(partner).isEmpty()) {
        continue;
      }
      for (int at = accessed.nextSetBit(0);
          at >= 0 && bytes++ < MAX_COMPARED_BYTES;
          at = accessed.nextSetBit(at + 1)) {
        differences.add(differ(byteAt(original, object, at), other.byteAt(mutant, partner, at)));
      }
    }
    return x.terms.any(differences.stream().filter(each -> !each.tainted()).toList());
  }

  /** The objects that both runs have from their common entry. */
  private List<MemoryObject> objects(State state) {
    int own = state.inputState().layout().objects().size();
    return Stream.of(
            state.hiddenResult().stream(),
            state.inputState().objects().subList(0, own).stream(),
            x.program.globals().values().stream().filter(each -> !each.constant()))
        .flatMap(each -> each)
        .distinct()
        .toList();
  }

  private Term byteAt(Path path, MemoryObject object, int offset) {
    x.enter(path.state());
    return x.load(object, offset, Byte.SIZE);
  }

  private Term differ(Term one, Term other) {
    return x.terms.not(x.terms.eq(one, other));
  }
}
