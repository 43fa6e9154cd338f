package org.farkas.emit.cpp.values;

import static org.farkas.source.tree.Expression.form;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.farkas.emit.request.SkippedBytes;
import org.farkas.emit.values.InputSpellings;
import org.farkas.plan.CppCheck;
import org.farkas.source.CType;
import org.farkas.source.CppArgument;
import org.farkas.source.CppStub;
import org.farkas.source.FixedMemory;
import org.farkas.source.SourceModel;
import org.farkas.source.constants.ValueSlot;
import org.farkas.source.cpp.ConsoleInput;
import org.farkas.source.tree.Expression;
import org.farkas.source.tree.Expression.Name;
import org.farkas.source.tree.Expression.NotNull;
import org.farkas.source.tree.Expression.Pointee;
import org.farkas.source.tree.Expression.Text;
import org.farkas.source.tree.Statement;
import org.farkas.source.tree.Statement.Declaration;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.PointerTarget;

/** The input objects that one test uses, as variables. An object is declared on its first use. */
public final class CppObjects {
  /** The variable with the result of the unit. */
  public static final String RESULT = "result";

  /** Ends the names of the suite's variables for stubs, which no variable of a test may hide. */
  public static final String STUB = "_stub";

  public static final Expression NULL = new Text("nullptr");

  private final InputVector inputs;
  private final SourceModel source;
  private final CppValues values;
  private final Set<String> withInitialisers;
  private final Map<Integer, String> freed;
  private final Map<Integer, ValueSlot> slots = new HashMap<>();
  private final Map<Integer, String> names = new LinkedHashMap<>();
  private final Map<Integer, String> handles = new HashMap<>();
  private final Map<Integer, String> suggested = new HashMap<>();

  /** The objects that a pointer to something other than {@code const char} points to. */
  private final Set<Integer> buffers = new HashSet<>();

  private final Set<String> taken = new HashSet<>(Set.of(RESULT));
  private final List<Statement> declarations = new ArrayList<>();
  private final List<Statement> assignments = new ArrayList<>();
  private boolean complete = true;

  public CppObjects(
      InputVector inputs,
      SourceModel source,
      CppValues values,
      Set<String> withInitialisers,
      Map<Integer, String> freed,
      IntPredicate unused) {
    this.freed = freed;
    this.values = values;
    this.withInitialisers = withInitialisers;
    this.inputs = inputs;
    this.source = source;
    for (InputObject each : inputs.layout().objects()) {
      if (each.origin() instanceof InputObject.Fixed(long address)) {
        registers(each, address);
      } else if (each.origin() instanceof InputObject.Global global
          && !ConsoleInput.owns(global.irName())
          && !(each.elementType() instanceof CType.Pointer && unused.test(each.id()))) {
        variable(each);
      }
    }
  }

  private void registers(InputObject object, long address) {
    String name = fresh("registers_%x".formatted(address));
    names.put(object.id(), name);
    String call =
        "farkas_registers<%s>(0x%x)".formatted(CppValues.declaration(type(object), ""), address);
    declarations.add(new Declaration(new Text("auto &"), name, new Text(" = " + call)));
    assignments.addAll(
        initialisers(object, Set.of()).assignments(type(object), leaves(object), true));
  }

  /** The statements that build the objects that have been used. */
  public List<Statement> setUp() {
    return Stream.concat(declarations.stream(), assignments.stream()).toList();
  }

  /** Whether C++ can say what every pointer of these objects points to. */
  public boolean complete() {
    return complete;
  }

  public InputObject parameter(int index) {
    return inputs.parameter(index);
  }

  public InputVector inputs() {
    return inputs;
  }

  public Expression reference(CppArgument.Reference argument, boolean exact) {
    Expression address = expression(parameter(argument.parameter()).id());
    if (argument.type().endsWith("]")) {
      complete &=
          address instanceof Name || address.equals(NULL); // it does not overlap another array
      return address;
    }
    Expression object = address.startsWith("&") ? address.pieces().getLast() : new Pointee(address);
    return exact && argument.type().matches(".*\\b(const|volatile)\\b.*")
        ? CppValues.cast(argument.type() + " &", object)
        : object;
  }

  /** The first bytes of the array that a parameter points to. */
  public byte[] bytes(int parameter, int count) {
    PointerTarget.Into array = array(parameter);
    int start = (int) array.offsetBytes();
    return Arrays.copyOfRange(inputs.values().get(array.object()).bytes(), start, start + count);
  }

  /** The literals for its first elements, which are numbers. */
  public List<String> elements(int parameter, int count, ValueSlot slot) {
    PointerTarget.Into array = array(parameter);
    CType element = ((CType.Pointer) parameter(parameter).elementType()).pointee();
    return CppValues.leaves(
            CppValues.UNNAMED,
            new CType.Array(element, count),
            array.offsetBytes() * Byte.SIZE,
            slot)
        .stream()
        .map(leaf -> values.literal(leaf, inputs.values().get(array.object())))
        .toList();
  }

