package org.farkas.jvm.suite;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.jvm.agent.Snapshots;
import org.farkas.jvm.agent.fakes.AnswerKey;
import org.farkas.jvm.agent.fakes.FakeCalls;
import org.farkas.jvm.agent.fakes.PartKind;
import org.farkas.jvm.agent.fakes.Style;
import org.farkas.jvm.classes.JavaLiterals;
import org.farkas.jvm.names.Words;
import org.farkas.jvm.oracle.Check;
import org.farkas.jvm.oracle.Expected;
import org.farkas.jvm.oracle.View;
import org.farkas.jvm.sequence.JavaType;
import org.farkas.jvm.sequence.JdkTypes;
import org.farkas.jvm.sequence.Operation;
import org.farkas.jvm.sequence.Part;
import org.farkas.jvm.sequence.Signatures;
import org.farkas.jvm.sequence.Step;
import org.farkas.jvm.sequence.Value;
import org.farkas.jvm.source.SourceContext;
import org.farkas.jvm.source.TypeNames;
import org.farkas.jvm.source.ValueSource;
import org.farkas.jvm.source.Variables;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Writes the stubs and the verifications of one test's mocks, for Mockito 2 to 5. */
@NullMarked
final class MockSource {
  private static final int MAX_SINGLE_CALLS = 3;

  /** An expected collection can be passed for these. */
  private static final Set<Class<?>> GENERAL =
      Set.of(
          List.class,
          Set.class,
          Map.class,
          Collection.class,
          Iterable.class,
          Optional.class,
          Object.class);

  private final TestCase test;
  private final SourceContext context;
  private final TypeNames types;
  private final Variables variables;
  private final CallSource calls;
  private final ValueSource values;
  private final List<Step> written;
  private final Set<Step> verified = new HashSet<>();

  /** An argument of a stubbed or verified call: a value, or else a matcher. */
  private record Argument(String text, boolean isValue) {}

  MockSource(TestCase test, SourceContext context, Variables variables, CallSource calls) {
    this.test = test;
    this.context = context;
    this.types = context.types();
    this.variables = variables;
    this.calls = calls;
    this.written = test.written().steps();
    this.values =
        new ValueSource(
            context.catalog(), types, index -> calls.reference(test.sequence().steps().get(index)));
  }

  /** Opens the block in which a class is mocked. */
  String opening(Step mock) {
    String type = types.of(mock.operation().owner());
    String name = variables.declare(mock, false);
    if (mock.operation().style() == Style.STATIC) {
      return "try (%s<%s> %s = mockStatic(%2$s.class)) {\n%4$s"
          .formatted(
              types.of("org.mockito.MockedStatic"),
              type,
              name,
              String.join("\n", stubs(mock, name)).indent(2))
          .strip();
    }
    String made = variables.fresh("created");
    String answers = String.join("\n", stubs(mock, made)).indent(2);
    return "try (%s<%s> %s = mockConstruction(%2$s.class%4$s)) {"
        .formatted(
            types.of("org.mockito.MockedConstruction"),
            type,
            name,
            answers.isEmpty()
                ? ""
                : ", (%s, %s) -> {\n%s}".formatted(made, variables.fresh("context"), answers));
  }

  /** A statement for each method with answers, or for each of their keys. */
  List<String> stubs(Step mock, String name) {
    List<String> all = new ArrayList<>();
    for (Method method : mock.answered()) {
      List<Integer> answers = mock.answersOf(method);
      if (mock.keysOf(method).isEmpty()) {
        all.add(stub(mock, name, method, answers));
      } else {
        answers.forEach(each -> all.add(stub(mock, name, method, List.of(each))));
      }
    }
    return all;
  }

