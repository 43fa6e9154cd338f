package org.farkas.testcase.scenario;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;
import org.farkas.base.ContentHash;
import org.farkas.source.CppArgument;
import org.farkas.source.CppArgument.Instance;
import org.farkas.source.CppCall;
import org.farkas.source.CppEntry;
import org.farkas.source.FunctionInfo;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.calls.SelectedCalls;
import org.farkas.testcase.scenario.Scenario.Form;
import org.farkas.testcase.scenario.Scenario.Operation;

/** Lists the calls that an input vector selects in a {@link CppEntry}. */
final class CppOperations {
  private final FunctionInfo function;
  private final CppEntry entry;
  private final SelectedCalls selection;
  private final InputVector inputs;
  private final NamedValues values;
  private final List<Operation> operations = new ArrayList<>();

  /** The names of the objects that were built, by the ids of their instances. */
  private final Map<Integer, String> objects = new HashMap<>();

  CppOperations(FunctionInfo function, InputVector inputs, NamedValues values) {
    this.function = function;
    this.entry = function.entry().orElseThrow();
    this.selection = new SelectedCalls(entry, inputs);
    this.inputs = inputs;
    this.values = values;
  }

  List<Operation> all() {
    CppCall unit = entry.unit();
    unit.inOrder().forEach(this::build);
    // The entry of a constructor or destructor has only the object.
    if (unit.form() != CppCall.Form.VALUE || function.qualifiedName().contains("~")) {
      operations.add(
          new Operation(Form.CALL, function.qualifiedName(), arguments(unit), Optional.empty(), 1));
    }
    return operations;
  }

  private void build(CppArgument argument) {
    selection.parts(argument).forEach(this::build);
    if (argument instanceof Instance object && !objects.containsKey(object.id())) {
      selection.recipe(object).ifPresent(recipe -> build(object, recipe));
    }
  }

  private void build(Instance object, CppArgument.Recipe recipe) {
    CppCall construction = selection.construction(recipe);
    construction.inOrder().forEach(this::build);
    String name = values.fresh(object.name());
    objects.put(object.id(), name);
    String callee =
        construction.form() == CppCall.Form.VALUE ? recipe.type() : construction.callee();
    operations.add(
        new Operation(
            form(construction),
            callee,
            arguments(construction),
            Optional.of(name),
            1,
            overload(construction)));
    selection.preparation(recipe).forEach(this::add);
  }

  private void add(CppCall call) {
    call.inOrder().forEach(this::build);
    operations.add(
        new Operation(
            form(call), call.callee(), arguments(call), Optional.empty(), 1, overload(call)));
  }

  /** A short hash of the types of the arguments, if the name does not tell the function. */
  static String overload(CppCall call) {
    return call.overloaded()
        ? new ContentHash()
            .add(call.arguments().stream().map(CppOperations::type).toList())
            .toString()
            .substring(0, 3)
        : "";
  }

  private static String type(CppArgument argument) {
    return switch (argument) {
      case CppArgument.Value it -> it.type();
      case CppArgument.Reference it -> it.type() + " &";
      case CppArgument.Text it -> it.type();
      case CppArgument.Length it -> it.type();
      case CppArgument.Listed it -> it.type();
      case CppArgument.Callback it -> it.type();
      case CppArgument.Composite it -> it.composed().type();
      case Instance it -> it.passing().parameterType();
      case CppArgument.Shared _, CppArgument.Self _ -> "";
    };
  }

  static SequencedMap<String, String> parameters(FunctionInfo function) {
    SequencedMap<String, String> all = new LinkedHashMap<>();
    CppCall unit = function.entry().orElseThrow().unit();
    boolean constructs =
        unit.form() == CppCall.Form.VALUE && !function.qualifiedName().contains("~");
    if (constructs
        && unit.arguments().getFirst() instanceof Instance object
        && !object.recipes().isEmpty()) {
      unit = object.recipes().getFirst().construction().choices().getFirst();
    }
    unit.arguments().stream()
        .skip(unit.hasReceiver() ? 1 : 0)
        .forEach(it -> all.put(name(function, it, String.valueOf(all.size() + 1)), type(it)));
    return all;
  }

  private static String name(FunctionInfo function, CppArgument argument, String position) {
    return argument instanceof Instance object
        ? object.name()
        : argument.parameter() < 0
            ? position
            : function.parameters().get(argument.parameter()).name();
  }

  static Form form(CppCall call) {
    return switch (call.form()) {
      case CONSTRUCTOR, BRACES, VALUE -> Form.CONSTRUCT;
      case ASSIGNMENT, UNION_ASSIGNMENT -> Form.ASSIGN;
      default -> Form.CALL;
    };
  }

  /** An entry has the names of the unit's parameters only. */
  private SequencedMap<String, ScenarioValue> arguments(CppCall call) {
    SequencedMap<String, ScenarioValue> arguments = new LinkedHashMap<>();
    int position = call.hasReceiver() ? 0 : 1;
    for (CppArgument each : call.arguments()) {
      String key = position == 0 ? Scenario.RECEIVER : String.valueOf(position);
      if (position++ > 0 && call.id() == entry.unit().id()) {
        key = name(function, each, key);
      }
      arguments.put(key, value(each, key));
    }
    return arguments;
  }

  private ScenarioValue value(CppArgument argument, String key) {
    String name = Character.isDigit(key.charAt(0)) ? "argument" : key;
    return switch (argument) {
      case CppArgument.Value _, CppArgument.Reference _, CppArgument.Text _ ->
          values.of(inputs.parameter(argument.parameter()).id(), name);
      case CppArgument.Length _ ->
          new ScenarioValue.Scalar(Integer.toString(selection.count(argument)));
      case CppArgument.Listed list ->
          new ScenarioValue.Composed(
              list.type() + "($0, $0 + $1)",
              new TreeMap<>(
                  Map.of(
                      0L,
                      values.of(inputs.parameter(list.parameter()).id(), name),
                      1L,
                      new ScenarioValue.Scalar(Integer.toString(selection.count(argument))))));
      case CppArgument.Composite it -> {
        long selected = selection.value(it);
        SortedMap<Long, ScenarioValue> parts = new TreeMap<>();
        it.composed()
            .used(selected)
            .forEach(index -> parts.put((long) index, value(it.parts().get(index), name)));
        yield new ScenarioValue.Composed(it.composed().form(selected), parts);
      }
      case CppArgument.Callback it ->
          selection.isEmpty(it)
              ? new ScenarioValue.Null()
              : new ScenarioValue.Callback(it.stub().owner());
      case CppArgument.Shared it -> made(it.instance(), false);
      case CppArgument.Self it -> made(it.instance(), false);
      case Instance it -> made(selection.passed(it), it.passing().use() == CppArgument.Use.ADDRESS);
    };
  }

  private ScenarioValue made(int instance, boolean address) {
    String name = objects.get(instance);
    return name == null ? new ScenarioValue.Null() : new ScenarioValue.Made(name, address);
  }
}
