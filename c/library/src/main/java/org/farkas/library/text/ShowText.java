package org.farkas.library.text;

import java.util.List;
import java.util.Optional;
import org.farkas.library.api.ApiParameter;
import org.farkas.library.api.ApiParameter.Role;
import org.farkas.library.views.Form;
import org.farkas.rows.Argument;
import org.farkas.rows.Place;
import org.farkas.rows.Show;
import org.farkas.rows.Step;
import org.farkas.source.CType;
import org.farkas.testcase.scenario.Scenario;
import org.farkas.testcase.scenario.ScenarioValue;
import org.jspecify.annotations.NullMarked;

/** Writes the statements with which a body shows its values. */
@NullMarked
record ShowText(
    RowPrinter printer, List<Step> steps, NamedSteps names, Statements writer, Scenario scenario) {
  private ApiParameter parameterAt(Place place) {
    return printer.api.operations().get(steps.get(place.step()).operation()).part(place.part());
  }

  /** The call that shows a result, or the value of a variable that an output has set. */
  String ofValue(Show show, String value) {
    Place place = show.place();
    ApiParameter parameter = parameterAt(place);
    if (show.kind() == Show.Kind.SIZED) {
      Argument cell = steps.get(show.after()).arguments().get(show.number());
      return "show_bytes(%s, %s)"
          .formatted(
              value,
              names
                  .nameOf(cell.isMade() ? cell.source() : new Place(show.after(), show.number()))
                  .orElseThrow());
    } else if (show.kind() != Show.Kind.VALUE) {
      return "show_set(%s)".formatted(value);
    }
    Form form =
        place.isResult()
            ? printer.views.resultOf(steps.get(place.step()).operation())
            : printer.views.formOf(
                parameter,
                parameter.role() == Role.VARIABLE ? parameter.pointee() : parameter.declared());
    if (form.kind() == Form.Kind.OBJECT
        && names.nameOf(place).filter(writer::holdsStructures).isPresent()) {
      return "SHOW_EACH(%s, %s)"
          .formatted(value, printer.viewText.object(form.view(), value + "[index]", true, false));
    }
    boolean isObject = names.nameOf(place).map(writer::isObject).orElse(form.byValue());
    return form.kind() == Form.Kind.OBJECT
        ? printer.viewText.object(form.view(), value, isObject, parameter.isConstant())
        : printer.viewText.show(form, value);
  }

  /** The statement for a show of a variable or of the surroundings; empty if there is none. */
  Optional<String> of(Show show) {
    String name = names.nameOf(show.place()).orElse("");
    boolean isOwnResult = show.place().equals(Place.result(show.after()));
    String labelled = "SHOW_AS(\"" + name.replaceFirst("^the_", "") + "\", %s);";
    return Optional.ofNullable(
        switch (show.kind()) {
          case THROWS, PRINTS, REFUSED -> null;
          case ABSENT -> isOwnResult ? ofValue(show, name) + ";" : null;
          case VALUE, SIZED, PRESENCE ->
              name.isEmpty()
                  ? null
                  : isOwnResult
                      ? ofValue(show, name) + ";"
                      : labelled.formatted(ofValue(show, name));
          case CONTENTS -> contents(name).map(labelled::formatted).orElse(null);
          case CALLS -> "show_calls();";
          case DEVICE -> "SHOW_AS(\"device\", show_int(farkas_device_checksum()));";
          case FILE -> "show_file(%s);".formatted(ValueText.string(show.detail()));
        });
  }

  private Optional<String> contents(String name) {
    if (name.isEmpty()) {
      return Optional.empty();
    }
    ApiParameter maker = writer.maker(name);
    ScenarioValue initial = scenario.objects().get(name);
    CType element = maker.pointee().voidAsBytes();
    Optional<DataParameter> copied = DataParameter.of(initial);
    if (writer.isObject(name)) {
      return Optional.of(printer.viewText.show(Form.ofNumber(element, List.of()), name));
    } else if (maker.role() == Role.STREAM) {
      return Optional.of("show_buffer(%1$s_data, sizeof %1$s_data)".formatted(name))
          .filter(_ -> copied.isEmpty() && SampleData.of(initial).isEmpty());
    } else if (copied.isPresent() || SampleData.of(initial).isPresent()) {
      return Optional.of(
          "show_buffer(%s, %s)"
              .formatted(
                  writer.pointer(name),
                  copied.map(DataParameter::size).orElseGet(() -> writer.sizeOfSample(name))));
    }
    return Optional.of(
        element.sizeBytes() == 1
                || (element instanceof CType.Enumeration && printer.api.cpp().isPresent())
            ? "show_buffer(%1$s, sizeof %1$s)".formatted(name)
            : "SHOW_ARRAY(show_%s, %s)".formatted(element.isInteger() ? "int" : "real", name));
  }
}