  private String stub(Step mock, String name, Method method, List<Integer> parts) {
    List<Argument> arguments = stubbedArguments(mock, method);
    AnswerKey key = mock.parts().get(parts.getFirst()).key();
    if (key != null) {
      Class<?> type = Signatures.parametersOfFake(mock.type(), method).get(key.position()).raw();
      arguments.set(
          key.position(),
          type.getName().equals(key.type()) || !isOverloaded(mock, method)
              ? new Argument(calls.key(key), true)
              : new Argument("(%s) eq(%s)".formatted(types.of(type), calls.key(key)), false));
    }
    String call = call(method, arguments);
    if (mock.operation().style() == Style.STATIC) {
      return "%s.when(() -> %s.%s)%s;"
          .formatted(
              name,
              types.of(mock.operation().owner()),
              call,
              parts.stream()
                  .map(it -> ".then" + answer(mock, name, it))
                  .collect(Collectors.joining()));
    }
    boolean untyped =
        method.getReturnType() == void.class
            || (method.getTypeParameters().length > 0
                && mock.answersOf(method).stream()
                    .anyMatch(i -> mock.parts().get(i).kind() == PartKind.RETURN))
            || Signatures.returnOfFake(mock.type(), method, null)
                .parts()
                .anyMatch(JavaType.Wildcard.class::isInstance);
    String answers =
        parts.stream()
            .map(each -> (untyped ? "do" : "then") + answer(mock, name, each))
            .collect(Collectors.joining("."));
    return untyped
        ? "%s.when(%s).%s;".formatted(answers, name, call)
        : "when(%s.%s).%s;".formatted(name, call, answers);
  }

  private String answer(Step mock, String name, int index) {
    Part part = mock.parts().get(index);
    String value = part.hasValue() ? calls.argument(mock, mock.positionOf(index), false) : "";
    String call = variables.nested().fresh("call");
    return switch (part.kind()) {
      case THROW -> "Throw(" + value + ")";
      case ECHO -> computed(call, "", call + ".getArgument(" + part.parameter() + ")");
      case SELF -> "Return(" + name + ")";
      case CALL_BACK -> {
        JavaType function =
            Signatures.parametersOfFake(mock.type(), part.method()).get(part.parameter());
        String back =
            "%s.<%s>getArgument(%d).%s(%s)"
                .formatted(
                    call,
                    types.of(calls.written(function)),
                    part.parameter(),
                    part.function().getName(),
                    value);
        yield part.returnsResultOfCallback()
            ? computed(call, "", back)
            : computed(call, back, "null");
      }
      case RETURN, FIELD, SETTER, CHAINED -> "Return(" + value + ")";
    };
  }

  /** An answer that first evaluates an expression, unless that is empty. */
  private String computed(String call, String first, String result) {
    String block =
        "{\n%s  return %s;\n}".formatted(first.isEmpty() ? "" : "  " + first + ";\n", result);
    if (context.lambdas()) {
      return "Answer(%s -> %s)".formatted(call, first.isEmpty() ? result : block);
    }
    String method =
        "public Object answer(%s %s) throws Throwable %s"
            .formatted(types.of("org.mockito.invocation.InvocationOnMock"), call, block);
    return "Answer(new %s<Object>() {\n%s})"
        .formatted(types.of("org.mockito.stubbing.Answer"), method.indent(2));
  }

  /** An input of the test that the code passes on in every call is spelled out. */
  private List<Argument> stubbedArguments(Step mock, Method method) {
    List<@Nullable Object> seen =
        test.run()
            .callsOf(mock)
            .filter(each -> each.method().equals(Operation.key(method)))
            .map(FakeCalls::arguments)
            .findFirst()
            .orElse(List.of());
    List<Argument> arguments = new ArrayList<>();
    for (int i = 0; i < method.getParameterCount(); i++) {
      Object value = i < seen.size() ? seen.get(i) : null;
      boolean input =
          value != null
              && !(value instanceof Boolean)
              && test.run().sequence().passes(new Value.Literal(value));
      arguments.add(input ? literal(mock, method, i, value) : any(mock, method, i));
    }
    onlyConstant(mock, method)
        .ifPresent(key -> arguments.set(key.position(), new Argument(calls.key(key), true)));
    return arguments;
  }

  /** The enum constant that every call passes, as in {@code findByStatus(Status.NEW)}. */
  private Optional<AnswerKey> onlyConstant(Step mock, Method method) {
    return test.run()
        .callsOf(mock)
        .filter(each -> each.method().equals(Operation.key(method)) && each.keys().size() == 1)
        .map(each -> each.keys().getFirst())
        .filter(key -> mock.keysOf(method).isEmpty())
        .filter(key -> method.getParameterTypes()[key.position()].isEnum())
        .findFirst();
  }

  private Argument literal(Step mock, Method method, int position, @Nullable Object value) {
    Class<?> type = Signatures.parametersOfFake(mock.type(), method).get(position).raw();
    String text = JavaLiterals.of(value);
    boolean exact =
        value != null
            && (value instanceof String
                ? type == String.class
                : type.isPrimitive() || type == value.getClass());
    return exact || !(isOverloaded(mock, method) || (value == null && !context.lambdas()))
        ? new Argument(text, true)
        : new Argument(
            "(%s) %s".formatted(types.of(type), value == null ? "isNull()" : "eq(" + text + ")"),
            false);
  }

