package org.farkas.jvm.suite;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.lang.reflect.Method;
import java.lang.reflect.TypeVariable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.agent.Messages.Kind;
import org.farkas.jvm.agent.Snapshots;
import org.farkas.jvm.classes.JavaLiterals;
import org.farkas.jvm.oracle.Check;
import org.farkas.jvm.oracle.Expected;
import org.farkas.jvm.oracle.View;
import org.farkas.jvm.run.JUnit;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.JavaType;
import org.farkas.jvm.sequence.Step;
import org.farkas.jvm.sequence.Value;
import org.farkas.jvm.source.AssertionSource;
import org.farkas.jvm.source.SourceContext;
import org.farkas.jvm.source.TypeNames;
import org.farkas.jvm.source.Variables;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Writes the statements of one test, or of the set-up that it shares with others. */
@NullMarked
final class TestBodySource {
  /** A statement, with the check that it is written for. */
  record Statement(String text, @Nullable Check check) {}

  private static final String NO_ASSERTION =
      "// No assertion: the call has no stable, visible effect. No other test reaches this code.";

  private static final String PRINTED = "capturedOutput";

  private final SourceContext context;
  private final TestCase test;
  private final SharedSetUp shared;
  private final TypeNames types;
  private final Variables variables;
  private final CallSource calls;
  private final MockSource mocks;
  private final Inlining inlining;
  private final AssertionSource assertions;
  private final List<Step> steps;
  private final List<Step> written;
  private final List<Check> checks;
  private final Map<Check, String> expectedNames = new HashMap<>();
  private final List<Statement> statements = new ArrayList<>();

  TestBodySource(SourceContext context, TestCase test, SharedSetUp shared) {
    this.context = context;
    this.test = test;
    this.shared = shared;
    this.types = context.types();
    this.variables = new Variables(test.sequence(), context.parameters());
    this.calls = new CallSource(test, context, variables);
    this.mocks = new MockSource(test, context, variables, calls);
    this.inlining = new Inlining(test, shared, calls);
    this.steps = test.sequence().steps();
    this.written = test.written().steps();
    this.assertions =
        new AssertionSource(
            context, steps.subList(0, test.regular()), index -> calls.reference(steps.get(index)));
    this.checks = test.checks().stream().filter(each -> !isImplied(each)).toList();
    shared.field().ifPresent(each -> variables.fresh(each.name()));
    shared.mocks().names().forEach(variables::fresh);
  }

  /** An assertion on an observer implies that its object is not null, and of its class. */
  private boolean isImplied(Check check) {
    Step step = steps.get(check.step());
    boolean present =
        check.expected() instanceof Expected.Present
            || (check.expected() instanceof Expected.Size size
                && size.shape() == Snapshots.Shape.OPTIONAL);
    return present
        && written.stream()
            .anyMatch(
                each -> inlining.isObserver(each) && each.arguments().contains(step.result()));
  }

  private long uses(Step step) {
    int index = test.sequence().indexOf(step.id());
    return written.stream()
            .flatMap(each -> each.arguments().stream())
            .filter(step.result()::equals)
            .count()
        + checks.stream()
            .filter(
                each ->
                    each.mentions(index)
                        || (each.step() == index
                            && (each.moment() == Check.Moment.END
                                || AssertionSource.needsVariable(each.expected()))))
            .count();
  }

  List<Statement> statements() {
    Map<Step, SharedSetUp.Use> uses = shared.in(test);
    List<Integer> blocks = new ArrayList<>();
    for (Step step : written) {
      boolean last = step.id() == test.last().id();
      if (last) {
        written.stream()
            .filter(
                each ->
                    View.CALLS.is(each) && !each.arguments().getLast().equals(new Value.Literal(0)))
            .map(each -> new Statement(forgetting(each), needing(each)))
            .collect(
                Collectors.toMap(Statement::text, each -> each, (a, _) -> a, LinkedHashMap::new))
            .values()
            .forEach(statements::add);
      }
      if (last && test.assertsNothing()) {
        add(NO_ASSERTION, step);
      }
      SharedSetUp.Use use = uses.get(step);
      if (last && test.run().thrown().isPresent()) {
        expectException(step, test.run().thrown().get());
      } else if (shared.mocks().fieldOf(test, step).isPresent()) {
        useField(step, shared.mocks().fieldOf(test, step).orElseThrow());
      } else if (step.operation().style().isOfClass()) {
        add(mocks.opening(step), step);
        blocks.addFirst(statements.size());
      } else if (use == null) {
        declareRecorders(step);
        step(step);
      } else if (use.root().equals(step)) {
        declareRecorders(step);
        callShared(use);
      }
      if (last) {
        checks.stream()
            .filter(each -> each.moment() == Check.Moment.END)
            .forEach(each -> check(each, calls.reference(steps.get(each.step()))));
      }
    }
    checks.stream()
        .filter(it -> it.moment() == Check.Moment.OUTPUT)
        .forEach(it -> check(it, PRINTED + ".toString()"));
    for (int start : blocks) {
      statements
          .subList(start, statements.size())
          .replaceAll(it -> new Statement(it.text().indent(2).stripTrailing(), it.check()));
      statements.add(new Statement("}", null));
    }
    if (checks.stream().anyMatch(it -> it.moment() == Check.Moment.OUTPUT)) {
      captureOutput();
    }
    return statements;
  }

