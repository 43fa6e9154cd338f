package org.farkas.strategy.refine.invariants;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.expr.Operator;
import org.farkas.expr.Term;
import org.farkas.expr.TermContext;
import org.farkas.expr.Terms;
import org.farkas.search.graph.Place;
import org.farkas.search.graph.Vocabulary;

/** What an invariant at one loop's header may be made of, guessed from the code around it. */
final class Predicates {
  private static final int MOST_SUBJECTS = 16;
  private static final int MOST_CONSTANTS = 16;
  private static final int MOST_BOUNDS = 6;
  private static final int MOST_COUNTERS = 5;
  private static final int MOST_MODULI = 5;
  private static final int MOST_CONDITIONS = 60;

  /** Larger terms are whole computations rather than something to be said of a state. */
  private static final int MOST_PARTS = 12;

  private static final Set<Operator> FLAGS =
      EnumSet.of(Operator.VARIABLE, Operator.EXTRACT, Operator.FLOAT_IS_NAN);

  private final Vocabulary words;
  private final TermContext terms;
  private final StateVariables state;
  private final Place header;
  private final Packs packs = new Packs();

  /** Variables that get values in the loop, then those that get them before it. */
  private final List<Term> subjects;

  /** Those that iterations add to. */
  private final List<Term> counters;

  private final Map<Term, SequencedSet<Term>> starts = new HashMap<>();
  private final List<Term> conditions = new ArrayList<>();

  Predicates(Vocabulary words, TransitionSystem system, StateVariables state, Place header) {
    this.words = words;
    this.terms = words.terms();
    this.state = state;
    this.header = header;
    List<Transition> in = system.to(header);
    this.subjects =
        Stream.concat(
                state.at(header).stream().filter(each -> state.changes(header, each)),
                state.at(header).stream()
                    .filter(each -> in.stream().anyMatch(way -> way.after(each) != each)))
            .distinct()
            .limit(MOST_SUBJECTS)
            .toList();
    List<Transition> around =
        Stream.of(system.from(header), state.iterations(header), in)
            .flatMap(List::stream)
            .distinct()
            .toList();
    List<Term> code = new ArrayList<>(around.stream().map(Transition::guard).toList());
    for (Transition each : around) {
      if (each.to() instanceof Place.Code) {
        for (Term variable : state.at(each.to())) {
          assigned(each, variable).ifPresent(code::add);
        }
      }
    }
    Terms.reachable(code, Term::operands).forEach(this::compared);
    this.counters = subjects.stream().filter(this::counts).limit(MOST_COUNTERS).toList();
  }

  private Optional<Term> assigned(Transition transition, Term variable) {
    Term value = transition.after(variable);
    if (value == variable) {
      return Optional.empty();
    }
    packs.relate(variable, value, false);
    if (transition.to().equals(header) && !transition.from().equals(header) && plain(value)) {
      starts(variable).add(value);
    }
    return Optional.of(value);
  }

  private SequencedSet<Term> starts(Term variable) {
    return starts.computeIfAbsent(variable, _ -> new LinkedHashSet<>());
  }

  private void compared(Term term) {
    boolean comparison =
        Operator.COMPARISONS.contains(term.operator()) && term.operand(0).widthBits() > 1;
    if (comparison) {
      packs.relate(
          term.operand(0),
          term.operand(1),
          term.operator() == Operator.SLT || term.operator() == Operator.SLE);
    }
    boolean flag = term.widthBits() == 1 && FLAGS.contains(term.operator());
    if ((comparison || flag)
        && conditions.size() < MOST_CONDITIONS
        && plain(term)
        && state.describe(header, term)) {
      conditions.add(term);
    }
  }

  private boolean plain(Term term) {
    return partsLeft(term, MOST_PARTS) >= 0 && words.lasting(term);
  }

  private static int partsLeft(Term term, int allowed) {
    int left = allowed - 1;
    for (int i = 0; i < term.operands().size() && left >= 0; i++) {
      left = partsLeft(term.operand(i), left);
    }
    return left;
  }

  private boolean counts(Term variable) {
    return updatedBy(variable, EnumSet.of(Operator.ADD, Operator.SUB));
  }

  /** As bit-fields and words of flags are. */
  private boolean holdsFlags(Term variable) {
    return variable.widthBits() <= Integer.SIZE
        && updatedBy(
            variable, EnumSet.of(Operator.AND, Operator.OR, Operator.XOR, Operator.CONCAT));
  }

  private boolean updatedBy(Term variable, Set<Operator> operators) {
    return Packs.data(state.iterations(header).stream().map(each -> each.after(variable)).toList())
        .stream()
        .anyMatch(part -> operators.contains(part.operator()));
  }

  /**
   * The program's own conditions, and which of its few values a variable has that counts nothing,
   * or which flags.
   */
  SequencedSet<Term> modes() {
    SequencedSet<Term> result = new LinkedHashSet<>();
    for (Term subject : subjects) {
      if (!counters.contains(subject)) {
        constants(subject).forEach(constant -> result.add(terms.eq(subject, constant)));
      }
    }
    subjects.stream()
        .filter(this::holdsFlags)
        .forEach(
            each ->
                IntStream.range(0, each.widthBits())
                    .forEach(bit -> result.add(terms.extract(each, bit, 1))));
    result.addAll(conditions);
    return withoutConstants(result);
  }

