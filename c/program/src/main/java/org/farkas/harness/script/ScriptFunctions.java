package org.farkas.harness.script;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import org.farkas.base.SourceSpan;
import org.farkas.harness.FileHarness;
import org.farkas.ir.Function;
import org.farkas.ir.Function.ParameterAttribute;
import org.farkas.ir.Global;
import org.farkas.ir.Instruction;
import org.farkas.ir.Module;
import org.farkas.ir.Type;
import org.farkas.ir.Value;
import org.farkas.source.CType;
import org.farkas.source.FunctionInfo;
import org.jspecify.annotations.NullMarked;

/**
 * Gives the machine and the checker a function for each script, so that they need no interpreter of
 * their own. All its calls are direct, which keeps the call graph exact.
 */
@NullMarked
public final class ScriptFunctions {
  /** Is set while functions return because of an exception. */
  static final Value UNWINDING = new Value.GlobalAddress("__farkas_cxx_unwinding", 0);

  private final Module module;
  private final SequencedMap<String, Function> functions;
  private final SequencedMap<String, Global> globals;
  private final Map<String, Boolean> throwing = new HashMap<>();

  private ScriptFunctions(Module module) {
    this.module = module;
    this.functions = new LinkedHashMap<>(module.functions());
    this.globals = new LinkedHashMap<>(module.globals());
  }

  /** Adds them to a module that has the thunks, and whose exceptions are lowered. */
  public static Module addTo(Module module, Scripts scripts) {
    ScriptFunctions all = new ScriptFunctions(module);
    scripts.routines().forEach(all::add);
    scripts.all().forEach(all::add);
    return new Module(all.functions, all.globals, module.pointerBytes(), module.littleEndian());
  }

  private void add(String name, Scripts.Routine routine) {
    BlockWriter out = new BlockWriter(SourceSpan.UNKNOWN);
    List<Value.Register> parameters =
        routine.parameters().stream().map(each -> out.register(each.type())).toList();
    new ActionWriter(out, List.copyOf(parameters), SourceSpan.UNKNOWN, this::mayThrow)
        .write(routine.actions());
    define(
        Thunk.symbol(name),
        parameters,
        Collections.nCopies(parameters.size(), ParameterAttribute.PLAIN),
        out);
  }

  private void add(Script script) {
    FunctionInfo unit = script.function();
    BlockWriter out = new BlockWriter(new SourceSpan(FileHarness.MARKER + unit.name(), 1, 0));
    List<Value.Register> parameters = new ArrayList<>(List.of(out.register(Type.POINTER)));
    List<ParameterAttribute> attributes = new ArrayList<>();
    attributes.add(
        new ParameterAttribute(
            ParameterAttribute.Kind.STRUCT_RETURN, unit.type().result().sizeBytes()));
    List<Value> frame = new ArrayList<>(parameters);
    for (CType input : unit.type().parameters()) {
      Passing passing = Passing.of(input);
      if (input.sizeBytes() == 0) {
        frame.add(parameters.getFirst()); // it is not passed, and any address will do
        continue;
      }
      parameters.add(out.register(passing.type()));
      frame.add(parameters.getLast());
      attributes.add(
          passing.bytes() == 0
              ? new ParameterAttribute(ParameterAttribute.Kind.BY_VALUE, input.sizeBytes())
              : ParameterAttribute.PLAIN);
    }
    frame.add(
        Script.SLOTS.index(),
        script.slots() == 0
            ? new Value.Null()
            : out.allocate(
                "__farkas_objects",
                (long) Operand.Slot.BYTES * script.slots(),
                Operand.Slot.BYTES));
    for (Script.Storage each : script.storage()) {
      frame.add(out.allocate(each.name(), layout(each, 0), layout(each, 1)));
      globals.remove(Thunk.symbol(each.layout()));
    }
    new ActionWriter(out, frame, unit.where(), this::mayThrow).write(script.actions());
    define(unit.name(), parameters, attributes, out);
  }

  /** An outline has no constants, and no run gets past its first thunk. */
  private int layout(Script.Storage storage, int index) {
    return module.isOutline()
        ? 1
        : Objects.requireNonNull(module.globals().get(Thunk.symbol(storage.layout())))
            .initialiser()
            .flatMap(it -> it.number(index * Integer.BYTES, Integer.BYTES))
            .orElseThrow()
            .intValueExact();
  }

  /** A function tests the flag after each of its calls that may throw. */
  private boolean mayThrow(String symbol) {
    return throwing.computeIfAbsent(
        symbol,
        _ ->
            Objects.requireNonNull(functions.get(symbol), symbol)
                .instructions()
                .anyMatch(
                    it -> it instanceof Instruction.Load load && load.address().equals(UNWINDING)));
  }

  private void define(
      String name,
      List<Value.Register> parameters,
      List<ParameterAttribute> attributes,
      BlockWriter body) {
    Function function =
        new Function(
            name,
            Type.VOID,
            parameters,
            attributes,
            false,
            true,
            false,
            Set.of(),
            body.registers(),
            body.finish(),
            body.where);
    if (functions.putIfAbsent(name, function) != null) {
      throw new IllegalStateException("a script has the name of the function " + name);
    }
  }
}