  private Argument any(Step mock, Method method, int position) {
    Class<?> type = Signatures.parametersOfFake(mock.type(), method).get(position).raw();
    boolean rest = method.isVarArgs() && position == method.getParameterCount() - 1;
    String text;
    if (type.isPrimitive()) {
      text = "any" + Words.capital(type.getName()) + "()";
    } else if (rest
        && context
            .catalog()
            .unit()
            .classPath()
            .entryOf("org.mockito.internal.matchers.VarargMatcher")
            .isEmpty()) {
      text =
          "any(" + types.of(type) + ".class)"; // from Mockito 5 on, any() matches one element only
    } else if (isOverloaded(mock, method) || (!context.lambdas() && type != Object.class)) {
      text = rest ? "(" + types.of(type) + ") any()" : "nullable(" + types.of(type) + ".class)";
    } else {
      text = "any()";
    }
    return new Argument(text, false);
  }

  private static boolean isOverloaded(Step mock, Method method) {
    return mock.operation().fakedMethods().stream()
        .anyMatch(
            each ->
                !each.equals(method)
                    && each.getName().equals(method.getName())
                    && (each.getParameterCount() == method.getParameterCount()
                        || each.isVarArgs()
                        || method.isVarArgs()));
  }

  /** If one argument is a matcher, all must be. */
  private static String call(Method method, List<Argument> arguments) {
    boolean plain = arguments.stream().allMatch(Argument::isValue);
    return arguments.stream()
        .map(
            each ->
                plain || !each.isValue
                    ? each.text
                    : each.text.equals("null") ? "isNull()" : "eq(" + each.text + ")")
        .collect(Collectors.joining(", ", method.getName() + "(", ")"));
  }

  /** Whether a verification has asserted this argument already. */
  boolean isVerified(Step argument) {
    return verified.contains(argument);
  }

  /**
   * Verifies the calls that a {@link View#CALLS} step lists, and captures what later checks need.
   */
  List<TestBodySource.Statement> verification(Step recorded) {
    Step mock = test.sequence().objectOf(recorded);
    Method method = mock.operation().fakedMethod(View.calledMethod(recorded)).orElseThrow();
    Optional<Check> size = checkOf(recorded);
    int count = size.flatMap(each -> each.expected().asSize()).map(Expected.Size::size).orElse(-1);
    List<Step> arguments = usersOf(recorded).toList();
    if (count > 1
        && count <= MAX_SINGLE_CALLS
        && arguments.size() == count * method.getParameterCount()
        && !arguments.isEmpty()
        && arguments.stream().allMatch(each -> expected(mock, method, each).isPresent())) {
      return singleCalls(mock, method, arguments);
    }
    List<TestBodySource.Statement> statements = new ArrayList<>();
    List<Argument> matchers = new ArrayList<>();
    Optional<Check> blamed = size;
    for (int i = 0; i < method.getParameterCount(); i++) {
      int position = i;
      List<Step> shown = arguments.stream().filter(each -> positionOf(each) == position).toList();
      Optional<Argument> value =
          Math.abs(count) == 1 && shown.size() == 1
              ? expected(mock, method, shown.getFirst())
              : Optional.empty();
      if (value.isPresent()) {
        verified.add(shown.getFirst());
        blamed = checkOf(shown.getFirst());
      }
      matchers.add(
          value.orElseGet(
              () ->
                  shown.isEmpty()
                      ? any(mock, method, position)
                      : captor(
                          method, shown, count < 0 ? callCount(mock, method) : count, statements)));
    }
    if (count < 0
        && mock.answered().contains(method)
        && matchers.equals(stubbedArguments(mock, method))
        && test.checks().stream()
            .anyMatch(it -> !test.neededBy(it).contains(mock) || it.step() == test.regular() - 1)) {
      return List.of(); // the stub has these arguments already
    }
    Check check =
        blamed
            .or(
                () ->
                    test.checks().stream()
                        .filter(each -> test.neededBy(each).contains(recorded))
                        .findFirst())
            .orElse(null);
    statements.add(
        new TestBodySource.Statement(verify(mock, count, call(method, matchers)), check));
    return statements;
  }

