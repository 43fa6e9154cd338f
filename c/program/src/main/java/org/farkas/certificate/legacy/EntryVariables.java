package org.farkas.certificate.legacy;

import static org.farkas.certificate.legacy.EntryExpressions.pointer;
import static org.farkas.certificate.legacy.EntryExpressions.slot;
import static org.farkas.certificate.legacy.EntryExpressions.text;

import java.util.List;
import java.util.Optional;
import org.farkas.source.CppArgument;
import org.farkas.source.CppArgument.Instance;
import org.farkas.source.CppArgument.Recipe;
import org.farkas.source.CppArgument.Step;
import org.farkas.source.CppCall;
import org.farkas.source.CppEntry;
import org.jspecify.annotations.NullMarked;

/** Declares the objects of an entry. They are destroyed in the reverse order. */
@NullMarked
record EntryVariables(CppEntry entry, EntryLines lines) {

  /**
   * Declares the objects of an argument, each after those that it needs.
   *
   * @param call the id of the call that an error would cost; empty for the whole entry
   */
  void declare(CppArgument argument, String call) {
    argument.parts().forEach(each -> declare(each, call));
    if (argument instanceof Instance object) {
      for (Recipe recipe : object.recipes()) {
        Step construction = recipe.construction();
        declare(
            construction, construction.choices().size() > 1 ? Optional.empty() : Optional.of(call));
        recipe.preparation().forEach(step -> declare(step, Optional.empty()));
      }
      lines.mark(call);
      declare(object);
      lines.mark("");
    }
  }

  /** The same for a step, whose calls can be omitted singly unless they belong to an outer one. */
  private void declare(Step step, Optional<String> outer) {
    for (CppCall each : step.choices()) {
      if (!entry.omitted().contains(each.id())) {
        each.inOrder()
            .forEach(argument -> declare(argument, outer.orElse(Integer.toString(each.id()))));
      }
    }
  }

  private void declare(Instance object) {
    lines.passes(pointer(object.id()), pointerTo(object.type()) + "&");
    lines.line("%s%s = nullptr;", pointerTo(object.type()), pointer(object.id()));
    if (!object.passing().owner().isEmpty()) {
      lines.passes("__farkas_owner" + object.id(), object.passing().owner() + " &");
      lines.line("%s __farkas_owner%d;", object.passing().owner(), object.id());
      return;
    }
    for (Recipe each : object.recipes()) {
      List<CppCall> calls = each.construction().choices();
      if (calls.stream().anyMatch(call -> call.form().yields() == CppCall.Yield.OBJECT)) {
        room(each.type(), slot(object, each));
      }
      for (CppCall call : calls) {
        if (call.form().yields() == CppCall.Yield.OWNER && !entry.omitted().contains(call.id())) {
          lines.marked(
              calls.size() > 1 ? Integer.toString(call.id()) : lines.current(),
              () -> room("decltype(%s)".formatted(text(call)), holder(call)));
        }
      }
    }
  }

  private void room(String type, String name) {
    lines.line("alignas(%1$s) unsigned char %2$s[sizeof(%1$s)];", type, name);
    lines.line("__farkas_guard<%s> __farkas_guard_%s = {};", type, name);
    lines.passes("(void *)&" + name, "void *");
    lines.passes("__farkas_guard_%s.built".formatted(name), pointerTo(type) + "&");
  }

  static String holder(CppCall call) {
    return "owner_" + call.id();
  }

  /** Whether a smart pointer may hold it, whose type only the entry can name. */
  static boolean hasHolder(Instance object) {
    return object.passing().owner().isEmpty()
        && object.recipes().stream()
            .flatMap(each -> each.construction().choices().stream())
            .anyMatch(each -> each.form().yields() == CppCall.Yield.OWNER);
  }

  static String pointerTo(String type) {
    return "__typeof__(%s) *".formatted(type);
  }
}
