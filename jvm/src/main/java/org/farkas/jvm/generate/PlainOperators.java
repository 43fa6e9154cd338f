package org.farkas.jvm.generate;

import java.util.List;
import java.util.random.RandomGenerator;
import org.farkas.jvm.classes.MethodFacts;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.Operation;
import org.farkas.jvm.sequence.Sequence;
import org.farkas.jvm.sequence.Step;
import org.jspecify.annotations.NullMarked;

/** The operators of eToc (Tonella, 2004). They use no constants, distances or earlier objects. */
@NullMarked
public record PlainOperators(Catalog catalog, Choices choices) {
  /** The range of integers in Sakti (2014, chapter 5). */
  private static final int BOUND = 20_000;

  private static final int MAX_STEPS = 40;

  public PlainOperators(Catalog catalog, RandomGenerator random) {
    this(catalog, JtExpertChoices.uniform(catalog, BOUND, random));
  }

  /** An object, some random calls, and a call that leads to a method. */
  public Sequence create(MethodFacts method) {
    Sequence test = withCall(Sequence.EMPTY, 0, catalog.entryPoints().nearest(method));
    while (test.size() > 0 && choices.chance(0.5)) {
      test = withCall(test, test.size() - 1, catalog.entryPoints().all());
    }
    return test;
  }

  /** Changes a value or the construction of an object, or inserts or removes a call. */
  public Sequence mutate(Sequence test, MethodFacts method) {
    if (test.size() == 0 || test.size() > MAX_STEPS) {
      return create(method);
    }
    int index = choices.random().nextInt(test.size());
    Step step = test.steps().get(index);
    if (step.arguments().isEmpty() || choices.chance(0.5)) {
      return choices.chance(0.5) || test.passes(step.result()) || index == test.size() - 1
          ? withCall(test, index, catalog.entryPoints().all())
          : test.without(index);
    }
    int position = choices.random().nextInt(step.arguments().size());
    SequenceBuilder builder = new SequenceBuilder(catalog, choices, test, index);
    return builder.replacingNext(step.with(position, builder.argument(step, position, 0)));
  }

  private Sequence withCall(Sequence test, int position, List<Operation> operations) {
    SequenceBuilder builder = new SequenceBuilder(catalog, choices, test, position);
    return !operations.isEmpty() && builder.call(choices.any(operations), true).isPresent()
        ? builder.sequence()
        : test;
  }
}
