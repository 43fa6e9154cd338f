package org.farkas.emit.body;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.farkas.emit.syntax.CodeText;
import org.farkas.emit.syntax.Names;
import org.farkas.emit.syntax.OwnNames;
import org.farkas.emit.values.Addresses;
import org.farkas.source.entries.Preparation;
import org.farkas.source.entries.Preparation.Argument;
import org.farkas.source.entries.Preparation.Call;
import org.farkas.source.entries.Preparation.Handle;
import org.farkas.source.entries.Preparation.Input;
import org.farkas.source.entries.Preparation.Output;
import org.farkas.source.entries.Preparation.Step;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.PointerTarget;
import org.jspecify.annotations.NullMarked;

/** Writes the calls that a test makes before it calls the unit; see {@link Preparation}. */
@NullMarked
final class PreparedCalls {
  private final Preparation preparation;
  private final InputVector inputs;
  private final TestObjects objects;
  private final Addresses addresses;
  private final Names names;
  private final List<String> handleNames;

  PreparedCalls(
      Preparation preparation,
      InputVector inputs,
      TestObjects objects,
      Addresses addresses,
      Names names) {
    this.preparation = preparation;
    this.inputs = inputs;
    this.objects = objects;
    this.addresses = addresses;
    this.names = names;
    this.handleNames =
        preparation.handles().stream()
            .map(
                each -> each.storage().map(this::pointee).orElseGet(() -> names.fresh(each.name())))
            .toList();
  }

  List<String> unitArguments() {
    return arguments(preparation.last());
  }

  /**
   * Writes the steps that the test has chosen.
   *
   * @param compare whether the test has expectations
   */
  void write(CodeText out, boolean compare) {
    for (Step step : preparation.steps()) {
      int choice = step.choice().map(this::number).orElse(0);
      int times = step.times().map(this::number).orElse(1);
      if (choice >= step.calls().size() || times == 0) {
        continue;
      }
      Call call = step.calls().get(choice);
      if (step.builds().isPresent()) {
        construct(step.builds().get(), call, out, compare);
      } else if (times == 1) {
        out.call(call.function().name(), arguments(call), ";");
      } else {
        String counter = names.nested().fresh("i");
        out.open("for (int %1$s = 0; %1$s < %2$d; %1$s++) {".formatted(counter, times));
        out.call(call.function().name(), arguments(call), ";");
        out.close("}");
      }
    }
    if (!preparation.steps().isEmpty()) {
      out.blank();
    }
  }

  private void construct(Handle handle, Call call, CodeText out, boolean compare) {
    String name = handleNames.get(handle.number());
    boolean declared = handle.storage().isPresent();
    String assignment = (declared ? "" : handle.type().spelling() + " *") + name + " = ";
    if (!declared && !call.returns(handle)) {
      out.line(assignment + "NULL;");
    }
    out.call(
        (call.returns(handle) ? assignment : "") + call.function().name(), arguments(call), ";");
    if (compare && !handle.inPlace()) {
      out.line(OwnNames.mark("expect_not_null(%s);").formatted(name));
    }
    place(handle).ifPresent(place -> out.line(place + " = " + text(handle) + ";"));
  }

  /** The lvalue in which a handle is stored; empty if it is only passed, or its holder is NULL. */
  private Optional<String> place(Handle handle) {
    if (handle.holder().isEmpty()) {
      return Optional.of(handle.place()).filter(place -> !place.isEmpty());
    }
    String pointer = text(handle.holder().get());
    if (pointer.endsWith("NULL")) {
      return Optional.empty();
    }
    return Optional.of(
        (pointer.matches("&\\w+") ? pointer.substring(1) : "(*" + pointer + ")") + handle.place());
  }

  private List<String> arguments(Call call) {
    return call.arguments().stream().map(this::text).toList();
  }

  private String text(Argument argument) {
    return switch (argument) {
      case Input input ->
          UnitCalls.argumentOf(
              input.owner(), input.position(), input.index(), inputs, objects, addresses);
      case Handle handle -> (handle.inPlace() ? "&" : "") + handleNames.get(handle.number());
      case Output output -> "&" + text(output.handle());
    };
  }

  /** The name of the object that a parameter points to. */
  private String pointee(Input storage) {
    PointerTarget target = inputs.values().get(storage.index()).pointers().get(0L);
    int id = ((PointerTarget.Into) Objects.requireNonNull(target)).object();
    return Objects.requireNonNull(objects.places().get(id)).name();
  }

  private int number(Input control) {
    return (int) inputs.values().get(control.index()).bits(0, Short.SIZE);
  }
}