  private void captureOutput() {
    statements.replaceAll(it -> new Statement(it.text().indent(2).stripTrailing(), it.check()));

    statements.addFirst(
        new Statement(
            """
            %1$s realOutput = System.out;
            %2$s %3$s = new %2$s();
            System.setOut(new %1$s(%3$s));
            try {\
            """
                .formatted(
                    types.of(PrintStream.class), types.of(ByteArrayOutputStream.class), PRINTED),
            null));
    statements.add(new Statement("} finally {\n  System.setOut(realOutput);\n}", null));
  }

  /** Writes variables for the values in which the rows of a table differ, and declares them. */
  String parameters(TestTable table) {
    List<String> declarations = new ArrayList<>();
    for (TestTable.Column each : table.columns()) {
      String name = variables.fresh(each.name(test, context.parameters()));
      if (each.isArgument()) {
        calls.fill(new SharedSetUp.Hole(written.get(each.index()), each.position()), name);
      } else {
        expectedNames.put(test.checks().get(each.index()), name);
      }
      declarations.add(each.type().getSimpleName() + " " + name);
    }
    return String.join(", ", declarations);
  }

  /** The statement that forgets the calls which the set-up has made. */
  private String forgetting(Step recorded) {
    Step fake = test.sequence().objectOf(recorded);
    return switch (fake.operation().style()) {
      case STATIC -> calls.reference(fake) + ".clearInvocations();";
      case CONSTRUCTION ->
          "clearInvocations(" + calls.reference(fake) + ".constructed().toArray());";
      case MOCK -> "clearInvocations(" + calls.reference(fake) + ");";
      case SUBCLASS, PROXY -> calls.reference(recorded) + ".clear();";
    };
  }

  private void useField(Step step, String name) {
    variables.bind(step, name);
    mocks.stubs(step, name).forEach(each -> add(each, step));
    calls
        .settings(step, name, each -> !shared.mocks().isWired(each))
        .forEach(each -> add(each, step));
  }

  private void declareRecorders(Step fake) {
    for (Step each : FakeSource.recorders(test, fake)) {
      declare(each, "new " + types.of(ArrayList.class) + "<>()");
    }
  }

  private void callShared(SharedSetUp.Use use) {
    if (use.isField()) {
      variables.bind(use.root(), use.name());
      return;
    }
    Stream<String> arguments =
        Stream.concat(
            use.holes().stream().map(each -> calls.argument(each.step(), each.position(), false)),
            FakeSource.recorders(test, use.root()).stream().map(calls::reference));
    declare(use.root(), arguments.collect(Collectors.joining(", ", use.name() + "(", ")")));
  }

  /** Declares the parameters of a factory method. */
  String parameters(SharedSetUp.Use use) {
    List<String> declarations = new ArrayList<>();
    for (SharedSetUp.Hole hole : use.holes()) {
      JavaType type = hole.step().parameters().get(hole.position());
      String name =
          variables.fresh(
              context
                  .parameters()
                  .of(hole.step(), hole.position())
                  .orElse(Variables.after(type.raw())));
      calls.fill(hole, name);
      declarations.add(types.of(type) + " " + name);
    }
    FakeSource.recorders(test, use.root())
        .forEach(
            each -> declarations.add(types.of(each.type()) + " " + variables.declare(each, false)));
    return String.join(", ", declarations);
  }

  /** The statements of a shared set-up; the last one starts with {@code ending}. */
  List<Statement> creation(SharedSetUp.Use use, String ending) {
    use.steps().stream().filter(each -> !each.equals(use.root())).forEach(this::step);
    Step root = use.root();
    if (root.parts().stream().noneMatch(CallSource::isStatement)) {
      add(ending + " " + calls.expression(root) + ";", root);
    } else if (use.isField()) {
      add(ending + " " + calls.expression(root) + ";", root);
      calls.filling(root, use.name()).forEach(each -> add(each, root));
    } else {
      String name = declare(root, calls.expression(root));
      calls.filling(root, name).forEach(each -> add(each, root));
      add(ending + " " + name + ";", root);
    }
    return statements;
  }