  private int callCount(Step mock, Method method) {
    return test.run()
        .callsOf(mock)
        .filter(it -> it.method().equals(Operation.key(method)))
        .mapToInt(FakeCalls::count)
        .sum();
  }

  private List<TestBodySource.Statement> singleCalls(
      Step mock, Method method, List<Step> arguments) {
    verified.addAll(arguments);
    Map<String, List<Step>> byCall = new LinkedHashMap<>();
    for (List<Step> ofCall :
        arguments.stream()
            .collect(Collectors.groupingBy(MockSource::callOf, TreeMap::new, Collectors.toList()))
            .values()) {
      List<Argument> texts =
          ofCall.stream()
              .sorted(Comparator.comparingInt(MockSource::positionOf))
              .map(each -> expected(mock, method, each).orElseThrow())
              .toList();
      byCall.computeIfAbsent(call(method, texts), _ -> new ArrayList<>()).add(ofCall.getFirst());
    }
    return byCall.entrySet().stream()
        .map(
            each ->
                new TestBodySource.Statement(
                    verify(mock, each.getValue().size(), each.getKey()),
                    checkOf(each.getValue().getFirst()).orElse(null)))
        .toList();
  }

  private String verify(Step mock, int count, String call) {
    String mode =
        count == 1
            ? ""
            : count == 0 ? ", never()" : count < 0 ? ", atLeastOnce()" : ", times(" + count + ")";
    String name = calls.reference(mock);
    return switch (mock.operation().style()) {
      case STATIC ->
          "%s.verify(() -> %s.%s%s);"
              .formatted(name, types.of(mock.operation().owner()), call, mode);
      case CONSTRUCTION -> "verify(%s.constructed().get(0)%s).%s;".formatted(name, mode, call);
      case MOCK, SUBCLASS, PROXY -> "verify(%s%s).%s;".formatted(name, mode, call);
    };
  }

  private Argument captor(
      Method method, List<Step> shown, int count, List<TestBodySource.Statement> statements) {
    JavaType type = calls.written(shown.getFirst().type());
    String captor = types.of("org.mockito.ArgumentCaptor");
    String wanted =
        context
            .parameters()
            .of(method, positionOf(shown.getFirst()))
            .filter(_ -> JdkTypes.isAtomic(type.raw()))
            .orElse(Variables.shortened(Variables.after(type.raw())));
    String name = variables.fresh(wanted + "Captor");
    statements.add(
        new TestBodySource.Statement(
            "%s<%s> %s = %s.forClass(%s.class);"
                .formatted(captor, types.of(type), name, captor, types.of(type.raw())),
            null));
    shown.forEach(
        each ->
            calls.substitute(
                each,
                name + (count == 1 ? ".getValue()" : ".getAllValues().get(" + callOf(each) + ")")));
    return new Argument(name + ".capture()", false);
  }

  /** The value that an argument must be equal to, if that is all that the test says of it. */
  private Optional<Argument> expected(Step mock, Method method, Step argument) {
    Expected value = checkOf(argument).map(Check::expected).orElse(null);
    if (value == null || usersOf(argument).findAny().isPresent()) {
      return Optional.empty();
    }
    if (value instanceof Expected.Literal(Object literal, double tolerance)) {
      return Optional.of(literal(mock, method, positionOf(argument), literal))
          .filter(_ -> tolerance == 0);
    }
    boolean fits =
        !(value instanceof Expected.Parts parts)
            || parts.shape() == Snapshots.Shape.RECORD
            || (parts.shape() != Snapshots.Shape.BAG && GENERAL.contains(argument.type().raw()));
    return values
        .of(value)
        .filter(_ -> fits)
        .map(
            each ->
                !context.lambdas() && value instanceof Expected.Parts
                    ? "(%s) %s".formatted(types.of(argument.type().raw()), each)
                    : each)
        .map(each -> new Argument(each, true));
  }

  private Stream<Step> usersOf(Step step) {
    return written.stream().filter(each -> each.arguments().contains(step.result()));
  }

  private Optional<Check> checkOf(Step step) {
    int index = test.sequence().indexOf(step.id());
    return test.checks().stream().filter(each -> each.step() == index).findFirst();
  }

  private static int callOf(Step argument) {
    return number(argument, 1);
  }

  private static int positionOf(Step argument) {
    return View.ARGUMENT.is(argument) ? number(argument, 2) : 0;
  }

  private static int number(Step view, int position) {
    return (Integer)
        Objects.requireNonNull(((Value.Literal) view.arguments().get(position)).value());
  }
}
