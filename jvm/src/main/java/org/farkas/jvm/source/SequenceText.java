package org.farkas.jvm.source;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.farkas.jvm.classes.JavaLiterals;
import org.farkas.jvm.oracle.View;
import org.farkas.jvm.sequence.Operation;
import org.farkas.jvm.sequence.Sequence;
import org.farkas.jvm.sequence.Step;
import org.farkas.jvm.sequence.Value;
import org.jspecify.annotations.NullMarked;

/**
 * The calls of a test in one line, such as {@code new Account(5).withdraw(6)}. The steps from
 * {@code regular} on are observers.
 */
@NullMarked
public record SequenceText(Sequence sequence, int regular) {
  public String calls() {
    return sequence.prefix(regular).steps().stream()
        .filter(it -> !isInline(it))
        .map(it -> (users(it).isEmpty() ? "" : name(it) + " = ") + expression(it))
        .collect(Collectors.joining("; "));
  }

  /** The variable of a step, or the expression of an observer. */
  public String name(Step step) {
    if (sequence.indexOf(step.id()) >= regular) {
      return expression(step);
    }
    long earlier =
        sequence.prefix(sequence.indexOf(step.id())).steps().stream()
            .filter(it -> it.type().raw().equals(step.type().raw()))
            .count();
    return step.type().raw().getSimpleName().toLowerCase(Locale.ROOT).replace("[]", "s")
        + (earlier > 0 ? earlier + 1 : "");
  }

  private List<Step> users(Step step) {
    return sequence.steps().stream()
        .flatMap(it -> it.uses().filter(id -> id == step.id()).mapToObj(_ -> it))
        .toList();
  }

  private boolean isInline(Step step) {
    return users(step).size() == 1
        && sequence.indexOf(users(step).getFirst().id()) < regular
        && !step.operation().hasReceiver();
  }

  private String value(Value value) {
    return switch (value) {
      case Value.Literal it -> JavaLiterals.of(it.value());
      case Value.Reference it ->
          isInline(sequence.step(it)) ? expression(sequence.step(it)) : name(sequence.step(it));
    };
  }

  private String expression(Step step) {
    Operation operation = step.operation();
    List<String> values = new ArrayList<>();
    List<String> parts = new ArrayList<>();
    for (int i = 0; i < step.arguments().size(); i++) {
      String text = value(step.arguments().get(i));
      step.partAt(i)
          .ifPresentOrElse(
              it -> parts.add(it.member().getName() + ": " + text), () -> values.add(text));
    }
    String owner =
        operation.hasReceiver() || View.of(step).isPresent()
            ? values.removeFirst()
            : operation.owner().getSimpleName();
    String arguments = String.join(", ", values);
    return switch (operation.kind()) {
          case CONSTRUCTOR -> "new %s(%s)".formatted(owner, arguments);
          case METHOD ->
              "%s.%s(%s)"
                  .formatted(
                      owner,
                      operation.name(),
                      View.CALLS.is(step) ? arguments.replaceAll("\"|\\(.*", "") : arguments);
          case GET_FIELD -> owner + "." + operation.name();
          case SET_FIELD -> "%s.%s = %s".formatted(owner, operation.name(), arguments);
          case ARRAY, CONTAINER -> "[" + arguments + "]";
          case CLASS -> owner + ".class";
          case FAKE -> "fake " + owner;
        }
        + (parts.isEmpty() ? "" : " {" + String.join(", ", parts) + "}");
  }
}
