package org.farkas.app.config;

import java.math.BigInteger;
import java.util.List;
import org.farkas.base.DiagnosticException;
import org.farkas.base.Shell;
import org.farkas.source.CType;
import org.farkas.source.SourceModel;
import org.farkas.testcase.Aliases;
import org.farkas.testcase.ScalarCell;
import org.farkas.testcase.ShapeOptions;
import org.farkas.testcase.SharedChoices;

/**
 * Checks that every shape option names an input of one of the functions, and one that it can speak
 * of. An option that silently did nothing would be taken for a precondition that holds.
 */
final class ShapeCheck {
  static final String NOT_APPLICABLE = "shape-not-applicable";

  private final ShapeOptions shapes;

  private ShapeCheck(ShapeOptions shapes) {
    this.shapes = shapes;
  }

  /**
   * Checks some of the options for these functions.
   *
   * @param all with them
   * @throws DiagnosticException category USER
   */
  static void check(
      SourceModel source, List<String> functions, ShapeOptions shapes, ShapeOptions all) {
    ShapeCheck check = new ShapeCheck(all);
    NamedInputs inputs = new NamedInputs(source, functions, all.globalsAreInputs());
    shapes.ranges().forEach((path, range) -> check.range(path, range, inputs.places(path)));
    shapes
        .lengths()
        .forEach(
            (path, length) ->
                inputs.places(path).forEach(place -> check.length(path, length, place.type())));
    shapes
        .strings()
        .forEach(
            (path, length) ->
                inputs.places(path).forEach(place -> check.string(path, length, place.type())));
    shapes
        .buffers()
        .forEach(
            path ->
                inputs.places(path).forEach(place -> requireChars("--buffer", path, place.type())));
    shapes.aliases().forEach(alias -> check.alias(alias, inputs));
    shapes.notNull().forEach(path -> inputs.places(path).forEach(place -> notNull(path, place)));
  }

  private static void notNull(String text, NamedInputs.Place place) {
    pointer("--not-null", text, place.type());
    if (place.mayBeNumber()) {
      throw DiagnosticException.user(
          NOT_APPLICABLE,
          "--not-null '%s': it is part of a union, and another member may hold a number there"
              .formatted(text),
          "remove the option; for C, use --precondition instead");
    }
  }

  private void range(String text, ShapeOptions.Range range, List<NamedInputs.Place> places) {
    places.forEach(place -> range(text, range, place));
    // Of several functions, another one's input of that name may be a wider one.
    if (places.stream().noneMatch(place -> holds(place, range))) {
      ScalarCell cell = cell(text, places.getFirst());
      throw DiagnosticException.user(
          NOT_APPLICABLE,
          "--range '%s': %s..%s is outside the range of its type"
              .formatted(text, range.low(), range.high()),
          "its type holds %s to %s".formatted(cell.least(), cell.greatest()));
    }
  }

  private static boolean holds(NamedInputs.Place place, ShapeOptions.Range range) {
    if (place.leaf() instanceof CType.Floating) {
      return true;
    }
    ScalarCell cell = cell("", place);
    return range.lowInteger().compareTo(cell.least()) >= 0
        && range.highInteger().compareTo(cell.greatest()) <= 0;
  }

  private static ScalarCell cell(String text, NamedInputs.Place place) {
    CType leaf = place.leaf();
    int bits =
        leaf.isBool()
            ? 1
            : place.bitWidth() > 0 ? place.bitWidth() : Math.toIntExact(leaf.sizeBytes() * 8);
    return new ScalarCell(0, bits, bits, leaf, text);
  }

