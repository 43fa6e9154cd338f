package org.farkas.frontend.clang.cpp;

import static org.farkas.frontend.clang.cpp.EntryExpressions.parameter;
import static org.farkas.frontend.clang.cpp.EntryExpressions.text;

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
              "a std::string or string_view with a NUL character in it",
              "nullptr");
      case CppArgument.Span it ->
          beyond(
              it.size(), "a std::span input with more than %d elements".formatted(it.capacity()));
      case CppArgument.Callback it -> beyond(it.selector(), "a callback that is not a stub");
      case CppArgument.Elements it -> elements(it);
      case Instance it -> text.instance(it);
      case CppArgument.Value _, CppArgument.Reference _, CppArgument.Self _ -> {}
    }
  }

  private void elements(CppArgument.Elements list) {
    int count = list.elements().size();
    if (list.longer()) {
      beyond(list.size(), "a std::vector input with more than %d elements".formatted(count));
    }
    for (int i = 0; i < count; i++) {
      if (!(list.elements().get(i) instanceof CppArgument.Value)) {
        text.line(list.size() < 0 ? "{" : "if (%s > %d) {".formatted(parameter(list.size()), i));
        build(list.elements().get(i));
        text.line("}");
      }
    }
  }

  private void beyond(int selector, String reason) {
    if (selector >= 0) {
      text.bound(parameter(selector) + " == " + EntryText.BEYOND, reason, "nullptr");
    }
  }
}