  /** A parameter that is declared as an array is never null. */
  private PointerTarget.Into array(int parameter) {
    return (PointerTarget.Into)
        Objects.requireNonNull(value(parameter(parameter)).pointers().get(0L));
  }

  /** The literal with the string that a parameter points to. */
  public String text(int parameter) {
    PointerTarget target = value(parameter(parameter)).pointers().get(0L);
    complete &= target instanceof PointerTarget.Into;
    return target instanceof PointerTarget.Into into
        ? CppValues.text(inputs.values().get(into.object()), (int) into.offsetBytes())
        : "\"\"";
  }

  /** The value of an object that holds a number, a pointer or a structure. */
  public Expression expression(int id) {
    InputObject object = inputs.object(id);
    return object.elementType() instanceof CType.Record
        ? new Name(variable(object))
        : initialiser(
            CppValues.leaves(CppValues.UNNAMED, object.elementType(), 0, slot(object)).getFirst(),
            value(object));
  }

  public String variable(int id) {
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
            : fresh(
                suggested.getOrDefault(object.id(), nameOf(object)),
                CppValues.declaration(object.elementType(), ""));
    names.put(object.id(), name);
    CppInitialisers initialisers = initialisers(object, withInitialisers);
    List<CppValues.Leaf> leaves = leaves(object);
    Optional<String> whole =
        global || isFreed(object) || !object.slots().isEmpty()
            ? Optional.empty()
            : initialisers.whole(type(object), leaves);
    if (isFreed(object)) {
      String allocator = freed.get(object.id());
      complete &=
          object.origin() instanceof InputObject.Pointee
              && (object.count() == 1 || !"new".equals(allocator));
      declarations.add(
          new Declaration(
              new Text("auto &"),
              name,
              new Text(
                  " = farkas_heap<%s>::from_%s()"
                      .formatted(CppValues.declaration(type(object), ""), allocator))));
    } else if (!global) {
      String[] around = CppValues.declaration(type(object), "@").split("@", -1);
      declarations.add(
          new Declaration(
              new Text(around[0].strip()), name, new Text(around[1] + " = " + whole.orElse("{}"))));
    }
    if (whole.isEmpty()) {
      assignments.addAll(initialisers.assignments(type(object), leaves, !global));
    }
    return name;
  }

  private CppInitialisers initialisers(InputObject object, Set<String> initialised) {
    return new CppInitialisers(
        leaf -> initialiser(leaf, value(object)), value(object), initialised);
  }

  /** The scalars and pointers of an object that has a variable. */
  public List<CppValues.Leaf> leaves(InputObject object) {
    return CppValues.leaves(new Name(variable(object)), type(object), 0, slot(object));
  }

  private ValueSlot slot(InputObject object) {
    return slots.getOrDefault(
        object.id(), new InputSpellings(source, values.constants(), inputs).of(object.id()).slot());
  }

  /** Says where the source gets an input, so that its value has the source's name. */
  public void passedAs(int id, ValueSlot slot) {
    slots.put(id, slot);
  }

  /** Gives an object this name, if it gets a variable later. */
  public void suggestName(int id, String name) {
    suggested.put(id, name);
  }

  /** Whether an object is a structure that {@code {}} initialises. */
  public boolean isEmptyStructure(int id) {
    InputObject object = inputs.object(id);
    return object.elementType() instanceof CType.Record
        && initialisers(object, withInitialisers)
            .isEmpty(
                type(object), CppValues.leaves(CppValues.UNNAMED, type(object), 0, ValueSlot.NONE));
  }

  /**
   * By their variables, the literals for the strings that code only gets as {@code const char *}.
   */
  public Map<String, String> constantStrings() {
    Map<String, String> strings = new LinkedHashMap<>();
    for (InputObject object : declared()) {
      byte[] bytes = value(object).bytes();
      if (object.origin() instanceof InputObject.Pointee
          && !buffers.contains(object.id())
          && !isFreed(object)
          && CppValues.declaration(object.elementType(), "").equals("char")
          && bytes[bytes.length - 1] == 0
          && !CppValues.hasNul(Arrays.copyOf(bytes, bytes.length - 1))) {
        strings.put(variable(object), CppValues.text(value(object), 0));
      }
    }
    return strings;
  }

  /** The objects that have variables. */
  public List<InputObject> declared() {
    return names.keySet().stream().map(inputs::object).toList();
  }

  boolean isFreed(InputObject object) {
    return freed.containsKey(object.id());
  }

  public boolean isDeclared(int id) {
    return names.containsKey(id);
  }

  /** The names of all local variables. */
  public Set<String> locals() {
    return taken;
  }

  /** Stands for an object of an incomplete type, of which only the address matters. */
  private String handle(InputObject object) {
    if (!handles.containsKey(object.id())) {
      String name = fresh(nameOf(object));
      handles.put(object.id(), name);
      declarations.add(new Declaration(new Text("long double"), name, new Text(" = 0")));
    }
    return Objects.requireNonNull(handles.get(object.id()));
  }

