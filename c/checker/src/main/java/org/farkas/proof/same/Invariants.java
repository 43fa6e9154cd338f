package org.farkas.proof.same;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.base.reduce.Reducer;
import org.farkas.expr.Operator;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.farkas.expr.Terms;
import org.farkas.proof.same.Run.Iteration;
import org.jspecify.annotations.NullMarked;

/**
 * Pairs the loops of both versions, and finds what holds between them in every iteration. It drops
 * guesses until the rest is inductive (Flanagan and Leino, "Houdini", 2001).
 */
@NullMarked
final class Invariants {
  /** Starts the name of a floating variable. */
  static final String FLOATING = "~";

  /** A variable, or a fact, in the first iteration, in any one, and in the one after that. */
  private record Course(String name, Term first, Term head, Term next) {
    boolean changes() {
      return !first.equals(head);
    }

    boolean isCounter() {
      return name.startsWith("%") && head.widthBits() > 1 && changes();
    }

    Course map(UnaryOperator<Term> change) {
      return with(this, (it, _) -> change.apply(it));
    }

    Course with(Course other, BinaryOperator<Term> join) {
      return new Course(
          name,
          join.apply(first, other.first),
          join.apply(head, other.head),
          join.apply(next, other.next));
    }
  }

  private record Pair(Iteration before, Iteration after, List<Course> facts) {}

  private final Run old;
  private final Symbols symbols;
  private final TermContext terms;
  private final Questions questions;
  private final Set<Term> relevant;
  private final List<Pair> pairs = new ArrayList<>();

  /**
   * The equations of two unknown values. These mean nothing unless the loop is entered, so they may
   * be equal anyway. That lets a solver replace one by the other.
   */
  private final Set<Term> unconditional = new HashSet<>();

  Invariants(Run old, Set<Term> relevant, Questions questions) {
    this.old = old;
    this.symbols = old.symbols;
    this.terms = old.terms;
    this.questions = questions;
    this.relevant = relevant;
  }

  /** Whether each loop has a partner that is entered on the same inputs. */
  boolean pair(Run changed) {
    List<Iteration> free = new ArrayList<>(changed.loops.values());
    if (free.size() != old.loops.size()) {
      return false;
    }
    for (Iteration loop : old.loops.values()) {
      Optional<Iteration> partner =
          free.stream().filter(it -> startTogether(loop, it, pairs.size())).findFirst();
      if (partner.isEmpty()) {
        return false;
      }
      free.remove(partner.get());
      pairs.add(new Pair(loop, partner.get(), guesses(loop, partner.get())));
      initiate(pairs.size() - 1);
    }
    for (boolean dropped = true; dropped; ) {
      dropped = false;
      for (int i = 0; i < pairs.size(); i++) {
        Pair pair = pairs.get(i);
        dropped |= initiate(i);
        dropped |=
            keep(
                pair,
                terms.all(
                    List.of(
                        facts(), old.defined(), pair.before().repeats(), pair.after().repeats())),
                Course::next);
      }
    }
    return IntStream.range(0, pairs.size())
        .allMatch(i -> startTogether(pairs.get(i).before(), pairs.get(i).after(), i));
  }

  Term facts() {
    return factsBefore(pairs.size());
  }

  /** That each loop goes on exactly when its partner does. */
  Term inStep() {
    return terms.all(
        pairs.stream().map(it -> terms.eq(it.before().repeats(), it.after().repeats())).toList());
  }

  private Term factsBefore(int loop) {
    return terms.all(
        pairs.stream()
            .limit(loop)
            .flatMap(
                it ->
                    it.facts().stream()
                        .map(
                            fact ->
                                unconditional.contains(fact.head())
                                    ? fact.head()
                                    : symbols.implies(it.before().entered(), fact.head())))
            .toList());
  }

  private boolean startTogether(Iteration before, Iteration after, int number) {
    return questions.refutesQuickly(
        terms.all(
            List.of(
                factsBefore(number),
                before.definedBefore(),
                terms.not(terms.eq(before.entered(), after.entered())))));
  }

  private boolean initiate(int number) {
    Pair pair = pairs.get(number);
    return keep(
        pair,
        terms.all(
            List.of(factsBefore(number), pair.before().definedBefore(), pair.before().entered())),
        Course::first);
  }

  /** Keeps the facts that follow from a condition, and returns whether any was dropped. */
  private boolean keep(Pair pair, Term given, Function<Course, Term> moment) {
    List<Course> holding = new ArrayList<>();
    Reducer.inHalves(
        pair.facts().stream().filter(it -> !moment.apply(it).isFalse()).toList(),
        some ->
            questions.refutesQuickly(
                    terms.and(given, terms.not(terms.all(some.stream().map(moment).toList()))),
                    some.size() > 1 ? Symbols.Level.STRUCTURE : Symbols.Level.INTEGERS)
                && holding.addAll(some));
    return pair.facts().retainAll(holding);
  }

