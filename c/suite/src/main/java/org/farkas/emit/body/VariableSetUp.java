package org.farkas.emit.body;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.farkas.base.DiagnosticException;
import org.farkas.emit.request.EmissionTest;
import org.farkas.emit.syntax.CodeText;
import org.farkas.emit.syntax.FloatingLiterals;
import org.farkas.emit.syntax.Names;
import org.farkas.emit.syntax.OwnNames;
import org.farkas.emit.syntax.TestTables;
import org.farkas.emit.values.Addresses;
import org.farkas.emit.values.LargeValues;
import org.farkas.emit.values.ObjectDeclaration;
import org.farkas.emit.values.ObjectInitialisers;
import org.farkas.emit.values.Place;
import org.farkas.emit.values.Watches;
import org.farkas.source.CType;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.PointerTarget;
import org.jspecify.annotations.NullMarked;

/** Gives the file-scope variables and the fixed memory of one test their values. */
@NullMarked
final class VariableSetUp {
  private final EmissionTest test;
  private final TestObjects objects;
  private final Addresses addresses;
  private final Names names;
  private final SharedSetUp shared;

  /** Statements that make each variable zero, whether or not this test needs them. */
  private final List<String> clearings = new ArrayList<>();

  private final List<String> statements = new ArrayList<>();

  VariableSetUp(
      EmissionTest test,
      TestObjects objects,
      Addresses addresses,
      Names names,
      SharedSetUp shared) {
    this.test = test;
    this.objects = objects;
    this.addresses = addresses;
    this.names = names;
    this.shared = shared;
  }

  /** Writes the declarations that it needs, and returns the statements. */
  List<String> write(CodeText out) {
    for (int id : objects.variables()) {
      InputObject object = test.inputs().object(id);
      Place place = objects.places().get(id);
      boolean fixed = object.origin() instanceof InputObject.Fixed;
      boolean set = fixed || object.origin() instanceof InputObject.Global;
      if (place != null && set && object.sizeBytes() > 0) {
        set(object, place, out);
      }
    }
    List<String> rest = statements.stream().filter(each -> !clearings.contains(each)).toList();
    if (!shared.pays(test, statements.size() - rest.size() - 1)) {
      return statements;
    }
    List<String> all = new ArrayList<>(List.of(shared.clearing(test, clearings)));
    all.addAll(rest);
    return all;
  }

  /** The statements that watch objects, with one for all variables if tests share that. */
  List<String> withSharedWatches(List<String> watching, Watches watches) {
    List<String> ofVariables =
        objects.variables().stream()
            .map(objects.places()::get)
            .flatMap(place -> watches.statement(place).stream())
            .filter(watching::contains)
            .toList();
    if (!shared.pays(test, ofVariables.size() - 1)) {
      return watching;
    }
    List<String> all = new ArrayList<>(watching);
    all.removeAll(ofVariables);
    all.addFirst(shared.watching(test, ofVariables));
    return all;
  }

  private void set(InputObject object, Place place, CodeText out) {
    ObjectValue value = test.inputs().values().get(object.id());
    ObjectValue nothing = ObjectValue.zero(value.sizeBytes());
    boolean zero = isZero(value);
    if (objects.readOnly(object.id())) {
      if (zero) {
        return;
      }
      throw DiagnosticException.unsupported(
          "constant-without-a-named-type",
          "'%s' is a constant of another file, and its type has no name".formatted(object.name()),
          "give the type a tag or a typedef name");
    }
    boolean retyped = !place.element().equals(object.elementType()); // bytes alone have a name
    if (retyped && hasPointers(value)) {
      throw DiagnosticException.unsupported(
          "type-without-a-name",
          "the type of '%s' has no usable name and contains pointers".formatted(object.name()),
          "give the type a tag or a typedef name, at file scope");
    }
    String clearing =
        isScalar(place)
            ? assignment(place, nothing).getFirst()
            : OwnNames.mark("farkas_clear(") + Place.bare(place.name()) + ");";
    String copy = place.name() + "_before";
    if (object.origin() instanceof InputObject.Fixed(long address)) {
      statements.add(OwnNames.mark("farkas_map(0x%x, %d);").formatted(address, object.sizeBytes()));
      copy = "registers_%x".formatted(address);
    } else {
      clearings.add(clearing);
    }
    if (isScalar(place)) {
      statements.addAll(assignment(place, value));
      return;
    }
    Optional<List<String>> few =
        zero ? Optional.of(List.of()) : LargeValues.assignments(place, value, addresses);
    if (few.isPresent()) {
      statements.add(clearing);
      statements.addAll(few.get());
    } else {
      copy(place, names.fresh(copy), value, out);
    }
  }

  private List<String> assignment(Place place, ObjectValue value) {
    ObjectInitialisers writer = new ObjectInitialisers(addresses, _ -> true, false, value);
    List<String> all =
        new ArrayList<>(
            List.of(
                place.name()
                    + " = "
                    + TestTables.cell(place.name(), writer.of(place).flat())
                    + ";"));
    all.addAll(writer.late());
    return all;
  }

  private void copy(Place place, String name, ObjectValue value, CodeText out) {
    ObjectDeclaration declaration =
        ObjectDeclaration.of(
            place.named(name),
            value,
            Optional.of(place.elementAt(0)),
            false,
            addresses,
            _ -> true,
            out.indent());
    out.line(declaration.definition());
    statements.addAll(declaration.statements());
    statements.add(OwnNames.mark("farkas_set(%s, %s);").formatted(place.name(), name));
  }

  private static boolean isZero(ObjectValue value) {
    for (int i = 0; i < value.sizeBytes(); i++) {
      if (value.byteAt(i) != 0) {
        return false;
      }
    }
    return !hasPointers(value);
  }

  private static boolean hasPointers(ObjectValue value) {
    return !value.pointers().values().stream().allMatch(PointerTarget.Null.class::isInstance);
  }

  private static boolean isScalar(Place place) {
    return !place.array()
        && switch (place.element()) {
          case CType.Int _, CType.Enumeration _, CType.Pointer _ -> true;
          case CType.Floating floating -> FloatingLiterals.supports(floating);
          case CType.Void _, CType.Array _, CType.Record _, CType.Function _, CType.Opaque _ ->
              false;
        };
  }
}