  /** Those, and how variables lie to each other, to their bounds and to constants. */
  SequencedSet<Term> orders() {
    SequencedSet<Term> result = modes();
    for (Term subject : subjects) {
      Stream.of(partners(subject), bounds(subject), constants(subject))
          .flatMap(List::stream)
          .forEach(
              other -> {
                result.addAll(atMost(subject, subject, other));
                result.addAll(atMost(subject, other, subject));
              });
    }
    counters.forEach(counter -> result.add(terms.extract(counter, 0, 1)));
    return withoutConstants(result);
  }

  /** Sums and differences of counters: more of them than of orders, and harder to decide. */
  SequencedSet<Term> sums() {
    SequencedSet<Term> result = new LinkedHashSet<>();
    for (Term one : counters) {
      for (Term other : counters) {
        if (one != other) {
          inStep(one, other, result);
          bounds(one)
              .forEach(
                  all -> result.add(apply(Operator.ULE, other, apply(Operator.SUB, all, one))));
          Term ahead = apply(Operator.SUB, one, other);
          moduli(one).forEach(room -> result.add(apply(Operator.ULE, ahead, room)));
        }
        if (one.id() < other.id()) {
          counters.stream()
              .filter(sum -> sum != one && sum != other)
              .forEach(sum -> addUp(one, other, sum, result));
        }
      }
    }
    return withoutConstants(result);
  }

  /**
   * One moves so many times as far as the other: an index and a pointer, or what is done and left.
   */
  private void inStep(Term one, Term other, Set<Term> result) {
    for (Term start : starts(one)) {
      for (Term otherStart : starts(other)) {
        Term steps = widened(terms.make(Operator.SUB, other, otherStart), one.widthBits());
        for (long factor : new long[] {1, -1, 2, 3, 4, 8}) {
          Term moved = terms.make(Operator.MUL, steps, terms.constant(steps.widthBits(), factor));
          result.add(apply(Operator.EQ, one, apply(Operator.ADD, start, moved)));
        }
        Term back = widened(terms.make(Operator.SUB, otherStart, other), one.widthBits());
        result.add(apply(Operator.EQ, one, apply(Operator.ADD, start, back)));
      }
    }
  }

  /** Two make up a third, plainly or round a ring, as tail and count make up the head. */
  private void addUp(Term one, Term other, Term sum, Set<Term> result) {
    Term both = apply(Operator.ADD, widened(one, Short.SIZE), other);
    Term equal = apply(Operator.EQ, both, sum);
    result.add(equal);
    result.add(apply(Operator.ULE, both, sum));
    for (Term modulus : moduli(sum)) {
      result.add(
          terms.or(
              equal,
              apply(Operator.EQ, both, apply(Operator.ADD, widened(sum, Short.SIZE), modulus))));
    }
  }

  /** Where a counter may begin anew; {@code i + 1 == 8} has become {@code i == 7} by now. */
  private List<Term> moduli(Term counter) {
    int width = Math.max(Short.SIZE, counter.widthBits());
    Stream<Term> numbers =
        packs.of(counter).constants.stream()
            .filter(each -> each.compareTo(BigInteger.ONE) > 0 && each.bitLength() < width - 1)
            .flatMap(each -> Stream.of(each, each.add(BigInteger.ONE)))
            .map(each -> terms.constant(width, each));
    return Stream.concat(bounds(counter).stream().limit(2), numbers)
        .distinct()
        .limit(MOST_MODULI)
        .toList();
  }

  private List<Term> partners(Term subject) {
    return subjects.stream()
        .filter(
            other ->
                packs.of(other) == packs.of(subject)
                    || counters.contains(other) && counters.contains(subject))
        .toList();
  }

  /** What a variable begins with, and what it meets that the loop leaves alone. */
  private List<Term> bounds(Term subject) {
    Packs.Pack pack = packs.of(subject);
    Stream<Term> met =
        Stream.concat(pack.variables.stream(), pack.operands.stream())
            .filter(
                each ->
                    plain(each) && state.describe(header, each) && !state.changes(header, each));
    return Stream.concat(starts(subject).stream(), met)
        .filter(each -> !each.isConstant())
        .distinct()
        .limit(MOST_BOUNDS)
        .toList();
  }

  private List<Term> constants(Term subject) {
    return Stream.concat(Stream.of(BigInteger.ZERO), packs.of(subject).constants.stream())
        .filter(each -> each.bitLength() <= subject.widthBits())
        .map(each -> terms.constant(subject.widthBits(), each))
        .distinct()
        .limit(MOST_CONSTANTS)
        .toList();
  }

  /** With sign only if the program compares the subject so. */
  private List<Term> atMost(Term subject, Term left, Term right) {
    Term unsigned = apply(Operator.ULE, left, right);
    return packs.of(subject).signed
        ? List.of(apply(Operator.SLE, left, right), unsigned)
        : List.of(unsigned);
  }

  /** At the width of the wider operand. */
  private Term apply(Operator operator, Term left, Term right) {
    int width = Math.max(left.widthBits(), right.widthBits());
    Operator extension = operator == Operator.SLE ? Operator.SIGN_EXTEND : Operator.ZERO_EXTEND;
    return terms.make(
        operator, terms.convert(extension, left, width), terms.convert(extension, right, width));
  }

  private Term widened(Term term, int leastBits) {
    return terms.convert(Operator.ZERO_EXTEND, term, Math.max(leastBits, term.widthBits()));
  }

  private static SequencedSet<Term> withoutConstants(SequencedSet<Term> predicates) {
    predicates.removeIf(Term::isConstant);
    return predicates;
  }
}
