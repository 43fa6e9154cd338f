package org.farkas.emit.cpp;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.farkas.emit.request.EmissionTest;
import org.farkas.source.CType;
import org.farkas.source.ConsoleInput;
import org.farkas.source.CppArgument;
import org.farkas.source.CppStub;
import org.farkas.source.SourceModel;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.PointerTarget;
import org.jspecify.annotations.NullMarked;

/** The input objects that one test uses, as variables. An object is declared on its first use. */
@NullMarked
final class CppObjects {
  /** The variable with the result of the unit. */
  static final String RESULT = "result";

  private final InputVector inputs;
  private final SourceModel source;
  private final Map<Integer, String> names = new LinkedHashMap<>();
  private final Map<Integer, String> handles = new HashMap<>();
  private final Set<String> taken = new HashSet<>(Set.of(RESULT));
  private final List<String> declarations = new ArrayList<>();
  private final List<String> assignments = new ArrayList<>();
  private boolean complete = true;

  CppObjects(InputVector inputs, SourceModel source) {
    this.inputs = inputs;
    this.source = source;
    for (InputObject each : inputs.layout().objects()) {
      if (each.origin() instanceof InputObject.Global global
          && !ConsoleInput.owns(global.irName())) {
        variable(each);
      }
    }
  }

  /** The statements that build the objects that have been used. */
  List<String> setUp() {
    return Stream.concat(declarations.stream(), assignments.stream()).toList();
  }

  /** Whether C++ can say what every pointer of these objects points to. */
  boolean complete() {
    return complete;
  }

  private InputObject parameter(int index) {
    return inputs.layout().objects().stream()
        .filter(each -> each.origin().equals(new InputObject.Parameter(index)))
        .findFirst()
        .orElseThrow();
  }

  /** The value of a selector. */
  long selector(int index) {
    return index < 0 ? 0 : value(parameter(index)).bits(0, Byte.SIZE);
  }

  /**
   * The expression for a plain argument.
   *
   * @param exact whether it must have exactly the parameter's type
   */
  String value(CppArgument.Value argument, boolean exact) {
    InputObject object = parameter(argument.parameter());
    String text = expression(object.id());
    boolean typed =
        argument.type().matches("int|double|float") || object.elementType() instanceof CType.Record;
    return exact && !typed ? "static_cast<%s>(%s)".formatted(argument.type(), text) : text;
  }

  String reference(CppArgument.Reference argument, boolean exact) {
    String address = pointer(argument.parameter());
    if (argument.type().endsWith("]")) {
      complete &= address.matches("[\\w:]+"); // it does not overlap another array
      return address;
    }
    String text = address.startsWith("&") ? address.substring(1) : "(*" + address + ")";
    return exact ? "static_cast<%s &>(%s)".formatted(argument.type(), text) : text;
  }

  /** The value of a parameter that is a pointer. */
  String pointer(int parameter) {
    return expression(parameter(parameter).id());
  }

  /** The literal with the string that a parameter points to. */
  String text(int parameter) {
    PointerTarget target = value(parameter(parameter)).pointers().get(0L);
    complete &= target instanceof PointerTarget.Into;
    return target instanceof PointerTarget.Into into
        ? CppValues.text(inputs.values().get(into.object()), (int) into.offsetBytes())
        : "\"\"";
  }

  /** The value of an object that holds a number, a pointer or a structure. */
  String expression(int id) {
    InputObject object = inputs.object(id);
    return object.elementType() instanceof CType.Record
        ? variable(object)
        : initialiser(CppValues.leaves("", object.elementType(), 0).getFirst(), value(object));
  }

  String variable(int id) {
    return variable(inputs.object(id));
  }

  private ObjectValue value(InputObject object) {
    return inputs.values().get(object.id());
  }

  private static CType type(InputObject object) {
    return object.count() == 1
        ? object.elementType()
        : new CType.Array(object.elementType(), object.count());
  }

  private String variable(InputObject object) {
    String known = names.get(object.id());
    if (known != null) {
      return known;
    }
    boolean global = object.origin() instanceof InputObject.Global;
    String name =
        object.origin() instanceof InputObject.Global it
            ? "::" + global(it)
            : fresh(nameOf(object));
    names.put(object.id(), name);
    List<CppValues.Leaf> leaves = CppValues.leaves(name, type(object), 0);
    if (!global
        && leaves.size() == 1
        && leaves.getFirst().path().equals(name)
        && object.slots().isEmpty()) {
      declarations.add(
          "%s = %s;"
              .formatted(
                  CppValues.declaration(type(object), name),
                  CppValues.literal(leaves.getFirst(), value(object))));
      return name;
    }
    if (!global) {
      declarations.add(CppValues.declaration(type(object), name) + " = {};");
    }
    // Members may have initialisers of their own, so only plain arrays start as zero.
    boolean zeroed =
        !global && !(object.elementType() instanceof CType.Record) && leaves.size() > 1;
    for (CppValues.Leaf leaf : leaves) {
      if (!zeroed || leaf.type() instanceof CType.Pointer || leaf.bits(value(object)) != 0) {
        String initialiser = initialiser(leaf, value(object));
        assignments.add("%s = %s;".formatted(leaf.path(), initialiser));
      }
    }
    return name;
  }

