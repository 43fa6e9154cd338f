package org.farkas.jvm.suite;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.jvm.classes.JavaLiterals;
import org.farkas.jvm.names.ParameterNames;
import org.farkas.jvm.oracle.View;
import org.farkas.jvm.sequence.JavaType;
import org.farkas.jvm.sequence.Sequence;
import org.farkas.jvm.sequence.Signatures;
import org.farkas.jvm.sequence.Step;
import org.farkas.jvm.source.SourceContext;
import org.farkas.jvm.source.TypeNames;
import org.farkas.jvm.source.Variables;
import org.jspecify.annotations.NullMarked;

/** Writes a fake as a lambda or an anonymous class. */
@NullMarked
final class FakeSource {
  private final TestCase test;
  private final TypeNames types;
  private final ParameterNames parameters;
  private final Variables variables;
  private final CallSource calls;

  FakeSource(TestCase test, SourceContext context, Variables variables, CallSource calls) {
    this.test = test;
    this.types = context.types();
    this.parameters = context.parameters();
    this.variables = variables;
    this.calls = calls;
  }

  String of(Step step) {
    JavaType type = calls.written(step.type());
    List<Method> methods = step.operation().fakedMethods();
    int answer = step.operation().parameters().size();
    if (isLambda(step)) {
      List<String> names = parameterNames(type, methods.getFirst(), variables.nested()::fresh);
      Optional<String> recording = recording(step, methods.getFirst(), names);
      return (names.size() == 1 ? names.getFirst() : "(" + String.join(", ", names) + ")")
          + " -> "
          + (step.arguments().isEmpty()
              ? recording.orElse("{}")
              : recording
                  .map(
                      each ->
                          "{\n  %s;\n  return %s;\n}"
                              .formatted(each, calls.argument(step, 0, false)))
                  .orElse(calls.argument(step, 0, false)));
    }
    List<String> bodies = new ArrayList<>();
    for (Method method : methods) {
      String value =
          method.getReturnType() == void.class ? null : calls.argument(step, answer++, false);
      Variables local = new Variables(Sequence.EMPTY, parameters);
      Stream.concat(Stream.ofNullable(value), recorder(step, method).stream())
          .forEach(local::fresh);
      List<String> names = parameterNames(type, method, local::fresh);
      List<JavaType> kinds = Signatures.parametersOfFake(type, method);
      String code =
          Stream.concat(
                  recording(step, method, names).stream(),
                  Stream.ofNullable(value).map(each -> "return " + each))
              .map(each -> "\n    " + each + ";")
              .collect(Collectors.joining());
      bodies.add(
          "  @Override\n  public %s %s(%s) {%s}\n"
              .formatted(
                  types.of(Signatures.returnOfFake(type, method)),
                  method.getName(),
                  IntStream.range(0, names.size())
                      .mapToObj(i -> types.of(kinds.get(i)) + " " + names.get(i))
                      .collect(Collectors.joining(", ")),
                  code.isEmpty() ? "" : code + "\n  "));
    }
    return "new "
        + types.of(type)
        + calls.arguments(step, 0)
        + " {"
        + (bodies.isEmpty() ? "" : "\n")
        + String.join("\n", bodies)
        + "}";
  }

  static boolean isLambda(Step fake) {
    List<Method> methods = fake.operation().fakedMethods();
    return fake.type().raw().isInterface()
        && methods.size() == 1
        && methods.getFirst().getTypeParameters().length == 0;
  }

  /** The lists in which a test records calls of a fake. */
  static List<Step> recorders(TestCase test, Step fake) {
    return test.written().steps().stream()
        .filter(each -> View.CALLS.is(each) && each.arguments().getFirst().equals(fake.result()))
        .toList();
  }

  private Optional<String> recorder(Step fake, Method method) {
    return recorders(test, fake).stream()
        .filter(each -> View.calledMethod(each).equals(View.key(method)))
        .findFirst()
        .map(calls::reference);
  }

  /** The expression with which a method records its arguments, if the test asserts them. */
  private Optional<String> recording(Step fake, Method method, List<String> names) {
    return recorder(fake, method)
        .map(
            list ->
                "%s.add(%s)"
                    .formatted(
                        list,
                        switch (names.size()) {
                          case 0 -> JavaLiterals.of(method.getName());
                          case 1 -> names.getFirst();
                          default ->
                              types.of(Arrays.class) + ".asList(" + String.join(", ", names) + ")";
                        }));
  }

  private List<String> parameterNames(JavaType fake, Method method, UnaryOperator<String> unique) {
    List<JavaType> kinds = Signatures.parametersOfFake(fake, method);
    return IntStream.range(0, kinds.size())
        .mapToObj(
            i -> unique.apply(parameters.of(method, i).orElse(Variables.after(kinds.get(i).raw()))))
        .toList();
  }
}