  /** The last part of a long name, such as that of a constructor's argument, is enough. */
  private static String nameOf(InputObject object) {
    return object
        .name()
        .replaceFirst(".*::", "")
        .replaceFirst("\\w*_(new|call)\\d_", "")
        .replace("()", "_result");
  }

  private String global(InputObject.Global global) {
    return source.variables().stream()
        .filter(each -> each.irName().equals(global.irName()))
        .findFirst()
        .orElseThrow()
        .name();
  }

  /** A new name for a variable of a type. After {@code tm tm;}, a cast could not name that type. */
  public String fresh(String wanted, String type) {
    String name = fresh(wanted);
    return name.equals(type) ? fresh(wanted) : name;
  }

  /** A name for a variable that no other one of the test has. */
  public String fresh(String wanted) {
    String plain =
        wanted.replace(CppStub.PREFIX, "").replaceAll("\\W+", "_").replaceAll("^_+|_+$", "");
    String stem = plain.matches("[A-Za-z].*") ? plain : "input" + plain;
    String name = stem;
    for (int number = 2; name.endsWith(STUB) || !taken.add(name); number++) {
      name = stem + "_" + number;
    }
    return name;
  }

  private Expression initialiser(CppValues.Leaf leaf, ObjectValue value) {
    if (!(leaf.type() instanceof CType.Pointer)) {
      return new Text(values.literal(leaf, value));
    }
    Optional<Expression> address = pointer(leaf, value);
    complete &= address.isPresent();
    return address.orElse(NULL);
  }

  public static PointerTarget target(CppValues.Leaf leaf, ObjectValue value) {
    return value.pointers().getOrDefault(leaf.offsetBytes(), new PointerTarget.Null());
  }

  public Optional<String> address(CppValues.Leaf leaf, ObjectValue value) {
    return pointer(leaf, value).map(Expression::text);
  }

  private Optional<Expression> pointer(CppValues.Leaf leaf, ObjectValue value) {
    PointerTarget target = target(leaf, value);
    if (target instanceof PointerTarget.Raw(long number)
        && Math.abs(number) < FixedMemory.LOWEST_ADDRESS) {
      return Optional.of(
          new Text(
              "reinterpret_cast<%s>(%d)"
                  .formatted(CppValues.declaration(leaf.type(), ""), number)));
    }
    if (!(target instanceof PointerTarget.Into into)) {
      return target instanceof PointerTarget.Null ? Optional.of(NULL) : Optional.empty();
    }
    InputObject object = inputs.object(into.object());
    if (object.elementType() instanceof CType.Record record && !record.complete()) {
      return Optional.of(
          form(
              "reinterpret_cast<%s *>(&%s)",
              new Text(record.spelling()), new Name(handle(object))));
    }
    if (object.count() == 0 || object.origin() instanceof InputObject.InitialVariable) {
      return Optional.empty();
    }
    Expression name = new Name(variable(object));
    Expression start = object.count() > 1 ? name : form("&%s", name);
    String pointee = CppValues.declaration(((CType.Pointer) leaf.type()).pointee(), "");
    if (!pointee.equals("char") || !((CType.Pointer) leaf.type()).pointeeConst()) {
      buffers.add(object.id());
    }
    long size = object.elementType().sizeBytes();
    if ((pointee.equals("void") || pointee.equals(CppValues.declaration(object.elementType(), "")))
        && into.offsetBytes() % size == 0) {
      long index = into.offsetBytes() / size;
      return Optional.of(index == 0 ? start : form("(%s + " + index + ")", start));
    }
    boolean characters =
        CppValues.declaration(object.elementType(), "").matches("((un)?signed )?char");
    Expression moved =
        form(
            (characters ? "%s + " : "reinterpret_cast<char *>(%s) + ") + into.offsetBytes(), start);
    return Optional.of(
        form(
            "reinterpret_cast<%s *>(%s)",
            new Text(pointee), into.offsetBytes() == 0 ? start : moved));
  }

  /** The check of a scalar or pointer against what it was in the run. */
  CppCheck expectation(CppValues.Leaf leaf, ObjectValue value, SkippedBytes.Mask skipped) {
    if (leaf.skipped(skipped)) {
      OptionalDouble tolerance = skipped.tolerance(leaf.offsetBytes(), leaf.type().sizeBytes());
      return leaf.type() instanceof CType.Floating && tolerance.isPresent()
          ? values.approximately(leaf, value, tolerance.getAsDouble())
          : new CppCheck(leaf.place(), CppCheck.Kind.UNKNOWN, "");
    }
    if (leaf.type() instanceof CType.Floating && skipped.isNativeOnly()) {
      return values.approximately(leaf, value);
    }
    if (!(leaf.type() instanceof CType.Pointer)) {
      return values.expectation(leaf, value);
    }
    return address(leaf, value)
        .map(address -> new CppCheck(leaf.place(), CppCheck.Kind.ADDRESS, address))
        .orElse(new CppCheck(new NotNull(leaf.place()), CppCheck.Kind.TRUE, ""));
  }
}
