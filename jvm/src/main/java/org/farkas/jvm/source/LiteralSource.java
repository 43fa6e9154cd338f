package org.farkas.jvm.source;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.farkas.jvm.classes.JavaLiterals;
import org.farkas.jvm.names.NamedConstants;
import org.farkas.jvm.names.ParameterNames;
import org.farkas.jvm.names.Words;
import org.farkas.jvm.sequence.Step;
import org.farkas.jvm.sequence.Value;
import org.jspecify.annotations.NullMarked;

/** Writes a literal as its author would: as the subject's constant, or as a character. */
@NullMarked
public record LiteralSource(TypeNames types, ParameterNames parameters, NamedConstants constants) {
  private static final Pattern CHARACTER_RESULT =
      Pattern.compile("read|peek|(.*C|c)(har|haracter|odePoint)(At)?");

  /** With {@code overloaded}, the text has exactly the type of the value. */
  public String argument(Step step, int position, boolean overloaded) {
    Object value = ((Value.Literal) step.arguments().get(position)).value();
    Optional<String> name = parameters.of(step, position);
    if (value == null || name.isEmpty()) {
      return JavaLiterals.of(value);
    }
    boolean character =
        step.parameters().get(position).raw() == int.class
            && (Words.isCharacter(name.get())
                || (name.get().equals("c")
                    && Collections.frequency(step.operation().parameters(), int.class) == 1));
    return constants
        .forArgument(step.operation(), name.get(), value)
        .map(this::of)
        .or(
            () ->
                character(value)
                    .filter(_ -> character)
                    .map(each -> (overloaded ? "(int) " : "") + each))
        .orElse(JavaLiterals.of(value));
  }

  /** The expected result of a step; if the test passes in that value, it is written alike. */
  public String result(Step step, Object value, List<Step> test) {
    boolean character =
        step.type().raw() == int.class
            && CHARACTER_RESULT.matcher(step.operation().name()).matches();
    return constants
        .forResult(step.operation(), value)
        .map(this::of)
        .or(() -> character(value).filter(_ -> character))
        .or(() -> asArgument(value, test))
        .orElse(JavaLiterals.of(value));
  }

  private Optional<String> asArgument(Object value, List<Step> test) {
    Value literal = new Value.Literal(value);
    return test.stream()
        .filter(
            each -> each.arguments().contains(literal) && !String.valueOf(value).matches("-?[012]"))
        .map(each -> argument(each, each.arguments().indexOf(literal), false))
        .findFirst();
  }

  private String of(NamedConstants.Constant constant) {
    return types.of(constant.owner())
        + "."
        + constant.name()
        + (constant.offset() == 0 ? "" : constant.offset() > 0 ? " + 1" : " - 1");
  }

  private static Optional<String> character(Object value) {
    return value instanceof Integer code
            && ((code >= ' ' && code <= '~') || code == '\t' || code == '\n' || code == '\r')
        ? Optional.of(JavaLiterals.of((char) code.intValue()))
        : Optional.empty();
  }
}