  /** Stands for an object of an incomplete type, of which only the address matters. */
  private String handle(InputObject object) {
    return handles.computeIfAbsent(
        object.id(),
        _ -> {
          String name = fresh(nameOf(object));
          declarations.add("long double %s = 0;".formatted(name));
          return name;
        });
  }

  /** The last part of a long name, such as that of a constructor's argument, is enough. */
  private static String nameOf(InputObject object) {
    return object.name().replaceFirst("\\w*_(new|call)\\d_", "").replace("()", "_result");
  }

  private String global(InputObject.Global global) {
    return source.variables().stream()
        .filter(each -> each.irName().equals(global.irName()))
        .findFirst()
        .orElseThrow()
        .name();
  }

  /** A name for a variable that no other one of the test has. */
  String fresh(String wanted) {
    String plain =
        wanted.replace(CppStub.PREFIX, "").replaceAll("\\W+", "_").replaceAll("^_+|_+$", "");
    String stem = plain.matches("[A-Za-z].*") ? plain : "input" + plain;
    String name = stem;
    for (int number = 2; !taken.add(name); number++) {
      name = stem + "_" + number;
    }
    return name;
  }

  private String initialiser(CppValues.Leaf leaf, ObjectValue value) {
    if (!(leaf.type() instanceof CType.Pointer)) {
      return CppValues.literal(leaf, value);
    }
    Optional<String> address = address(leaf, value);
    complete &= address.isPresent();
    return address.orElse("nullptr");
  }

  private static PointerTarget target(CppValues.Leaf leaf, ObjectValue value) {
    return value.pointers().getOrDefault(leaf.offsetBytes(), new PointerTarget.Null());
  }

  private Optional<String> address(CppValues.Leaf leaf, ObjectValue value) {
    PointerTarget target = target(leaf, value);
    if (!(target instanceof PointerTarget.Into into)) {
      return target instanceof PointerTarget.Null ? Optional.of("nullptr") : Optional.empty();
    }
    InputObject object = inputs.object(into.object());
    if (object.elementType() instanceof CType.Record record && !record.complete()) {
      return Optional.of(
          "reinterpret_cast<%s *>(&%s)".formatted(record.spelling(), handle(object)));
    }
    if (object.count() == 0 || object.origin() instanceof InputObject.InitialVariable) {
      return Optional.empty();
    }
    String name = variable(object);
    String pointee = CppValues.declaration(((CType.Pointer) leaf.type()).pointee(), "");
    long size = object.elementType().sizeBytes();
    if ((pointee.equals("void") || pointee.equals(CppValues.declaration(object.elementType(), "")))
        && into.offsetBytes() % size == 0) {
      long index = into.offsetBytes() / size;
      if (object.count() > 1) {
        return Optional.of(index == 0 ? name : "(%s + %d)".formatted(name, index));
      }
      return Optional.of(index == 0 ? "&" + name : "(&%s + %d)".formatted(name, index));
    }
    return Optional.of(
        "reinterpret_cast<%s *>(reinterpret_cast<char *>(&%s) + %d)"
            .formatted(pointee, name, into.offsetBytes()));
  }

  /** The statement that compares a scalar or pointer with what it was in the run. */
  String expectation(CppValues.Leaf leaf, ObjectValue value) {
    if (!(leaf.type() instanceof CType.Pointer)) {
      return CppValues.expectation(leaf, value);
    }
    return address(leaf, value)
        .map(address -> "EXPECT_TRUE(%s == %s);".formatted(leaf.path(), address))
        .orElse("EXPECT_TRUE(%s != nullptr);".formatted(leaf.path()));
  }

  /** The statements that compare what the run changed in the objects. */
  List<String> changes(EmissionTest test) {
    List<String> lines = new ArrayList<>();
    for (Map.Entry<Integer, String> each : new LinkedHashMap<>(names).entrySet()) {
      if (each.getKey() >= test.run().after().size()) {
        continue;
      }
      InputObject object = inputs.object(each.getKey());
      ObjectValue after = test.run().after().get(object.id());
      for (CppValues.Leaf leaf : CppValues.leaves(each.getValue(), type(object), 0)) {
        boolean changed =
            leaf.type() instanceof CType.Pointer
                ? !target(leaf, after).equals(target(leaf, value(object)))
                : leaf.bits(after) != leaf.bits(value(object));
        if (changed && !leaf.skipped(test.skipped().ofObject(object.id()))) {
          lines.add(expectation(leaf, after));
        }
      }
    }
    return lines;
  }
}
