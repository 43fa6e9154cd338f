package org.farkas.harness.script;

import static org.farkas.harness.script.BlockWriter.number;
import static org.farkas.ir.Instruction.BinaryOperator.ADD;
import static org.farkas.ir.Instruction.BinaryOperator.AND;
import static org.farkas.ir.Instruction.BinaryOperator.OR;
import static org.farkas.ir.Instruction.BinaryOperator.SHL;
import static org.farkas.ir.Instruction.BinaryOperator.SUB;
import static org.farkas.ir.Instruction.Predicate.EQ;
import static org.farkas.ir.Instruction.Predicate.NE;
import static org.farkas.ir.Instruction.Predicate.SLT;
import static org.farkas.ir.Instruction.Predicate.UGE;
import static org.farkas.ir.Instruction.Predicate.UGT;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.farkas.base.SourceSpan;
import org.farkas.ir.Instruction;
import org.farkas.ir.Terminator;
import org.farkas.ir.Type;
import org.farkas.ir.Value;
import org.farkas.source.cpp.CallHistory;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Writes the IR of the actions of one script or routine. It must agree with {@code scripts.h}. */
@NullMarked
final class ActionWriter {
  private static final Value ZERO = number(Type.I32, 0);
  private static final Type CHOICES = new Type.Int(Long.SIZE);

  private final BlockWriter out;
  private final List<Value> parameters;

  /** The machine reports a bound at the innermost known line, which must be that of the unit. */
  private final SourceSpan unit;

  private final Predicate<String> mayThrow;

  /** The block at which an exception arrives; negative until a call may throw. */
  private int landing = -1;

  private Value position = ZERO;
  private @Nullable Repetition repetition;

  /** One call of a history. */
  private record Repetition(Value round, Value times, Value counts) {}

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
        case Action.Begin it -> out.store(placed(value(it.id())), value(it.step()));
        case Action.History it -> history(it);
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
      case Operand.Times _ -> Objects.requireNonNull(repetition).times();
      case Operand.Element it -> {
        Value address = out.element(value(it.row()), position, it.bytes());
        Value given = it.passing().bytes() == 0 ? address : out.load(it.passing().type(), address);
        yield it.counts() && repetition != null
            ? out.select(repetition.counts(), out.resized(repetition.round(), given.type()), given)
            : given;
      }
    };
  }

  private Value placed(Value id) {
    if (repetition == null) {
      return id;
    }
    Value at = out.binary(SHL, position, number(Type.I32, CallHistory.POSITION_SHIFT));
    Value round = out.binary(SHL, repetition.round(), number(Type.I32, CallHistory.ROUND_SHIFT));
    return out.binary(OR, id, out.binary(OR, at, round));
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

  private void history(Action.History history) {
    Value used = out.allocate("__farkas_used", Long.BYTES, Long.BYTES);
    out.store(number(CHOICES, 0), used);
    Value.Register at = out.register(Type.I32);
    Value.Register total = out.register(Type.I32);
    int head = startLoop(List.of(at, total));
    int end = out.newBlock();
    position = at;
    out.leaveIf(out.compare(UGE, at, history.length()), end);
    Value call = value(history.calls());
    out.leaveIf(out.compare(UGE, out.plus(call, -1), history.choices().size()), end);
    Runnable body = () -> makeCall(call, history.choices(), used);
    Value sum = total;
    if (history.times().isPresent()) {
      sum = repeat(out.resized(value(history.times().get()), Type.I32), total, body);
    } else {
      body.run();
    }
    out.pass(head, total, sum);
    endLoop(head, at, end);
  }

  /** Returns the new total of calls. */
  private Value repeat(Value given, Value total, Runnable body) {
    Value negative = out.compare(SLT, given, 0);
    Value asked = out.select(negative, out.binary(SUB, ZERO, given), given);
    Value tooMany = out.compare(UGT, out.binary(ADD, total, asked), CallHistory.MOST_CALLS);
    Value times =
        out.select(out.binary(OR, out.compare(EQ, asked, 0), tooMany), number(Type.I32, 1), asked);
    Value.Register round = out.register(Type.I32);
    repetition =
        new Repetition(round, times, out.binary(AND, negative, out.compare(UGT, times, 1)));
    int head = startLoop(List.of(round));
    int end = out.newBlock();
    out.leaveIf(out.compare(UGE, round, times), end);
    body.run();
    endLoop(head, round, end);
    repetition = null;
    return out.binary(ADD, total, times);
  }

  private void makeCall(Value call, List<Action.Choice> choices, Value used) {
    List<Terminator.SwitchCase> cases = new ArrayList<>();
    for (int i = 0; i < choices.size(); i++) {
      if (!choices.get(i).actions().isEmpty()) {
        cases.add(new Terminator.SwitchCase(BigInteger.valueOf(i + 1L), out.newBlock()));
      }
    }
    int after = out.newBlock();
    out.end(new Terminator.Switch(call, cases, after, out.where));
    for (Terminator.SwitchCase each : cases) {
      int index = each.value().intValue() - 1;
      out.moveTo(each.target());
      if (choices.get(index).once()) {
        Value bit = number(CHOICES, 1L << index);
        Value before = out.load(CHOICES, used);
        out.leaveIf(out.compare(NE, out.binary(AND, before, bit), 0), after);
        out.store(out.binary(OR, before, bit), used);
      }
      write(choices.get(index).actions());
      out.jump(after);
    }
    out.moveTo(after);
  }

  /** Returns the head of a loop whose variables start at 0. */
  private int startLoop(List<Value.Register> variables) {
    int head = out.newBlock();
    variables.forEach(each -> out.pass(head, each, ZERO));
    out.jump(head);
    out.moveTo(head);
    return head;
  }

  private void endLoop(int head, Value.Register counter, int end) {
    out.pass(head, counter, out.plus(counter, 1));
    out.jump(head);
    out.moveTo(end);
  }
}
