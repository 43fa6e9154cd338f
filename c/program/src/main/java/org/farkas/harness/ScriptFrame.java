package org.farkas.harness;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.farkas.harness.script.Action;
import org.farkas.harness.script.Operand;
import org.farkas.harness.script.Passing;
import org.farkas.harness.script.Script;
import org.farkas.harness.script.Scripts;
import org.farkas.harness.script.Thunk;
import org.farkas.source.CType;
import org.farkas.source.CppCall;
import org.farkas.source.FunctionInfo;
import org.farkas.source.observers.ObserverText;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The variables of one script, and the place at which its next action goes. */
@NullMarked
final class ScriptFrame {
  final FileHarness harness;
  private final FunctionInfo function;
  private final List<Passing> inputs;
  private final List<Script.Storage> storage = new ArrayList<>();
  private final Map<String, Operand.Parameter> addresses = new HashMap<>();
  private final Map<String, Integer> slots = new HashMap<>();
  private Closure routine = new Closure(null);
  private List<Action> actions = new ArrayList<>();

  /** The thunk that is being written, and the C++ declarations of its parameters. */
  private @Nullable Closure thunk;

  private final List<String> declarations = new ArrayList<>();

  /** The id of the call that an error would cost; empty for the whole script. */
  private String blamed = "";

  ScriptFrame(FileHarness harness, FunctionInfo function) {
    this.harness = harness;
    this.function = function;
    this.inputs = function.type().parameters().stream().map(Passing::of).toList();
  }

  Script script() {
    return new Script(function, slots.size(), List.copyOf(storage), List.copyOf(actions));
  }

  void add(Action action) {
    actions.add(action);
  }

  /** The actions that a writer adds. */
  List<Action> block(Runnable writer) {
    List<Action> outer = actions;
    actions = new ArrayList<>();
    writer.run();
    List<Action> written = List.copyOf(actions);
    actions = outer;
    return written;
  }

  /** Moves actions into a routine, and runs that. */
  void routine(Runnable writer) {
    Closure caller = routine;
    routine = new Closure(caller);
    List<Action> body = block(writer);
    if (!body.isEmpty()) {
      add(
          new Action.Run(
              harness.define(new Scripts.Routine(routine.parameters, body)), routine.arguments));
    }
    routine = caller;
  }

  /** Adds a {@link Action.Bound} for one value. */
  void bound(Operand selector, int value, String reason) {
    Action.Case beyond = new Action.Case(List.of(value), List.of(new Action.Bound(reason)));
    add(new Action.Choose(selector, List.of(beyond), List.of()));
  }

  Operand id(int id) {
    return routine.id(id);
  }

  Operand.Parameter parameter(int input) {
    return routine.use(new Operand.Parameter(Script.FIRST_INPUT + input, 0), inputs.get(input));
  }

  /** The slot of a name. It holds null until it is assigned. */
  Operand.Slot slot(String name) {
    return routine.slot(slots.computeIfAbsent(name, _ -> slots.size()));
  }

  int slots() {
    return slots.size();
  }

  /** Reserves the storage for an object. Findings show its name. */
  void reserve(String type, String name) {
    addresses.put(
        name, new Operand.Parameter(Script.FIRST_INPUT + inputs.size() + storage.size(), 0));
    storage.add(new Script.Storage(name, define(FileHarness.Kind.LAYOUT, type, "")));
  }

  /** A member of the outcome. */
  CType.Field member(String name) {
    return ((CType.Record) function.type().result())
        .fields().stream().filter(each -> each.name().equals(name)).findFirst().orElseThrow();
  }

  Operand addressOf(String member) {
    return routine.use(
        Script.OUTCOME.shifted((int) (member(member).offsetBits() / Byte.SIZE)), Passing.ADDRESS);
  }

  /** Writes a thunk from its statements, and gives its call. */
  Action.Call thunk(
      FileHarness.Kind kind, Supplier<String> statements, Optional<Operand.Slot> result) {
    Closure own = new Closure(routine);
    thunk = own;
    declarations.clear();
    String body = statements.get();
    thunk = null;
    String head =
        (result.isPresent() ? "void *, (" : "void, (") + String.join(", ", declarations) + ")";
    return new Action.Call(
        new Thunk(define(kind, head, body), own.parameters, result.isPresent()),
        own.arguments,
        result);
  }

  /** Adds the call of a thunk without a result. */
  void call(Supplier<String> statements) {
    add(thunk(FileHarness.Kind.THUNK, statements, Optional.empty()));
  }

  /** Adds the call of a thunk that gives an address. */
  void assign(Operand.Slot slot, Supplier<String> address) {
    add(
        thunk(
            FileHarness.Kind.THUNK,
            () -> "return (void *)(" + address.get() + ");",
            Optional.of(slot)));
  }

  /**
   * The text for an operand in the current thunk. Outside a thunk, it serves only {@code decltype}.
   *
   * @param type of the parameter in C++
   */
  String text(Operand operand, Passing passing, String type) {
    if (thunk == null) {
      return "__farkas_any<" + type + ">()";
    }
    int index = thunk.capture(operand, passing).index();
    if (index == declarations.size()) {
      declarations.add(type + " __fc" + index);
    }
    return "__fc" + index;
  }

  String pointer(Operand address) {
    return text(address, Passing.ADDRESS, "void *");
  }

  String number(Operand number) {
    return text(number, Passing.INT, "int");
  }

  /** The text for an input. */
  String input(int index) {
    Passing passing = inputs.get(index);
    return text(
        parameter(index),
        passing,
        passing.bytes() == 0
            ? FileHarness.abi(function.type().parameters().get(index)) + " &"
            : passing.spelling());
  }

  /** The text for a member of the outcome. */
  String output(String member) {
    return text(addressOf(member), Passing.ADDRESS, FileHarness.abi(member(member).type()) + " &");
  }

  /** The text for the address of some storage. */
  String storage(String name) {
    return pointer(routine.use(Objects.requireNonNull(addresses.get(name)), Passing.ADDRESS));
  }

  /** The text of a hook; none if the file has no observers. */
  String hook(Function<ObserverText, String> hook) {
    return harness.observers.map(hook).orElse("");
  }

  /** The name of a definition that the file's scripts share. */
  String define(FileHarness.Kind kind, String head, String body) {
    return harness.define(
        new FileHarness.Definition(kind, head, body),
        new FileHarness.Place(function.name(), blamed));
  }

  /** Writes something whose errors cost only one call. */
  void blaming(CppCall call, Runnable writer) {
    String outer = blamed;
    blamed = Integer.toString(call.id());
    writer.run();
    blamed = outer;
  }
}
