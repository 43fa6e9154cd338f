package org.farkas.search.graph;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.farkas.expr.Rewriting;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;

/**
 * When a step is taken to where a predicate holds. Assignments and phis are substitutions; a read
 * of memory behind writes is what was written last to where it leads.
 */
public final class Preimage {
  /** Pairs of a write and a read that may meet; with more, no solver would answer in time. */
  private static final int MOST_COMPARED = 200;

  private final Vocabulary words;
  private final TermContext terms;
  private final Aliasing aliasing;
  private final Optional<Addresses> run;
  private final Set<Term> seen = new LinkedHashSet<>();
  private final Rewriting early;

  /** From behind the step at hand to before it. */
  private Rewriting late;

  private int compared;

  private Preimage(Vocabulary words, Aliasing aliasing, Optional<Addresses> run) {
    this.words = words;
    this.terms = words.terms();
    this.aliasing = aliasing;
    this.run = run;
    this.early = new Rewriting(terms, this::early);
  }

  /** What addresses are on a run, before the step. */
  @FunctionalInterface
  public interface Addresses {
    /** Empty if that is not known. */
    Optional<Long> value(Term address);
  }

  /**
   * When a step leads to where a predicate holds: where both conditions do, if {@code alpha} does,
   * up to what is not known.
   *
   * @param guard over what was before: when the step is taken
   * @param goal over what was before: when the predicate holds behind it
   * @param alpha which addresses are equal, and which lie apart; true if no run was given
   */
  public record Result(Term guard, Term goal, Term alpha) {}

  /** On all ways that memory may be shared. */
  public static Term exact(Vocabulary words, Aliasing aliasing, Step step, Term after) {
    Result result = new Preimage(words, aliasing, Optional.empty()).of(step, after);
    return words.terms().and(result.guard(), result.goal());
  }

  /** On the way that memory is shared on a run. */
  public static Result along(
      Vocabulary words, Aliasing aliasing, Step step, Term after, Addresses run) {
    return new Preimage(words, aliasing, Optional.of(run)).of(step, after);
  }

  private Result of(Step step, Term after) {
    Term guard = early.of(step.guard());
    late = new Rewriting(terms, variable -> before(step, variable));
    Term before = late.of(after);
    return new Result(guard, before, terms.all(new ArrayList<>(seen)));
  }

  /** From what holds behind the step to what holds before it. */
  private Term before(Step step, Term variable) {
    Term assigned = step.assigned().get(variable);
    if (assigned != null) {
      return early.of(assigned);
    }
    if (words.name(variable).orElse(null) instanceof Vocabulary.Read read) {
      Term address = late.of(read.address());
      return read(step.writes(), read.at(address));
    }
    return variable;
  }

  /** From what a step's terms are about to what holds before it. */
  private Term early(Term variable) {
    return switch (words.name(variable).orElse(null)) {
      case Vocabulary.Late(List<Write> writes, Vocabulary.Read read) ->
          read(writes, read.at(early.of(read.address())));
      case Vocabulary.Read read -> words.read(read.at(early.of(read.address())));
      case null, default -> variable;
    };
  }

  /** What is read behind writes that may be given by late terms. */
  private Term read(List<Write> writes, Vocabulary.Read read) {
    for (int i = writes.size() - 1; i >= 0; i--) {
      Write write = writes.get(i).map(early::of);
      if (aliasing.mayMeet(write, read)) {
        if (++compared > MOST_COMPARED) {
          return words.unknown(8 * read.bytes());
        }
        List<Write> rest = writes.subList(0, i);
        return behind(write, read, () -> read(rest, read));
      }
    }
    return words.read(read);
  }

  /** What is read behind one more write; with a run, where they lie as they do there. */
  private Term behind(Write write, Vocabulary.Read read, Supplier<Term> before) {
    if (run.isEmpty() || !(write instanceof Write.Span span)) {
      return aliasing.behind(write, read, before);
    }
    Term distance = aliasing.distance(span, read);
    Optional<Long> there = run.get().value(distance).map(words::signed);
    if (there.isEmpty()) {
      return aliasing.behind(write, read, before);
    }
    if (there.get() >= span.bytes() || there.get() <= -read.bytes()) {
      seen.add(aliasing.apart(span, read));
      return before.get();
    }
    seen.add(terms.eq(distance, terms.constant(words.pointerBits(), there.get())));
    return aliasing.overlapping(span, read, there.get(), before);
  }
}
