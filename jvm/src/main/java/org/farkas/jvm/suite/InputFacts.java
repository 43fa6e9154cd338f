package org.farkas.jvm.suite;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.farkas.jvm.agent.Messages;
import org.farkas.jvm.names.NamedConstants;
import org.farkas.jvm.names.ParameterNames;
import org.farkas.jvm.names.Words;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.Step;
import org.farkas.jvm.sequence.Value;
import org.jspecify.annotations.NullMarked;

/** Describes the input of a test for its name, such as {@code ForEmptyText} or {@code AfterAdd}. */
@NullMarked
record InputFacts(Catalog catalog, ParameterNames parameters, NamedConstants constants) {
  static final String FOR = "For";
  static final String WITH = "With";
  private static final String SET_TO = "SetTo";

  /** Unusual arguments, the call before the last one, the other arguments, and the overload. */
  List<String> of(TestCase test) {
    Step last = test.last();
    List<Integer> positions =
        IntStream.range(last.operation().needsObject() ? 1 : 0, last.arguments().size())
            .boxed()
            .toList();
    List<String> facts = new ArrayList<>();
    for (int i : positions) {
      constant(test, last, i)
          .map(each -> FOR + each)
          .or(() -> special(test, i).map(each -> unusual(parameter(last, i), each)))
          .ifPresent(facts::add);
    }
    test.sequence().prefix(test.regular() - 1).steps().reversed().stream()
        .filter(
            each -> each.operation().hasReceiver() && catalog.isUnderTest(each.operation().owner()))
        .limit(1)
        .forEach(each -> facts.add("After" + Words.capital(each.operation().name())));
    positions.forEach(i -> facts.add(FOR + Words.type(last.parameters().get(i).raw())));
    positions.forEach(i -> ordinary(test, i).ifPresent(each -> facts.add(FOR + each)));
    // Last, the literals that the receiver and the arguments were made of.
    for (Step step : test.sequence().prefix(test.regular() - 1).steps().reversed()) {
      for (int i = 0; i < step.arguments().size(); i++) {
        Optional<String> name = parameters.of(step, i).map(Words::capital);
        constant(test, step, i).ifPresent(each -> facts.add(WITH + each));
        if (name.isPresent() && step.arguments().get(i) instanceof Value.Literal(Object value)) {
          Words.exact(value)
              // A text that the code does not know is only a filler.
              .filter(_ -> !(value instanceof String) || catalog.unit().constants().contains(value))
              .filter(each -> !each.matches(".*\\dPoint\\d+"))
              .ifPresent(each -> facts.add(WITH + name.get() + each));
        }
      }
    }
    return facts;
  }

  private static String unusual(String parameter, String value) {
    return value.matches("True|False")
        ? WITH + parameter + SET_TO + value
        : FOR + value + parameter;
  }

  /** Whether a fact is about the set-up, and so only tells tests with equal names apart. */
  static boolean isDetail(String fact) {
    return fact.startsWith(WITH) && !fact.matches(".*" + SET_TO + "(True|False)");
  }

  private Optional<String> constant(TestCase test, Step call, int position) {
    return switch (call.arguments().get(position)) {
      case Value.Reference used ->
          Optional.of(test.sequence().step(used))
              .filter(Inlining::isConstant)
              .map(Step::operation)
              .map(
                  each ->
                      each.kind() == Messages.Kind.CLASS
                          ? Words.type(each.owner()) + "Class"
                          : Words.capital(each.name()));
      case Value.Literal(Object value) ->
          parameters
              .of(call, position)
              .flatMap(
                  name ->
                      Optional.ofNullable(value)
                          .flatMap(each -> constants.forArgument(call.operation(), name, each)))
              .map(
                  each ->
                      Words.capital(each.name())
                          + List.of("MinusOne", "", "PlusOne").get(each.offset() + 1));
    };
  }

  static Optional<String> special(TestCase test, int position) {
    return switch (test.last().arguments().get(position)) {
      case Value.Literal literal -> Words.special(literal.value());
      case Value.Reference used ->
          Optional.of(test.sequence().step(used))
              .filter(each -> each.operation().hasElements() && each.arguments().isEmpty())
              .map(_ -> "Empty");
    };
  }

  private Optional<String> ordinary(TestCase test, int position) {
    String name = parameter(test.last(), position);
    return switch (test.last().arguments().get(position)) {
      case Value.Literal(Object value) ->
          Words.exact(value)
              .filter(_ -> !(value instanceof Boolean))
              .map(each -> name + each)
              .or(
                  () ->
                      Optional.of(name + "OfLength" + String.valueOf(value).length())
                          .filter(_ -> value instanceof String));
      case Value.Reference used -> {
        Step step = test.sequence().step(used);
        yield Optional.of(
            step.operation().hasElements()
                ? name + "OfSize" + step.arguments().size() / step.elementWidth()
                : Words.type(step.type().raw()));
      }
    };
  }

  String parameter(Step call, int position) {
    return parameters
        .of(call, position)
        .map(Words::variable)
        .orElse(Words.type(call.parameters().get(position).raw()));
  }
}
