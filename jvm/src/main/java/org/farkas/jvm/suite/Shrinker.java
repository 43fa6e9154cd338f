package org.farkas.jvm.suite;

import java.lang.reflect.Method;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.Budget;
import org.farkas.base.reduce.Reducer;
import org.farkas.evolve.Evaluation;
import org.farkas.jvm.generate.Documents;
import org.farkas.jvm.generate.Numbers;
import org.farkas.jvm.names.SuitableStrings;
import org.farkas.jvm.search.Candidate;
import org.farkas.jvm.search.ClassFitness;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.JdkTypes;
import org.farkas.jvm.sequence.Part;
import org.farkas.jvm.sequence.Sequence;
import org.farkas.jvm.sequence.Step;
import org.farkas.jvm.sequence.Usage;
import org.farkas.jvm.sequence.Value;
import org.jspecify.annotations.NullMarked;

/** Makes a test shorter and its literals plainer, as long as it still does its job. */
@NullMarked
final class Shrinker {
  private static final int MAX_CONSTANTS = 3;

  private final ClassFitness fitness;
  private final Budget budget;
  private final Predicate<Evaluation<Candidate>> acceptable;
  private Evaluation<Candidate> best;

  /** What all tests of a class are shrunk with. */
  record Tools(ClassFitness fitness, SuitableStrings strings, LibraryObjects objects) {}

  private Shrinker(
      ClassFitness fitness,
      Budget budget,
      Evaluation<Candidate> start,
      Predicate<Evaluation<Candidate>> acceptable) {
    this.fitness = fitness;
    this.budget = budget;
    this.best = start;
    this.acceptable = acceptable;
  }

  /** The smaller test; the given one if a second run does not do the same. */
  static Evaluation<Candidate> shrink(
      Tools tools,
      Budget budget,
      Evaluation<Candidate> test,
      Predicate<Evaluation<Candidate>> acceptable) {
    Shrinker shrinker = new Shrinker(tools.fitness, budget, test, acceptable);
    if (shrinker.removeUnused() || shrinker.attempt(test.test().sequence())) {
      shrinker.removeOtherCalls();
      shrinker.removeParts();
      shrinker.removeSteps();
      shrinker.removeParts();
      tools.objects.simplify(
          shrinker.current(), shrinker.best.test().thrown().isEmpty(), shrinker::attemptAlike);
      shrinker.simplifyArguments();
      shrinker.removeParts();
      shrinker.removeSteps();
      tools.strings.improve(shrinker.current(), shrinker::attempt);
    }
    return shrinker.best;
  }

  private Sequence current() {
    return best.test().sequence();
  }

  /**
   * Removes the answers that the run has not asked for. This one attempt is made even after the
   * budget, because they would cost more in each later step.
   */
  private boolean removeUnused() {
    Sequence fewer = current();
    for (Step step : current().steps()) {
      Set<Method> asked =
          !step.isFake()
              ? Set.of()
              : best.test()
                  .callsOf(step)
                  .flatMap(it -> step.operation().fakedMethod(it.method()).stream())
                  .collect(Collectors.toSet());
      Step used = step;
      for (Method each : step.answered()) {
        used = asked.contains(each) ? used : used.withoutAnswers(each);
      }
      fewer = used.equals(step) ? fewer : fewer.withPruned(used);
    }
    return !fewer.equals(current()) && !budget.cancelled() && accepts(fewer);
  }

  private boolean attempt(Sequence smaller) {
    return smaller.size() > 0 && !budget.exhausted() && accepts(smaller);
  }

  private boolean accepts(Sequence smaller) {
    Evaluation<Candidate> run = fitness.run(smaller);
    Usage usage = fitness.catalog().usage();
    boolean accepted =
        run.test().sequence().size() == smaller.size()
            && run.test().unansweredMethods(usage) <= best.test().unansweredMethods(usage)
            && acceptable.test(run);
    best = accepted ? run : best;
    return accepted;
  }

