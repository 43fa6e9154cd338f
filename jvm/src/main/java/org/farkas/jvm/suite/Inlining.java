package org.farkas.jvm.suite;

import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.farkas.jvm.agent.Messages.Kind;
import org.farkas.jvm.agent.inputs.Inputs;
import org.farkas.jvm.sequence.Operation;
import org.farkas.jvm.sequence.Sequence;
import org.farkas.jvm.sequence.Settables;
import org.farkas.jvm.sequence.Step;
import org.jspecify.annotations.NullMarked;

/** Decides which steps of a test are written where they are used, without a variable. */
@NullMarked
final class Inlining {
  private static final int MAX_INLINE_ELEMENTS = 6;
  private static final int MAX_INLINE_ARGUMENTS = 2;

  private final TestCase test;
  private final SharedSetUp shared;
  private final CallSource calls;
  private final List<Step> written;

  Inlining(TestCase test, SharedSetUp shared, CallSource calls) {
    this.test = test;
    this.shared = shared;
    this.calls = calls;
    this.written = test.written().steps();
  }

  boolean isObserver(Step step) {
    return test.sequence().indexOf(step.id()) >= test.regular();
  }

  /** Whether a step is a constant, which is written wherever it is used. */
  static boolean isConstant(Step step) {
    Operation operation = step.operation();
    return (operation.owner() == Inputs.class && operation.name().equals("folder"))
        || operation.kind() == Kind.CLASS
        || (operation.kind() == Kind.GET_FIELD
            && !operation.hasReceiver()
            && Modifier.isFinal(Objects.requireNonNull(operation.member()).getModifiers()));
  }

  /** Whether a step is short enough to be written as an argument. */
  static boolean isShort(Step step, Sequence sequence) {
    boolean plain = step.uses().allMatch(id -> isConstant(sequence.step(id)));
    return plain
        && step.parts().isEmpty()
        && switch (step.operation().kind()) {
          case ARRAY -> step.arguments().size() <= MAX_INLINE_ELEMENTS;
          case CONSTRUCTOR ->
              step.arguments().size() <= MAX_INLINE_ARGUMENTS && step.type().arguments().isEmpty();
          case METHOD ->
              step.operation().owner() == Inputs.class
                  ? step.type().raw() == byte[].class
                  : step.operation().owner().getPackageName().equals("java.time")
                      && step.operation().name().equals("parse");
          default -> false;
        };
  }

  /** Whether a step with this many uses needs no variable. */
  boolean applies(Step step, long uses, boolean inferred) {
    if (isConstant(step) || calls.isAlias(step)) {
      return true;
    }
    if (uses > 1) {
      return false;
    }
    if (isObserver(step)) {
      return step.operation().kind() != Kind.CONSTRUCTOR
          && !inferred
          && !step.operation().name().equals("next");
    }
    if (!test.isChecked(step)
        && written.stream().anyMatch(user -> isPartOfExpression(step, user))) {
      return true;
    }
    return isShort(step, test.sequence())
        && !test.isChecked(step)
        && written.stream()
            .filter(user -> user.arguments().contains(step.result()))
            .allMatch(user -> takesInline(user, step));
  }

  /**
   * An optional or a list is written in the answer that gives it, and a builder where it builds.
   */
  private boolean isPartOfExpression(Step step, Step user) {
    if (!user.arguments().contains(step.result())
        || isObserver(user)
        || shared.in(test).containsKey(user) != shared.in(test).containsKey(step)) {
      return false;
    }
    if (user.isFake()) {
      return (step.operation().owner() == Optional.class
              && step.operation().name().matches("of|ofNullable|empty"))
          || (user.operation().isMock()
              && step.operation().kind() == Kind.CONTAINER
              && (step.arguments().isEmpty() || calls.isInitialised(step)));
    }
    return step.operation().kind() == Kind.METHOD
        && Settables.takesParts(step.operation())
        && step.parts().stream().noneMatch(CallSource::isStatement)
        && user.operation().name().equals("build")
        && user.id() != test.last().id();
  }

  /** A receiver has a name, and the call in {@code assertThrows} is the only one that can throw. */
  private boolean takesInline(Step user, Step argument) {
    boolean array = argument.operation().kind() == Kind.ARRAY;
    return (!user.isFake() || user.operation().isMock())
        && !isObserver(user)
        && (array
            || !user.operation().needsObject()
            || !user.arguments().getFirst().equals(argument.result()))
        && (array || user.id() != test.last().id() || test.run().thrown().isEmpty());
  }
}
