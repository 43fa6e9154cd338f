package org.farkas.emit.body;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.farkas.emit.request.EmissionRequest;
import org.farkas.emit.request.EmissionTest;
import org.farkas.emit.syntax.Declarators;
import org.farkas.emit.syntax.Names;
import org.farkas.emit.values.Addresses;
import org.farkas.emit.values.ExternVariables;
import org.farkas.emit.values.FlexibleArrays;
import org.farkas.emit.values.InputSpellings;
import org.farkas.emit.values.Place;
import org.farkas.emit.values.Subobjects;
import org.farkas.source.CType;
import org.farkas.source.RepeatedCalls;
import org.farkas.source.SourceModel;
import org.farkas.source.VariableInfo;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.PointerTarget;
import org.farkas.testcase.StubCall;
import org.farkas.testcase.calls.PreparedInputs;
import org.farkas.testcase.calls.Repetitions;

/**
 * The input objects of one test that the text names: file-scope variables, arguments that are
 * structs or vectors, and whatever pointers lead to. Objects that no pointer leads to are left out.
 */
final class TestObjects {

  private final InputVector inputs;
  private final InputSpellings spellings;
  private final Map<Integer, Place> places = new HashMap<>();
  private final List<Integer> locals = new ArrayList<>();
  private final List<Integer> variables = new ArrayList<>();
  private final Set<Integer> readOnly = new HashSet<>();

  /** The declarations of the pointers to device registers. */
  final List<String> registers = new ArrayList<>();

  private TestObjects(InputSpellings spellings) {
    this.inputs = spellings.inputs();
    this.spellings = spellings;
  }

  static TestObjects of(EmissionRequest request, EmissionTest test, Names names) {
    InputVector inputs = test.inputs();
    TestObjects objects =
        new TestObjects(
            new InputSpellings(request.source(), SourceInclude.constants(request), inputs));
    Map<String, VariableInfo> fileScope = new LinkedHashMap<>();
    request.source().variables().stream()
        .filter(v -> v.enclosingFunction().isEmpty() && !v.irName().equals(RepeatedCalls.TIMES))
        .forEach(v -> fileScope.put(v.irName(), v));
    for (int id = 0; id < inputs.objectCount(); id++) {
      if (inputs.object(id).origin() instanceof InputObject.Fixed fixed) {
        if (isUnused(test, id)) {
          continue;
        }
        objects.places.put(id, objects.placeOf(inputs.object(id), fixed, request.source(), names));
        objects.variables.add(id);
        continue;
      }
      Optional<VariableInfo> variable = inputs.object(id).variable().map(fileScope::get);
      if (variable.isPresent()) {
        objects.places.put(id, Addresses.placeOf(variable.get()));
        objects.variables.add(id);
        if (ExternVariables.unnamedConstant(variable.get())) {
          objects.readOnly.add(id);
        }
      }
    }
    Set<Integer> seen = new HashSet<>(objects.variables);
    Set<Integer> unused = PreparedInputs.unused(inputs);
    for (int id = 0; id < inputs.objectCount(); id++) {
      boolean root =
          switch (inputs.object(id).origin()) {
            case InputObject.Parameter _ ->
                !Repetitions.isUnusedArgument(inputs, inputs.object(id));
            case InputObject.Global _, InputObject.Fixed _, InputObject.EnvironmentVariable _ ->
                true;
            case InputObject.Pointee _,
                InputObject.InitialVariable _,
                InputObject.StandardInput _,
                InputObject.StubResult _,
                InputObject.StubOutput _ ->
                false;
          };
      if (root && !unused.contains(id) && !Repetitions.holdsTimes(inputs.object(id))) {
        objects.visit(id, names, seen);
      }
    }
    for (StubCall call : inputs.stubCalls()) {
      call.result().ifPresent(id -> objects.visitTargets(id, names, seen));
      call.outputs().values().forEach(id -> objects.visitTargets(id, names, seen));
    }
    objects.places.replaceAll((id, place) -> place.spelled(objects.spellings.of(id)));
    return objects;
  }

  /** Registers that only other paths of the function use. */
  private static boolean isUnused(EmissionTest test, int id) {
    return test.skipped().observed().isPresent()
        && test.accesses().of(id).findAny().isEmpty()
        && test.calls().stream()
            .flatMap(it -> it.values().values().stream())
            .allMatch(it -> it.value().pointers().isEmpty())
        && Stream.of(
                test.inputs().values(), test.run().after(), test.run().returned().stream().toList())
            .flatMap(List::stream)
            .flatMap(it -> it.pointers().values().stream())
            .noneMatch(it -> it instanceof PointerTarget.Into into && into.object() == id);
  }