  private static List<Course> variables(Iteration loop) {
    return loop.head().entrySet().stream()
        .map(
            it ->
                new Course(
                    it.getKey().split("\\.", -1)[0],
                    Objects.requireNonNull(loop.first().get(it.getKey())),
                    it.getValue(),
                    Objects.requireNonNull(loop.next().get(it.getKey()))))
        .toList();
  }

  private List<Course> guesses(Iteration before, Iteration after) {
    List<Course> olds =
        variables(before).stream().filter(it -> relevant.contains(it.head())).toList();
    List<Course> news =
        variables(after).stream().filter(it -> relevant.contains(it.head())).toList();
    boolean relates = old.task.method().relates();
    List<Course> all = new ArrayList<>();
    for (Course one : olds) {
      for (Course other : news) {
        boolean renamed =
            news.stream().noneMatch(it -> it.name().equals(one.name()))
                && olds.stream().noneMatch(it -> it.name().equals(other.name()));
        boolean counters = relates && one.isCounter() && other.isCounter();
        if (one.head().widthBits() == other.head().widthBits()
            && (one.changes() || other.changes())
            && (one.name().equals(other.name()) || renamed || counters)) {
          all.add(one.with(other, symbols::equal));
          if (one.changes() && other.changes()) {
            unconditional.add(all.getLast().head());
          }
        }
        if (counters) {
          linear(one, other).ifPresent(all::add);
        }
      }
    }
    for (Course each :
        relates
            ? Stream.concat(olds.stream(), news.stream()).filter(Course::changes).toList()
            : List.<Course>of()) {
      all.add(each.map(it -> symbols.equal(it, each.first())));
      if (each.isCounter()) {
        all.add(each.map(it -> terms.make(Operator.SLE, it, each.first())));
        all.add(each.map(it -> terms.make(Operator.SLE, each.first(), it)));
        limits(each, before, after).forEach(all::add);
      }
    }
    return all;
  }

  /** Two variables with constant steps move in proportion; two others may keep their distance. */
  private Optional<Course> linear(Course one, Course other) {
    int width = Math.max(one.head().widthBits(), other.head().widthBits());
    List<Term> steps =
        Stream.of(one, other)
            .map(
                it ->
                    terms.convert(
                        Operator.SIGN_EXTEND, Terms.difference(terms, it.next(), it.head()), width))
            .toList();
    boolean scaled =
        steps.stream().allMatch(Term::isConstant) && !steps.getFirst().equals(steps.getLast());
    Term unit = terms.constant(width, 1);
    return Optional.of(
            moved(one, scaled ? steps.getLast() : unit)
                .with(moved(other, scaled ? steps.getFirst() : unit), terms::eq))
        .filter(_ -> scaled || !one.first().equals(other.first()));
  }

  private Course moved(Course variable, Term factor) {
    Course wide = variable.map(it -> terms.convert(Operator.SIGN_EXTEND, it, factor.widthBits()));
    return wide.map(
        it ->
            factor.equals(terms.constant(factor.widthBits(), -1))
                ? Terms.difference(terms, wide.first(), it)
                : terms.make(Operator.MUL, Terms.difference(terms, it, wide.first()), factor));
  }

  /** A counter that has moved stays within what the loop compares it with. */
  private Stream<Course> limits(Course counter, Iteration before, Iteration after) {
    int firstUnknown =
        Stream.of(before, after)
            .filter(it -> it.head().containsValue(counter.head()))
            .flatMap(it -> variables(it).stream())
            .filter(Course::changes)
            .mapToInt(it -> it.head().id())
            .min()
            .orElse(0);
    return Terms.reachable(
            List.of(before.repeats(), after.repeats()),
            it -> it.widthBits() == 1 ? it.operands() : List.of())
        .stream()
        .filter(
            it ->
                Operator.COMPARISONS.contains(it.operator())
                    && it.operands().contains(counter.head()))
        .flatMap(it -> it.operands().stream())
        // What is older than the unknown values of an iteration does not depend on them.
        .filter(limit -> Terms.variables(limit).stream().allMatch(it -> it.id() < firstUnknown))
        .distinct()
        .limit(2)
        .flatMap(
            limit ->
                Stream.of(Operator.SLE, Operator.ULE)
                    .flatMap(
                        order ->
                            Stream.of(
                                counter.map(
                                    it ->
                                        terms.or(
                                            terms.eq(it, counter.first()),
                                            terms.make(order, it, limit))),
                                counter.map(
                                    it ->
                                        terms.or(
                                            terms.eq(it, counter.first()),
                                            terms.make(order, limit, it))))));
  }
}
