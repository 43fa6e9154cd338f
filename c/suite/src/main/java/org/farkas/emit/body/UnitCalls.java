package org.farkas.emit.body;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.farkas.emit.syntax.CodeText;
import org.farkas.emit.syntax.Declarators;
import org.farkas.emit.syntax.Names;
import org.farkas.emit.syntax.OwnNames;
import org.farkas.emit.syntax.RunTimeLengths;
import org.farkas.emit.syntax.TestTables;
import org.farkas.emit.values.Addresses;
import org.farkas.emit.values.ObjectInitialisers;
import org.farkas.emit.values.Place;
import org.farkas.source.CType;
import org.farkas.source.CallSequence;
import org.farkas.source.FunctionInfo;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.PointerTarget;
import org.farkas.testcase.Stop;
import org.farkas.testcase.calls.PreparedInputs;
import org.farkas.testcase.calls.Repetitions;

/** The calls of the function under test that a test makes, one or a sequence. */
final class UnitCalls {
  private final FunctionInfo function;
  private final InputVector inputs;
  private final TestObjects objects;
  private final Addresses addresses;
  private final List<Call> calls = new ArrayList<>();
  private String counter = "";

  /** A call of the unit, and where its result stays; no name if there is none. */
  private record Call(List<String> arguments, String result, int times) {}

  private UnitCalls(
      FunctionInfo function, InputVector inputs, TestObjects objects, Addresses addresses) {
    this.function = function;
    this.inputs = inputs;
    this.objects = objects;
    this.addresses = addresses;
  }

  static UnitCalls of(
      FunctionInfo function,
      InputVector inputs,
      TestObjects objects,
      Addresses addresses,
      Names names) {
    UnitCalls all = new UnitCalls(function, inputs, objects, addresses);
    int count = inputs.kind().calls();
    boolean nothing = function.type().result() instanceof CType.Void;
    for (int i = 0; i < count; i++) {
      String name = count == 1 ? "result" : CallSequence.resultOf(i + 1);
      int times = Repetitions.times(inputs, i);
      all.calls.add(
          times == 0
              ? new Call(List.of(), "", 0)
              : new Call(all.arguments(i), nothing ? "" : names.fresh(name), times));
    }
    all.counter = all.calls.stream().anyMatch(call -> call.times() > 1) ? names.fresh("i") : "";
    return all;
  }

  /** The one call of a test that passes these arguments. */
  static UnitCalls with(
      List<String> arguments,
      FunctionInfo function,
      InputVector inputs,
      TestObjects objects,
      Addresses addresses,
      Names names) {
    UnitCalls one = new UnitCalls(function, inputs, objects, addresses);
    boolean nothing = function.type().result() instanceof CType.Void;
    one.calls.add(new Call(arguments, nothing ? "" : names.fresh("result"), 1));
    return one;
  }

  /** The input object with this id as the argument at a position of any function. */
  static String argumentOf(
      FunctionInfo function,
      int position,
      int id,
      InputVector inputs,
      TestObjects objects,
      Addresses addresses) {
    String argument =
        new UnitCalls(function, inputs, objects, addresses)
            .argument(inputs.object(id), position, inputs.values().get(id));
    return function.parameters().get(position).variableRows() ? untyped(argument) : argument;
  }

  /** Writes them, their results' declarations included. */
  void write(CodeText out) {
    String callee = SourceInclude.nameOf(function.name());
    for (Call call : calls) {
      // The last call of a step stands apart, because its result is checked.
      int looped = call.result().isEmpty() && call.times() > 1 ? call.times() : call.times() - 1;
      if (looped > 0) {
        out.open("for (int %1$s = 0; %1$s < %2$d; %1$s++) {".formatted(counter, looped));
        out.call((call.result().isEmpty() ? "" : "(void)") + callee, call.arguments(), ";");
        out.close("}");
      }
      if (Math.max(0, looped) < call.times()) {
        out.call(declared(call, callee) + callee, call.arguments(), ";");
      }
    }
  }

  /** Writes them in a block that the test leaves before they return. */
  void writeUntil(Stop stop, CodeText out) {
    out.open(
        OwnNames.mark(
            stop.timer()
                ? "FARKAS_UNTIL_IDLE(20) {"
                : "FARKAS_UNTIL_STUB_CALL(%d) {".formatted(stop.stubCall())));
    write(out);
    results().forEach(each -> out.line("(void)" + each + ";"));
    out.close("}");
  }