  /** Memory at a fixed address, as an lvalue of its own type. */
  private Place placeOf(
      InputObject object, InputObject.Fixed fixed, SourceModel source, Names names) {
    boolean array = object.count() != 1;
    String pointer =
        Declarators.declare(object.elementType(), array ? "(*)[" + object.count() + "]" : "*")
            .orElseThrow(() -> new IllegalStateException("the front end names its type"));
    String own =
        names.fresh(
            object.elementType() instanceof CType.Record it
                ? Names.fromPath(
                        it.spelling().replaceAll("^(struct|union) |_?(TypeDef|Type|_t)$", ""))
                    .toLowerCase(Locale.ROOT)
                : source.fixedMemory().stream()
                    .filter(
                        memory -> memory.address() == fixed.address() && !memory.macro().isEmpty())
                    .findFirst()
                    .map(memory -> "reg_" + memory.macro())
                    .orElse("register_%x".formatted(fixed.address())));
    registers.add(
        "%s = (%s)%s;"
            .formatted(
                Declarators.declare(
                        object.elementType(),
                        array ? "(*" + own + ")[" + object.count() + "]" : "*" + own)
                    .orElseThrow(),
                pointer,
                Addresses.device(fixed.address())));
    String name = "(*" + own + ")";
    return new Place(name, object.elementType(), object.count(), array);
  }

  InputSpellings spellings() {
    return spellings;
  }

  /** By object id, the objects with a name. */
  Map<Integer, Place> places() {
    return places;
  }

  /** The objects to be declared in the test, each after those it points to, cycles apart. */
  List<Integer> locals() {
    return locals;
  }

  /** The objects that are file-scope variables. */
  List<Integer> variables() {
    return variables;
  }

  /** Whether an object is a constant of another file that no text can set. */
  boolean readOnly(int id) {
    return readOnly.contains(id);
  }

  /** An expression of the object's element type where that type has no spelling. */
  Optional<String> typeExpression(InputObject object) {
    if (!(object.origin() instanceof InputObject.Pointee pointee)) {
      return Optional.empty();
    }
    InputObject owner = inputs.object(pointee.owner());
    CType element = owner.contents().element();
    Optional<String> path =
        element.sizeBytes() == 0
            ? Optional.empty()
            : Subobjects.path(
                    element,
                    pointee.ownerOffset() % element.sizeBytes(),
                    type ->
                        type instanceof CType.Pointer to && to.pointee() == object.elementType())
                .or(
                    () ->
                        Subobjects.path(
                            element,
                            pointee.ownerOffset() % element.sizeBytes(),
                            type -> type instanceof CType.Pointer));
    Optional<String> base =
        Optional.ofNullable(places.get(owner.id()))
            .filter(_ -> owner.variable().isPresent())
            .map(place -> place.elementAt(0))
            .or(() -> Declarators.spellPointerTo(element, false).map(p -> "(*(" + p + ")0)"));
    return path.flatMap(p -> base.map(b -> "*" + b + p));
  }

  private void visit(int id, Names names, Set<Integer> seen) {
    InputObject object = inputs.object(id);
    boolean known = !seen.add(id);
    if (known && !variables.contains(id)) {
      return;
    }
    // C has constants of the scalar types, so such an argument needs no object.
    boolean named =
        object.origin() instanceof InputObject.Pointee
            || object.origin() instanceof InputObject.Parameter && !object.elementType().isScalar();
    if (named) {
      String name =
          names.fresh(
              Names.fromPath(PreparedInputs.label(inputs, object.name()).replace("[0].", "."))
                  .replaceFirst("^argument_\\d+_of_(\\w+)_target$", "from_$1")
                  .replaceFirst(
                      "^(argument_\\d+_of_|from_)?farkas_pointer_stub_\\p{XDigit}+",
                      "from_callback"));
      boolean incomplete = object.elementType() instanceof CType.Record r && !r.complete();
      boolean stream = isStream(object);
      InputObject.Contents contents = object.contents();
      boolean array = contents.count() != 1 || incomplete || stream || object.terminated();
      String text = FlexibleArrays.objectIn(name, contents.element());
      places.put(id, new Place(text, contents.element(), contents.count(), array));
    }
    visitTargets(id, names, seen);
    if (named) {
      locals.add(id);
    }
  }

  /** Whether an object belongs to the C library, which makes it and is asked for its address. */
  static boolean isStream(InputObject object) {
    return object.isStream()
        || CType.Opaque.isStream(object.elementType()) && object.variable().isEmpty();
  }

  private void visitTargets(int id, Names names, Set<Integer> seen) {
    for (PointerTarget target : inputs.values().get(id).pointers().values()) {
      if (target instanceof PointerTarget.Into into && !seen.contains(into.object())) {
        visit(into.object(), names, seen);
      }
    }
  }
}
