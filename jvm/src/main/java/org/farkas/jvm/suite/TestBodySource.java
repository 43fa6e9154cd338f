package org.farkas.jvm.suite;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.TypeVariable;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.agent.Messages.Kind;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.JavaType;
import org.farkas.jvm.sequence.Step;
import org.farkas.jvm.suite.TestCase.Check;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Writes the statements of one test. */
@NullMarked
final class TestBodySource {
  /** A statement, with the check that it makes. */
  record Statement(String text, @Nullable Check check) {}

  private static final int MAX_INLINE_ELEMENTS = 6;

  private final Catalog catalog;
  private final TestCase test;
  private final TypeNames types;
  private final Variables variables;
  private final CallSource calls;
  private final AssertionSource assertions;
  private final List<Step> steps;
  private final List<Check> checks;
  private final List<Statement> statements = new ArrayList<>();

  TestBodySource(Catalog catalog, TestCase test, TypeNames types, ParameterNames parameters) {
    this.catalog = catalog;
    this.test = test;
    this.types = types;
    this.variables = new Variables(test.sequence(), parameters);
    this.calls = new CallSource(test, types, parameters, variables);
    this.assertions = new AssertionSource(catalog, types);
    this.steps = test.sequence().steps();
    // An assertion on an observer implies that its object is not null.
    this.checks =
        test.checks().stream()
            .filter(
                each ->
                    each.expected().form() != Messages.Snapshot.Form.NOT_NULL
                        || uses(each.step()) == 0)
            .toList();
  }

  /** The steps that are written: the regular ones, and the observers that are checked. */
  Stream<Step> written() {
    return IntStream.range(0, steps.size()).filter(this::isWritten).mapToObj(steps::get);
  }

  private boolean isWritten(int index) {
    return index < test.regular()
        || test.checks().stream()
            .anyMatch(
                each ->
                    each.step() == index
                        || steps.get(each.step()).arguments().contains(steps.get(index).result()));
  }

  private long uses(int index) {
    return written()
            .flatMap(step -> step.arguments().stream())
            .filter(steps.get(index).result()::equals)
            .count()
        + test.checks().stream()
            .filter(
                each ->
                    (each.atEnd() && each.step() == index)
                        || each.expected()
                            .equals(new Messages.Snapshot(Messages.Snapshot.Form.SAME, index)))
            .count();
  }

  List<Statement> statements() {
    for (int i = 0; i < steps.size(); i++) {
      if (i == test.regular() - 1 && test.run().thrown().isPresent()) {
        expectException(steps.get(i), test.run().thrown().get());
      } else if (isWritten(i)) {
        step(i);
      }
      if (i == test.regular() - 1) {
        checks.stream()
            .filter(Check::atEnd)
            .forEach(each -> check(each, calls.reference(steps.get(each.step()))));
      }
    }
    return statements;
  }

  private void step(int index) {
    Step step = steps.get(index);
    Kind kind = step.operation().kind();
    Optional<Check> check =
        checks.stream().filter(each -> each.step() == index && !each.atEnd()).findFirst();
    long uses = uses(index);
    if (uses > 0 && check.isEmpty() && isInlined(step, uses, index)) {
      return;
    }
    String expression = calls.expression(step);
    if (uses == 0 && check.isPresent() && !isInferred(step)) {
      check(check.get(), expression);
    } else if (uses == 0
        && check.isEmpty()
        && (kind == Kind.METHOD || kind == Kind.CONSTRUCTOR || kind == Kind.SET_FIELD)) {
      boolean onlyClaim = checks.isEmpty() && index == test.regular() - 1 && !test.run().crashes();
      statements.add(
          new Statement(
              onlyClaim ? "assertDoesNotThrow(() -> " + expression + ");" : expression + ";",
              null));
    } else {
      String name = variables.declare(step, index == test.regular() - 1);
      statements.add(
          new Statement(
              "%s %s = %s;"
                  .formatted(types.of(calls.written(step.type())), name, cast(step) + expression),
              null));
      calls.filling(step, name).forEach(each -> statements.add(new Statement(each, null)));
      check.ifPresent(each -> check(each, name));
    }
  }

  /** With raw types, a generic method returns only the erasure of its result. */
  private String cast(Step step) {
    return test.erased() && !step.type().raw().isAssignableFrom(step.operation().result())
        ? "(" + types.of(step.type().raw()) + ") "
        : "";
  }

  /** Whether the type of a result depends on where it is used. */
  private boolean isInferred(Step step) {
    return !cast(step).isEmpty()
        || (step.operation().member() instanceof Method method
            && method.getGenericReturnType() instanceof TypeVariable<?> result
            && result.getGenericDeclaration().equals(method));
  }

  private boolean isInlined(Step step, long uses, int index) {
    return switch (step.operation().kind()) {
      case CLASS -> true;
      case GET_FIELD ->
          !step.operation().hasReceiver()
              && Modifier.isFinal(Objects.requireNonNull(step.operation().member()).getModifiers());
      case ARRAY ->
          uses == 1
              && step.arguments().size() <= MAX_INLINE_ELEMENTS
              && step.uses().findAny().isEmpty()
              && checks.stream()
                  .noneMatch(
                      each ->
                          each.step() == index
                              || each.expected()
                                  .equals(
                                      new Messages.Snapshot(Messages.Snapshot.Form.SAME, index)))
              && written()
                  .noneMatch(
                      user ->
                          user.operation().kind() == Kind.FAKE
                              && user.arguments().contains(step.result()));
      case CONSTRUCTOR, METHOD, SET_FIELD, CONTAINER, FAKE -> false;
    };
  }

  private void check(Check check, String actual) {
    Class<?> type = steps.get(check.step()).type().raw();
    statements.add(
        new Statement(
            assertions.of(
                check.expected(), actual, type, index -> calls.reference(steps.get(index))),
            check));
  }

  private void expectException(Step step, Messages.Thrown thrown) {
    Class<?> type =
        catalog
            .unit()
            .classPath()
            .find(thrown.type())
            .<Class<?>>map(each -> catalog.visibility().denotable(JavaType.of(each)).raw())
            .orElse(Throwable.class);
    String call =
        step.operation().kind() == Kind.GET_FIELD
            ? "assertNull(" + calls.expression(step) + ")"
            : calls.expression(step);
    statements.add(
        new Statement("assertThrows(%s.class, () -> %s);".formatted(types.of(type), call), null));
  }
}