  private void range(String text, ShapeOptions.Range range, NamedInputs.Place place) {
    CType leaf = place.leaf();
    if (place.scalarsInUnion()) {
      throw DiagnosticException.user(
          NOT_APPLICABLE,
          "--range '%s': it is part of a union, whose members share their bytes".formatted(text),
          "remove the option; for C, use --precondition instead");
    }
    if (leaf instanceof CType.Floating floating) {
      if (!ScalarCell.varies(floating)) {
        throw DiagnosticException.user(
            NOT_APPLICABLE,
            "--range '%s': inputs of type %s are not varied".formatted(text, floating.spelling()),
            "");
      }
      return;
    }
    if (!(leaf instanceof CType.Int) && !(leaf instanceof CType.Enumeration)) {
      throw DiagnosticException.user(
          NOT_APPLICABLE,
          "--range '%s': this input is not a number".formatted(text),
          "give a range for each member");
    }
    ScalarCell cell = cell(text, place);
    BigInteger low = range.lowInteger().max(cell.least());
    BigInteger high = range.highInteger().min(cell.greatest());
    if (low.compareTo(high) > 0) {
      throw DiagnosticException.user(
          NOT_APPLICABLE,
          "--range '%s': no value of its type is between %s and %s"
              .formatted(text, range.low(), range.high()),
          "its type holds %s to %s".formatted(cell.least(), cell.greatest()));
    }
    boolean string =
        place.type() instanceof CType.Pointer
            && leaf.isChar()
            && !shapes.bufferAt(text)
            && shapes.stringAt(text).isEmpty();
    if (string && (low.signum() > 0 || high.signum() < 0)) {
      throw DiagnosticException.user(
          NOT_APPLICABLE,
          "--range '%s' excludes the terminating NUL of the string".formatted(text),
          "include 0, or use --buffer " + Shell.word(text) + ", or give its length with --string");
    }
  }

  private void string(String text, long length, CType type) {
    requireChars("--string", text, type);
    CType inner = type;
    while (inner instanceof CType.Array array && !array.element().isChar()) {
      inner = array.element();
    }
    if (inner instanceof CType.Array array && array.count() >= 0 && length >= array.count()) {
      throw DiagnosticException.user(
          NOT_APPLICABLE,
          "--string '%s': its array of %d has no room for %d characters and a NUL"
              .formatted(text, array.count(), length),
          "");
    }
  }

  private void length(String text, long length, CType type) {
    if (type instanceof CType.Array array && array.count() > 0) {
      if (array.count() == length) {
        return;
      }
      throw DiagnosticException.user(
          NOT_APPLICABLE,
          "--length '%s': it is declared with %d elements".formatted(text, array.count()),
          "");
    }
    if (type instanceof CType.Array && text.matches(".*[.>].*")) {
      throw DiagnosticException.user(
          NOT_APPLICABLE,
          ("--length '%s': the size of a flexible array member"
                  + " follows from the size of its structure")
              .formatted(text),
          "give the --length of the pointer to the structure");
    }
    pointer("--length", text, type);
  }

  private static void requireChars(String option, String text, CType type) {
    if (!pointer(option, text, type).pointee().isChar()) {
      throw DiagnosticException.user(
          NOT_APPLICABLE,
          "%s '%s': it does not point to plain char".formatted(option, text),
          "use --length to give its number of elements");
    }
  }

  private void alias(Aliases.Alias alias, NamedInputs inputs) {
    String option = "--alias '" + alias + "'";
    for (NamedInputs.Place one : inputs.passed(alias.one())) {
      for (NamedInputs.Place other : inputs.passed(alias.other())) {
        boolean pointers =
            one.type() instanceof CType.Pointer && other.type() instanceof CType.Pointer;
        boolean variable =
            !alias.equal()
                && (one.type() instanceof CType.Pointer || other.type() instanceof CType.Pointer);
        if (!pointers && !variable) {
          throw DiagnosticException.user(
              NOT_APPLICABLE, option + ": both inputs must be pointers", "");
        }
        if (!SharedChoices.mayShare(pointed(one.type()), pointed(other.type()))) {
          throw DiagnosticException.user(
              NOT_APPLICABLE, option + ": pointers to these types cannot alias (C11 6.5p7)", "");
        }
        if (alias.equal()
            && !Aliases.alike((CType.Pointer) one.type(), (CType.Pointer) other.type())) {
          throw DiagnosticException.user(
              NOT_APPLICABLE,
              option + ": they point to different types",
              "use %s to let them alias".formatted(Shell.word(alias.one() + "," + alias.other())));
        }
      }
    }
  }

  /** What a pointer leads to; a variable itself. */
  private static CType pointed(CType type) {
    return type instanceof CType.Pointer pointer ? pointer.pointee() : type;
  }

  private static CType.Pointer pointer(String option, String text, CType type) {
    CType target = type;
    while (target instanceof CType.Array array) {
      if (!(array.element() instanceof CType.Array)
          && !(array.element() instanceof CType.Pointer)) {
        return new CType.Pointer(array.element(), false, Long.BYTES);
      }
      target = array.element();
    }
    if (target instanceof CType.Pointer pointer) {
      return pointer;
    }
    throw DiagnosticException.user(
        NOT_APPLICABLE, "%s '%s': this input is not a pointer".formatted(option, text), "");
  }
}