  /** Accepts only a test that covers at least the same. */
  private boolean attemptAlike(Sequence other) {
    Evaluation<Candidate> before = best;
    if (attempt(other) && before.covered().stream().allMatch(best.covered()::get)) {
      return true;
    }
    best = before;
    return false;
  }

  /** Most tests need only their last call, and what makes its arguments. */
  private void removeOtherCalls() {
    int last = current().steps().getLast().id();
    Sequence alone = current().retaining(it -> it.id() == last);
    if (alone.size() < current().size() - 1) {
      attempt(alone);
    }
  }

  /** Removes the answers and properties that the test does not need; the outer ones first. */
  private void removeParts() {
    for (int i = current().size() - 1; i >= 0; i = Math.min(i, current().size()) - 1) {
      Value.Reference object = current().steps().get(i).result();
      for (int part = current().step(object).parts().size() - 1; part >= 0; part--) {
        Step step = current().step(object);
        if (!isKept(step, part)) {
          attempt(current().withPruned(step.withoutPart(part)));
        }
      }
      i = current().indexOf(object.step());
    }
  }

  /** A dependency stays if it is a mock, which costs no line, or if the last call may use it. */
  private boolean isKept(Step step, int part) {
    Catalog catalog = fitness.catalog();
    Part injected = step.parts().get(part);
    if (injected.kind().isAnswer()
        || !catalog.settables().injectedInto(step.type().raw()).contains(injected)) {
      return false;
    }
    boolean read =
        catalog
            .entryPoints()
            .body(current().steps().getLast().operation())
            .filter(each -> catalog.usageAround(each).reads(injected.property()))
            .isPresent();
    return read
        || (step.arguments().get(step.positionOf(part)) instanceof Value.Reference used
            && (current().step(used).operation().isMock()
                || best.test().callsOf(current().step(used)).findAny().isPresent()));
  }

  private void removeSteps() {
    for (int i = current().size() - 1; i >= 0; i = Math.min(i, current().size()) - 1) {
      Step step = current().steps().get(i);
      if (!attempt(current().without(i))) {
        bypass(step);
      }
    }
  }

  /**
   * Uses an earlier object instead of a step's result: the receiver, as in a chain of builder
   * calls, or another one of the same type.
   */
  private void bypass(Step step) {
    Sequence before = current();
    int index = before.indexOf(step.id());
    if (JdkTypes.isAtomic(step.type().raw())
        || fitness.catalog().collaborators().includes(step.type().raw())
        || !before.passes(step.result())) {
      return;
    }
    for (Step earlier :
        before.prefix(index).steps().reversed().stream()
            .filter(each -> each.type().fits(step.type()))
            .filter(
                each ->
                    before.steps().stream()
                        .noneMatch(
                            user ->
                                user.arguments()
                                    .containsAll(List.of(each.result(), step.result()))))
            .limit(3)
            .toList()) {
      Sequence rewired = before.replacing(step.result(), earlier.result());
      boolean fluent =
          step.operation().hasReceiver() && step.arguments().getFirst().equals(earlier.result());
      if (attempt(rewired.without(index)) || (fluent && attempt(rewired))) {
        return;
      }
    }
    if (step.operation().hasReceiver()) {
      inline(step);
    }
  }

  /** Passes null or a constant of its class instead of an object that a getter returns. */
  private void inline(Step getter) {
    Sequence before = current();
    int index = before.indexOf(getter.id());
    if (!Objects.requireNonNull(best.test().result()).present().get(index)) {
      List<Step> steps = before.replacing(getter.result(), Value.NULL).steps();
      if (steps.stream()
          .noneMatch(
              each ->
                  each.operation().needsObject()
                      && each.arguments().getFirst().equals(Value.NULL))) {
        attempt(new Sequence(steps).without(index));
      }
      return;
    }
    Class<?> type = getter.type().raw();
    var _ =
        getter.type().arguments().isEmpty()
            && fitness.catalog().operations().of(type).stream()
                .filter(each -> each.result() == type && !fitness.catalog().isDeprecated(each))
                .map(each -> new Step(getter.id(), each, getter.type(), List.of(), List.of()))
                .filter(Inlining::isConstant)
                .limit(MAX_CONSTANTS)
                .anyMatch(each -> attempt(before.with(index, each)));
  }