  private void step(Step step) {
    int index = test.sequence().indexOf(step.id());
    Kind kind = step.operation().kind();
    Optional<Check> check =
        checks.stream()
            .filter(each -> each.step() == index && each.moment() == Check.Moment.RESULT)
            .findFirst();
    if (index == test.regular() - 1 && test.comparesHashes()) {
      return; // the assertion makes the call
    }
    if (mocks.isVerified(step)) {
      return;
    }
    if (View.CALLS.is(step) && test.sequence().objectOf(step).operation().isMock()) {
      statements.addAll(mocks.verification(step));
      return;
    }
    if (View.CALLS.is(step)) {
      check.ifPresent(each -> check(each, calls.reference(step)));
      return;
    }
    long uses = uses(step);
    if (uses > 0 && check.isEmpty() && inlining.applies(step, uses, isInferred(step))) {
      return;
    }
    String expression = calls.expression(step);
    boolean unused = uses == 0 && step.parts().stream().noneMatch(CallSource::isStatement);
    if (unused && check.isPresent() && !isInferred(step)) {
      check(check.get(), expression);
    } else if (unused
        && check.isEmpty()
        && (kind == Kind.METHOD || kind == Kind.CONSTRUCTOR || kind == Kind.SET_FIELD)) {
      boolean onlyClaim = test.assertsNothing() && index == test.regular() - 1;
      add(
          onlyClaim && context.lambdas() && context.junit() != JUnit.JUNIT4
              ? "assertDoesNotThrow(() -> " + expression + ");"
              : expression + ";",
          step);
    } else {
      String name = declare(step, cast(step) + expression);
      (step.operation().isMock() ? mocks.stubs(step, name) : calls.filling(step, name))
          .forEach(each -> add(each, step));
      check.ifPresent(each -> check(each, name));
    }
  }

  private String declare(Step step, String expression) {
    String name = variables.declare(step, step.id() == test.last().id());
    // Before Java 8, an anonymous class can use only final variables.
    String modifier = context.lambdas() ? "" : "final ";
    add(
        "%s%s %s = %s;".formatted(modifier, types.of(calls.written(step.type())), name, expression),
        step);
    return name;
  }

  private void add(String text, Step step) {
    statements.add(new Statement(text, needing(step)));
  }

  /** If the statement of an observer fails, the test loses a check that needs it. */
  private @Nullable Check needing(Step step) {
    return checks.stream()
        .filter(_ -> inlining.isObserver(step))
        .filter(each -> test.neededBy(each).contains(step))
        .findFirst()
        .orElse(null);
  }

  /** With raw types, a generic method returns only the erasure of its result. */
  private String cast(Step step) {
    return test.erased()
            && !View.CAST.is(step)
            && !step.type().raw().isAssignableFrom(step.operation().result())
        ? "(" + types.of(step.type().raw()) + ") "
        : "";
  }

  /** Whether the type of a result depends on where it is used. */
  private boolean isInferred(Step step) {
    return (!cast(step).isEmpty() && !View.ITERATED.is(step))
        || (step.operation().member() instanceof Method method
            && method.getGenericReturnType() instanceof TypeVariable<?> result
            && result.getGenericDeclaration().equals(method));
  }

  private void check(Check check, String actual) {
    String name = expectedNames.get(check);
    statements.add(
        new Statement(
            name != null
                ? assertions.equality(name, actual)
                : assertions.of(check.expected(), steps.get(check.step()), actual),
            check));
  }

  private void expectException(Step step, Messages.Thrown thrown) {
    Catalog catalog = context.catalog();
    String type =
        types.of(
            catalog
                .find(thrown.type())
                .<Class<?>>map(each -> catalog.visibility().denotable(JavaType.of(each)).raw())
                .orElse(Throwable.class));
    String call =
        step.operation().kind() == Kind.GET_FIELD
            ? "assertNull(" + calls.expression(step) + ")"
            : calls.expression(step);
    Optional<Check> message =
        checks.stream().filter(each -> each.moment() == Check.Moment.MESSAGE).findFirst();
    // The tests of findings are not installed.
    if (context.lambdas() || test.fault()) {
      add(
          (message.isPresent() ? type + " thrown = " : "")
              + "assertThrows(%s.class, () -> %s);".formatted(type, call),
          step);
    } else {
      String arguments =
          context.junit() == JUnit.JUNIT4 ? "\"no exception\", thrown" : "thrown, \"no exception\"";
      add(
          "%1$s thrown = null;\ntry {\n  %2$s;\n} catch (%1$s caught) {\n  thrown = caught;\n}\nassertNotNull(%3$s);"
              .formatted(type, call, arguments),
          step);
    }
    message.ifPresent(
        each ->
            statements.add(
                new Statement(
                    assertions.equality(JavaLiterals.of(thrown.message()), "thrown.getMessage()"),
                    each)));
  }
}
