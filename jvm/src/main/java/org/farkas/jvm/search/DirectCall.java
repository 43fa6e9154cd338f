package org.farkas.jvm.search;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.farkas.jvm.agent.Messages.Kind;
import org.farkas.jvm.classes.MethodFacts;
import org.farkas.jvm.generate.Numbers;
import org.farkas.jvm.relaxed.Arguments;
import org.farkas.jvm.relaxed.Parameter;
import org.farkas.jvm.sequence.Catalog;
import org.farkas.jvm.sequence.Operation;
import org.farkas.jvm.sequence.Sequence;
import org.farkas.jvm.sequence.Step;
import org.farkas.jvm.sequence.Value;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A step that calls a method of the unit, with its arguments as the numbers of a relaxed model. */
@NullMarked
record DirectCall(Sequence test, int index) {
  /** The last call of a method in a test. */
  static Optional<DirectCall> last(Catalog catalog, Sequence test, MethodFacts method) {
    for (int i = test.size() - 1; i >= 0; i--) {
      if (calls(catalog, test.steps().get(i).operation(), method)) {
        return Optional.of(new DirectCall(test, i));
      }
    }
    return Optional.empty();
  }

  static boolean calls(Catalog catalog, Operation operation, MethodFacts method) {
    return (operation.kind() == Kind.METHOD || operation.kind() == Kind.CONSTRUCTOR)
        && catalog.entryPoints().body(operation).filter(method::equals).isPresent();
  }

  private Step step() {
    return test.steps().get(index);
  }

  private int position(int parameter) {
    return parameter + (step().operation().hasReceiver() ? 1 : 0);
  }

  Class<?> type(Parameter parameter) {
    return step().operation().parameters().get(parameter.index());
  }

  /** The arguments that are literals; the results of other steps are missing. */
  Map<Parameter, Long> arguments(List<Parameter> parameters) {
    Map<Parameter, Long> values = new HashMap<>();
    for (Parameter each : parameters) {
      if (step().arguments().get(position(each.index())) instanceof Value.Literal literal) {
        number(literal.value()).ifPresent(value -> values.put(each, value));
      }
    }
    return values;
  }

  /** The test with other arguments in this call. */
  Sequence with(Map<Parameter, Long> arguments) {
    Step step = step();
    for (Map.Entry<Parameter, Long> each : arguments.entrySet()) {
      Class<?> type = type(each.getKey());
      long value = each.getValue();
      Object literal = type == boolean.class ? (Object) (value != 0) : Numbers.as(type, value);
      step = step.with(position(each.getKey().index()), new Value.Literal(literal));
    }
    return test.with(index, step);
  }

  Sequence with(Arguments arguments) {
    Step step = with(arguments.numbers()).steps().get(index);
    for (Map.Entry<Integer, String> each : arguments.strings().entrySet()) {
      step = step.with(position(each.getKey()), new Value.Literal(each.getValue()));
    }
    return test.with(index, step);
  }

  static Optional<Long> number(@Nullable Object literal) {
    return literal instanceof Boolean truth
        ? Optional.of(truth ? 1L : 0L)
        : Numbers.of(literal).map(Number::longValue);
  }
}
