package org.farkas.certificate.legacy;

import static org.farkas.certificate.legacy.EntryExpressions.parameter;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.farkas.source.CppArgument;
import org.farkas.source.CppArgument.Instance;
import org.jspecify.annotations.NullMarked;

/** Writes what an entry must do before it evaluates an argument. */
@NullMarked
final class ArgumentStatements {
  private final EntryText text;

  ArgumentStatements(EntryText text) {
    this.text = text;
  }

  /** Writes the statements that must precede the argument's expression. */
  void build(CppArgument argument) {
    switch (argument) {
      case CppArgument.Text it ->
          text.bound(
              "!" + parameter(it.parameter()),
              "another std::string or string_view with a NUL character in it",
              "nullptr");
      case CppArgument.Length it ->
          beyond(it.selector(), "an array with more than %d elements".formatted(it.capacity()));
      case CppArgument.Callback it -> beyond(it.selector(), "a callback that is not a stub");
      case CppArgument.Composite it -> parts(it.composed());
      case Instance it -> text.instance(it);
      default -> {}
    }
  }

  private void parts(CppArgument.Composed value) {
    if (!value.beyond().isEmpty()) {
      beyond(value.selector(), value.beyond());
    }
    for (int i = 0; i < value.parts().size(); i++) {
      if (!(value.parts().get(i) instanceof CppArgument.Value)) {
        text.line(value.forms().size() == 1 ? "{" : "if (%s) {".formatted(isUsed(value, i)));
        build(value.parts().get(i));
        text.line("}");
      }
    }
  }

  /** The condition that the chosen form has a part. */
  private static String isUsed(CppArgument.Composed value, int part) {
    int forms = value.forms().size();
    return IntStream.rangeClosed(0, forms)
        .filter(form -> value.used(form).contains(part))
        .mapToObj(
            form ->
                "(%s %s %d)"
                    .formatted(parameter(value.selector()), form < forms ? "==" : ">=", form))
        .collect(Collectors.joining(" | "));
  }

  private void beyond(int selector, String reason) {
    if (selector >= 0) {
      text.bound(parameter(selector) + " == " + EntryText.BEYOND, reason, "nullptr");
    }
  }
}
