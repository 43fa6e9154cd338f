package org.farkas.jvm.suite;

import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.jvm.agent.fakes.AnswerKey;
import org.farkas.jvm.agent.fakes.PartKind;
import org.farkas.jvm.agent.fakes.Style;
import org.farkas.jvm.classes.JavaLiterals;
import org.farkas.jvm.names.ParameterNames;
import org.farkas.jvm.oracle.View;
import org.farkas.jvm.sequence.JavaType;
import org.farkas.jvm.sequence.Operation;
import org.farkas.jvm.sequence.Part;
import org.farkas.jvm.sequence.Sequence;
import org.farkas.jvm.sequence.Signatures;
import org.farkas.jvm.sequence.Step;
import org.farkas.jvm.source.SourceContext;
import org.farkas.jvm.source.TypeNames;
import org.farkas.jvm.source.Variables;
import org.jspecify.annotations.NullMarked;

/** Writes a fake in plain Java: as a lambda, an anonymous class, or the methods of a proxy. */
@NullMarked
final class FakeSource {
  private final TestCase test;
  private final TypeNames types;
  private final ParameterNames parameters;
  private final Variables variables;
  private final CallSource calls;
  private final boolean lambdas;

  FakeSource(TestCase test, SourceContext context, Variables variables, CallSource calls) {
    this.test = test;
    this.types = context.types();
    this.parameters = context.parameters();
    this.variables = variables;
    this.calls = calls;
    this.lambdas = context.lambdas();
  }

  String of(Step step) {
    if (lambdas && isLambda(step)) {
      return lambda(step);
    }
    boolean proxy = step.operation().style() == Style.PROXY;
    String members =
        step.operation().fakedMethods().stream()
            .filter(
                each ->
                    !proxy || step.answered().contains(each) || recorder(step, each).isPresent())
            .map(each -> method(step, each, proxy).indent(2).replaceAll("(?m)^ +$", ""))
            .collect(Collectors.joining("\n"));
    String body = members.isEmpty() ? "{}" : "{\n" + members + "}";
    return proxy
        ? "%s(%s.class, new Object() %s)"
            .formatted(HelperSource.FAKE, types.of(step.type().raw()), body)
        : "new " + types.of(calls.written(step.type())) + calls.arguments(step, 0) + " " + body;
  }

  static boolean isLambda(Step fake) {
    return fake.operation().isFunction() && fake.parts().size() <= 1;
  }

  private String lambda(Step fake) {
    Method method = fake.operation().fakedMethods().getFirst();
    List<String> names = parameterNames(fake, method, variables.nested());
    List<String> code = statements(fake, method, names, "");
    String body =
        code.isEmpty()
            ? "{}"
            : code.size() == 1
                    && !code.getFirst().startsWith("throw ")
                    && !code.getFirst().contains(";\n")
                ? code.getFirst().replaceAll("^return |;$", "")
                : block(code);
    return (names.size() == 1 ? names.getFirst() : "(" + String.join(", ", names) + ")")
        + " -> "
        + body;
  }

  private static String block(List<String> code) {
    return code.isEmpty() ? "{}" : "{\n" + String.join("\n", code).indent(2) + "}";
  }

  /** A method, after the field that counts its calls if it has several answers. */
  private String method(Step fake, Method method, boolean proxy) {
    Variables local = new Variables(Sequence.EMPTY, parameters);
    Stream.concat(
            fake.answersOf(method).stream()
                .filter(i -> fake.parts().get(i).hasValue())
                .map(i -> calls.argument(fake, fake.positionOf(i), false)),
            recorder(fake, method).stream())
        .flatMap(each -> Stream.of(each.split("\\W+")))
        .distinct()
        .forEach(local::fresh);
    List<String> names = parameterNames(fake, method, local);
    String counter =
        fake.answersOf(method).size() > 1 && fake.keysOf(method).isEmpty()
            ? variables.fresh(method.getName() + "Count")
            : "";
    JavaType type = calls.written(fake.type());
    boolean generic = method.getTypeParameters().length > 0;
    UnaryOperator<JavaType> erasure = each -> generic && !proxy ? JavaType.of(each.raw()) : each;
    List<JavaType> kinds = Signatures.parametersOfFake(type, method);
    List<Part> answers = fake.parts().stream().filter(each -> each.answers(method)).toList();
    boolean anyResult =
        proxy
            && method.getReturnType() != void.class
            && (generic || answers.stream().anyMatch(each -> each.kind() == PartKind.SELF));
    String thrown =
        Stream.of(method.getExceptionTypes())
            .filter(_ -> answers.stream().anyMatch(each -> each.kind() == PartKind.THROW))
            .map(types::of)
            .collect(Collectors.joining(", "));
    return (counter.isEmpty() ? "" : "private int " + counter + ";\n\n")
        + "%s%s %s(%s) %s%s"
            .formatted(
                proxy && !overridesObject(method) ? "" : "@Override\npublic ",
                types.of(
                    anyResult
                        ? JavaType.Plain.OBJECT
                        : erasure.apply(Signatures.returnOfFake(type, method, null))),
                method.getName(),
                IntStream.range(0, names.size())
                    .mapToObj(i -> types.of(erasure.apply(kinds.get(i))) + " " + names.get(i))
                    .collect(Collectors.joining(", ")),
                thrown.isEmpty() ? "" : "throws " + thrown + " ",
                block(statements(fake, method, names, counter)));
  }

