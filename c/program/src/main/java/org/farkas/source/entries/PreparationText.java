package org.farkas.source.entries;

import java.util.stream.Collectors;
import org.farkas.source.AbiTypes;
import org.farkas.source.CType;
import org.farkas.source.EntryCalls;
import org.farkas.source.PreparedEntry;
import org.farkas.source.entries.Preparation.Argument;
import org.farkas.source.entries.Preparation.Call;
import org.farkas.source.entries.Preparation.Handle;
import org.farkas.source.entries.Preparation.Input;
import org.farkas.source.entries.Preparation.Output;
import org.farkas.source.entries.Preparation.Step;
import org.jspecify.annotations.NullMarked;

/** The C definition of a prepared entry. */
@NullMarked
final class PreparationText {
  /** Ends a run that is no valid test. As a fault, it keeps the search looking for another one. */
  private static final String REJECT = "*(volatile char *)0 = 0;";

  private final Preparation preparation;
  private final StringBuilder body = new StringBuilder();

  private PreparationText(Preparation preparation) {
    this.preparation = preparation;
  }

  static String definition(Preparation preparation) {
    return new PreparationText(preparation).write();
  }

  private String write() {
    preparation.handles().stream()
        .filter(each -> each.storage().isEmpty())
        .forEach(each -> body.append("void *%s = 0; ".formatted(text(each))));
    body.append("unsigned __farkas_round; ");
    preparation.steps().forEach(this::step);
    CType result = preparation.last().function().type().result();
    String type = AbiTypes.spell(result).orElseThrow();
    String returned =
        switch (result) {
          case CType.Void _ -> "";
          case CType.Pointer _ -> "return (void *)";
          default -> "return ";
        };
    body.append(statement(returned, preparation.last()));
    String parameters =
        preparation.parameters().stream()
            .map(each -> AbiTypes.spell(each.type()).orElseThrow() + " " + text(each))
            .collect(Collectors.joining(", "));
    return "__attribute__((nodebug, no_sanitize(\"undefined\"))) %s %s(%s) { %s}\n"
        .formatted(
            type, preparation.entry().name(), parameters.isEmpty() ? "void" : parameters, body);
  }

  private void step(Step step) {
    step.choice().ifPresent(choice -> body.append("switch (%s) { ".formatted(text(choice))));
    for (int i = 0; i < step.calls().size(); i++) {
      Call call = step.calls().get(i);
      body.append(step.choice().isPresent() ? "case %d: ".formatted(i) : "");
      step.times()
          .map(PreparationText::text)
          .map("for (__farkas_round = 0; __farkas_round < %s; __farkas_round++) "::formatted)
          .ifPresent(body::append);
      body.append("{ ")
          .append(step.builds().map(each -> construction(each, call)).orElse(statement("", call)))
          .append("} ");
      body.append(step.choice().isPresent() ? "break; " : "");
    }
    body.append(step.choice().isPresent() ? "} " : "");
    step.builds().ifPresent(this::store);
  }

  /** An initialiser has failed if it returns false or a negative number. */
  private String construction(Handle handle, Call call) {
    if (call.returns(handle)) {
      String cast = handle.inPlace() ? "*(%s *)".formatted(handle.type().spelling()) : "";
      return statement(cast + text(handle) + " = ", call);
    }
    if (handle.inPlace() && call.function().type().result() instanceof CType.Int result) {
      String failed = result.kind() == CType.IntKind.BOOL ? "== 0" : "< 0";
      return statement("long long __farkas_status = ", call)
          + "if (__farkas_status %s) %s ".formatted(failed, REJECT);
    }
    return statement("", call);
  }

  private void store(Handle handle) {
    body.append("if (!%s) %s ".formatted(text(handle), REJECT));
    if (handle.holder().isPresent()) {
      Input holder = handle.holder().get();
      String type = AbiTypes.spell(((CType.Pointer) holder.type()).pointee()).orElseThrow();
      body.append(
          "if (%1$s) (*(%2$s *)%1$s)%3$s = %4$s; "
              .formatted(text(holder), type, handle.place(), text(handle)));
    } else if (!handle.place().isEmpty()) {
      body.append("%s = %s; ".formatted(handle.place(), text(handle)));
    }
  }

  /** A call; one of the unit is made only if the precondition holds at that moment. */
  private String statement(String before, Call call) {
    String arguments =
        call.arguments().stream().map(PreparationText::text).collect(Collectors.joining(", "));
    PreparedEntry entry = preparation.entry();
    String check =
        entry.precondition().isEmpty() || !call.function().name().equals(entry.unit())
            ? ""
            : "if (!%s(%s)) %s ".formatted(entry.precondition(), arguments, REJECT);
    return "%s%s%s(%s); ".formatted(check, before, call.function().name(), arguments);
  }

  private static String text(Argument argument) {
    return switch (argument) {
      case Input input -> EntryCalls.argument(1, input.index());
      case Handle handle ->
          handle
              .storage()
              .map(each -> handle.inPlace() ? text(each) : "(*(void **)%s)".formatted(text(each)))
              .orElse("__farkas_handle" + handle.number());
      case Output output -> "(void *)&" + text(output.handle());
    };
  }
}
