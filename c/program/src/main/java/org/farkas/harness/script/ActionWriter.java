package org.farkas.harness.script;

import static org.farkas.harness.script.BlockWriter.number;
import static org.farkas.ir.Instruction.Predicate.EQ;
import static org.farkas.ir.Instruction.Predicate.NE;

import java.math.BigInteger;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.farkas.base.SourceSpan;
import org.farkas.ir.Instruction;
import org.farkas.ir.Terminator;
import org.farkas.ir.Type;
import org.farkas.ir.Value;
import org.jspecify.annotations.NullMarked;

/** Writes the IR of the actions of one script or routine. It must agree with {@code scripts.h}. */
@NullMarked
final class ActionWriter {

  private final BlockWriter out;
  private final List<Value> parameters;

  /** The machine reports a bound at the innermost known line, which must be that of the unit. */
  private final SourceSpan unit;

  private final Predicate<String> mayThrow;

  /** The block at which an exception arrives; negative until a call may throw. */
  private int landing = -1;

  ActionWriter(
      BlockWriter out, List<Value> parameters, SourceSpan unit, Predicate<String> mayThrow) {
    this.out = out;
    this.parameters = parameters;
    this.unit = unit;
    this.mayThrow = mayThrow;
  }

  void write(List<Action> actions) {
    for (Action action : actions) {
      switch (action) {
        case Action.Call it -> {
          Optional<Value.Register> result = it.result().map(_ -> out.register(Type.POINTER));
          unwindAfter(call(it.thunk().name(), it.arguments(), result, out.where));
          it.result().ifPresent(slot -> out.store(result.orElseThrow(), value(slot.address())));
        }
        case Action.Run it ->
            unwindAfter(call(it.routine(), it.arguments(), Optional.empty(), unit));
        case Action.Copy it -> out.store(value(it.from()), value(it.to().address()));
        case Action.Choose it -> choose(it);
        case Action.Bound it ->
            out.add(new Instruction.Unsupported(Optional.empty(), it.reason(), unit));
        case Action.Begin it -> out.store(value(it.id()), value(it.step()));

        case Action.Guard it -> guard(it);
        case Action.Idle it -> write(it.actions());
        case Action.Observe _ -> {}
      }
    }
  }

  private Value value(Operand operand) {
    return switch (operand) {
      case Operand.Constant it -> number(Type.I32, it.value());
      case Operand.Parameter it -> out.plus(parameters.get(it.index()), it.plus());
      case Operand.Slot it -> out.load(Type.POINTER, value(it.address()));
    };
  }

  /** Returns the callee's symbol. */
  private String call(
      String name, List<Operand> arguments, Optional<Value.Register> result, SourceSpan where) {
    String symbol = Thunk.symbol(name);
    out.add(
        new Instruction.Call(
            result,
            new Value.FunctionAddress(symbol),
            arguments.stream().map(this::value).toList(),
            Collections.nCopies(arguments.size(), 0L),
            false,
            where));
    return symbol;
  }

  private void unwindAfter(String callee) {
    if (mayThrow.test(callee)) {
      landing = landing < 0 ? out.newBlock() : landing;
      out.leaveIf(out.compare(NE, out.load(Type.I32, ScriptFunctions.UNWINDING), 0), landing);
    }
  }

  /** Here the {@code try} block of the thunk is empty, and finds the exception under way. */
  private void guard(Action.Guard guard) {
    int outer = landing;
    landing = -1;
    write(guard.actions());
    if (landing >= 0) {
      int after = out.newBlock();
      out.jump(after);
      out.moveTo(landing);
      call(
          guard.handlers().thunk().name(),
          guard.handlers().arguments(),
          Optional.empty(),
          out.where);
      out.jump(after);
      out.moveTo(after);
    }
    landing = outer;
  }

  private void choose(Action.Choose choice) {
    Value selector = value(choice.selector());
    Map<Integer, List<Action>> bodies = new LinkedHashMap<>();
    Map<Integer, Terminator.SwitchCase> cases = new LinkedHashMap<>();
    for (Action.Case each : choice.cases()) {
      int block = out.newBlock();
      bodies.put(block, each.actions());
      each.values()
          .forEach(
              it ->
                  cases.putIfAbsent(it, new Terminator.SwitchCase(BigInteger.valueOf(it), block)));
    }
    int otherwise = out.newBlock();
    bodies.put(otherwise, choice.otherwise());
    List<Terminator.SwitchCase> all = List.copyOf(cases.values());
    out.end(
        all.size() == 1
            ? new Terminator.Branch(
                out.compare(EQ, selector, all.getFirst().value().longValue()),
                all.getFirst().target(),
                otherwise,
                out.where)
            : new Terminator.Switch(selector, all, otherwise, out.where));
    int after = out.newBlock();
    bodies.forEach(
        (block, actions) -> {
          out.moveTo(block);
          write(actions);
          out.jump(after);
        });
    out.moveTo(after);
  }
}