  private void simplifyArguments() {
    for (int i = 0; i < current().size(); i++) {
      if (current().steps().get(i).operation().hasElements()) {
        removeElements(i);
      }
      Step step = current().steps().get(i);
      for (int position = 0;
          position < step.arguments().size() && JdkTypes.texts(step.operation().owner()).isEmpty();
          position++) {
        simplify(i, position);
      }
    }
  }

  /** One element stays, so that an empty input does not stand in for an ordinary one. */
  private void removeElements(int index) {
    IntSupplier size =
        () ->
            current().steps().get(index).arguments().size()
                / current().steps().get(index).elementWidth();
    Reducer.removeFromEnd(
        size,
        1,
        (from, to) ->
            attempt(current().with(index, current().steps().get(index).withoutElements(from, to))));
  }

  private void simplify(int index, int position) {
    Step step = current().steps().get(index);
    Value argument = step.arguments().get(position);
    Predicate<Object> works = value -> replace(index, position, new Value.Literal(value));

    if (argument instanceof Value.Literal(String text)) {
      simplifyText(text, works);
    } else if (argument instanceof Value.Literal(Object value) && value != null) {
      // Where a call throws, its other arguments should be ordinary ones.
      boolean edge =
          best.test().thrown().isPresent()
              && value instanceof Number number
              && number.doubleValue() <= 0;
      var _ =
          (edge && works.test(Numbers.as(value.getClass(), 2)))
              || plainer(value).stream().anyMatch(works);
    } else if (step.parameters().get(position).raw().isAssignableFrom(String.class)
        && (position > 0 || !step.operation().needsObject())) {
      var _ = works.test("abc"); // instead of null or an object
    }
  }

  /** Equal literals in other calls change too, if the test needs them equal. */
  private boolean replace(int index, int position, Value other) {
    Sequence before = current();
    Step step = before.steps().get(index);
    Value old = step.arguments().get(position);
    Sequence alone = before.with(index, step.with(position, other));
    Sequence together =
        old instanceof Value.Literal(Object value) && value != null
            ? new Sequence(
                before.steps().stream()
                    .map(
                        each ->
                            JdkTypes.texts(each.operation().owner()).isEmpty()
                                ? each.replacing(old, other)
                                : each)
                    .toList())
            : alone;
    return attempt(alone) || (!together.equals(alone) && attempt(together));
  }

  private static void simplifyText(String text, Predicate<Object> works) {
    if (text.matches("[a-zA-Z]{0,5}|\\d{1,4}") || works.test("abc")) {
      return;
    }
    if (Documents.shrink(text, works)) {
      return;
    }
    StringBuilder kept = new StringBuilder(text);
    Reducer.removeFromEnd(
        kept::length,
        3,
        (from, to) -> {
          boolean removed = works.test(kept.substring(0, from) + kept.substring(to));
          kept.delete(from, removed ? to : from);
          return removed;
        });
  }

  private static List<Object> plainer(Object value) {
    if (value instanceof Character letter) {
      return letter >= ' ' && letter <= '~' ? List.of() : List.of('a');
    }
    if (!(value instanceof Number number)
        || (number.doubleValue() >= -1
            && number.doubleValue() <= 100
            && number.toString().length() <= 5)) {
      return List.of();
    }
    double size = Math.abs(number.doubleValue());
    double rounded =
        Double.isFinite(size) && size > 0
            ? new BigDecimal(number.doubleValue()).round(new MathContext(2)).doubleValue()
            : 0;
    return Stream.<Number>of(2, 100, -1, 10_000, -100, 1_000_000, 10_000_000, rounded)
        .map(each -> Numbers.as(value.getClass(), each))
        .takeWhile(each -> !each.equals(value))
        .toList();
  }
}