  /** Writes the call of a {@code main} whose result must not be read, and 0 in place of that. */
  void writeWithImplicitZero(CodeText out) {
    String callee = SourceInclude.nameOf(function.name());
    out.call("(void)" + callee, lastArguments(), ";");
    out.line("/* Not compared: main is renamed here, so it does not return 0 implicitly. */");
    out.line(declared(calls.getLast(), callee) + "0;");
  }

  /** The variables that hold the results, in the order of the calls. */
  List<String> results() {
    return calls.stream().map(Call::result).filter(name -> !name.isEmpty()).toList();
  }

  /** The number from 0 of the call whose result a variable holds. */
  int numberOf(String result) {
    return calls.stream().map(Call::result).toList().indexOf(result);
  }

  String lastResult() {
    return calls.getLast().result();
  }

  List<String> lastArguments() {
    return calls.getLast().arguments();
  }

  /** What stands before a call: its result's declaration. */
  private String declared(Call call, String callee) {
    if (call.result().isEmpty()) {
      return "";
    }
    String list = String.join(", ", call.arguments());
    return Optional.of(function.type().result())
            .filter(type -> !RunTimeLengths.in(type))
            .flatMap(type -> Declarators.declare(type, call.result()))
            .orElse("__typeof__(%s(%s)) %s".formatted(callee, list, call.result()))
        + " = ";
  }

  /** The arguments of one of the calls, from 0. */
  private List<String> arguments(int call) {
    List<String> arguments = new ArrayList<>();
    int ofOneCall = function.parameters().size();
    for (InputObject object : inputs.layout().objects()) {
      if (object.origin() instanceof InputObject.Parameter(int index)
          && index / ofOneCall == call) {
        String argument = argument(object, index % ofOneCall, inputs.values().get(object.id()));
        boolean rows = function.parameters().get(index % ofOneCall).variableRows();
        arguments.add(rows ? untyped(argument) : argument);
      }
    }
    return arguments;
  }

  /** For a type that has no name here. */
  private static String untyped(String pointer) {
    if (pointer.startsWith("(void *)")) {
      return pointer;
    }
    return pointer.matches("&?\\w+") ? "(void *)" + pointer : "(void *)(" + pointer + ")";
  }

  private String argument(InputObject object, int index, ObjectValue value) {
    Place place = objects.places().get(object.id());
    if (place != null) {
      return place.name();
    }
    CType type = object.elementType();
    List<CType> parameters = function.type().parameters();
    boolean prototyped = function.type().prototyped() && index < parameters.size();
    if (type instanceof CType.Pointer own) {
      CType.Pointer wanted =
          prototyped && parameters.get(index) instanceof CType.Pointer declared ? declared : own;
      PointerTarget target = value.targetAt(0L);
      String text = ObjectInitialisers.address(addresses, target, wanted, object.name());
      return prototyped ? text : "(" + Declarators.spell(own).orElse("void *") + ")" + text;
    }
    ObjectInitialisers writer = new ObjectInitialisers(addresses, _ -> true, false, value);
    String text =
        writer
            .of(new Place(object.name(), type, 1, false, objects.spellings().of(object.id())))
            .flat();
    return prototyped
        ? TestTables.cell(PreparedInputs.label(inputs, object.name()), suffixed(type, text))
        : castTo(type, text);
  }

  private static String castTo(CType type, String text) {
    return "("
        + Declarators.spell(type).orElse("int")
        + ")"
        + (text.contains(" ") ? "(" + text + ")" : text);
  }

  /** A function defined in the old style takes an argument as it is: a wide one must be wide. */
  private static String suffixed(CType type, String text) {
    boolean bare = text.matches("-?(0x[0-9a-f]+|[0-9]+)");
    if (type instanceof CType.Int integer && integer.widthBits() == 64 && bare) {
      boolean single =
          integer.spelling().equals("long") || integer.spelling().equals("unsigned long");
      return text + (integer.signed() ? single ? "L" : "LL" : single ? "ul" : "ull");
    }
    return text;
  }
}