  private static boolean overridesObject(Method method) {
    return Stream.of(Object.class.getDeclaredMethods())
        .anyMatch(
            it ->
                it.getName().equals(method.getName())
                    && Arrays.equals(it.getParameterTypes(), method.getParameterTypes()));
  }

  private List<String> statements(Step fake, Method method, List<String> names, String counter) {
    List<String> code = new ArrayList<>();
    recording(fake, method, names).ifPresent(code::add);
    List<Integer> answers = fake.answersOf(method);
    Class<?> result = method.getReturnType();
    List<AnswerKey> keys = fake.keysOf(method);
    for (int i = 0; i < keys.size(); i++) {
      code.add(
          "if (%s.equals(%s)) ".formatted(calls.key(keys.get(i)), names.get(keys.get(i).position()))
              + block(List.of(answer(fake, answers.get(i), names))));
    }
    if (answers.size() == keys.size() && result != void.class) {
      Object zero = result.isPrimitive() ? Array.get(Array.newInstance(result, 1), 0) : null;
      code.add("return " + JavaLiterals.of(zero) + ";");
    } else if (answers.size() == 1) {
      code.add(answer(fake, answers.getFirst(), names));
    } else if (!answers.isEmpty()) {
      code.add("switch (" + counter + "++) {");
      for (int call = 0; call < answers.size(); call++) {
        String answer = answer(fake, answers.get(call), names);
        code.add(call < answers.size() - 1 ? "  case " + call + ":" : "  default:");
        code.add(
            (answer.matches("(?s)(.*\\n)?(return|throw) .*") ? answer : answer + "\nbreak;")
                .indent(4)
                .stripTrailing());
      }
      code.add("}");
    }
    return code;
  }

  private String answer(Step fake, int index, List<String> names) {
    Part part = fake.parts().get(index);
    String value = part.hasValue() ? calls.argument(fake, fake.positionOf(index), false) : "";
    return switch (part.kind()) {
      case THROW -> "throw " + value + ";";
      case ECHO -> "return " + names.get(part.parameter()) + ";";
      case SELF -> "return this;";
      case CALL_BACK -> {
        String call =
            "%s.%s(%s);".formatted(names.get(part.parameter()), part.function().getName(), value);
        yield part.returnsResultOfCallback()
            ? "return " + call
            : part.method().getReturnType() == void.class ? call : call + "\nreturn null;";
      }
      case RETURN, FIELD, SETTER, CHAINED -> "return " + value + ";";
    };
  }

  /** The lists in which a test records calls of a fake. A mock needs none. */
  static List<Step> recorders(TestCase test, Step fake) {
    return fake.operation().isMock()
        ? List.of()
        : test.written().steps().stream()
            .filter(
                each -> View.CALLS.is(each) && each.arguments().getFirst().equals(fake.result()))
            .toList();
  }

  private Optional<String> recorder(Step fake, Method method) {
    return recorders(test, fake).stream()
        .filter(each -> View.calledMethod(each).equals(Operation.key(method)))
        .findFirst()
        .map(calls::reference);
  }

  /** The statement with which a method records its arguments, if the test asserts them. */
  private Optional<String> recording(Step fake, Method method, List<String> names) {
    return recorder(fake, method)
        .map(
            list ->
                "%s.add(%s);"
                    .formatted(
                        list,
                        switch (names.size()) {
                          case 0 -> JavaLiterals.of(method.getName());
                          case 1 -> names.getFirst();
                          default ->
                              types.of(Arrays.class) + ".asList(" + String.join(", ", names) + ")";
                        }));
  }

  private List<String> parameterNames(Step fake, Method method, Variables scope) {
    List<JavaType> kinds = Signatures.parametersOfFake(fake.type(), method);
    return IntStream.range(0, kinds.size())
        .mapToObj(
            i -> scope.fresh(parameters.of(method, i).orElse(Variables.after(kinds.get(i).raw()))))
        .toList();
  }
}
