package org.farkas.search.confirm;

import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.farkas.base.SourceSpan;
import org.farkas.ir.Function;
import org.farkas.ir.Instruction;
import org.farkas.ir.Instruction.BinaryOperator;
import org.farkas.ir.Type;
import org.farkas.ir.Value;
import org.farkas.search.UnitTask;
import org.farkas.source.EntryKind;
import org.farkas.source.FunctionInfo;
import org.jspecify.annotations.NullMarked;

/** Finds out whether a division is by a parameter of the unit, as its caller has passed it. */
@NullMarked
record Divisors(UnitTask task) {
  private static final int MAX_CALLS_DEEP = 3;
  private static final Set<BinaryOperator> DIVISIONS =
      EnumSet.of(
          BinaryOperator.UDIV, BinaryOperator.SDIV, BinaryOperator.UREM, BinaryOperator.SREM);

  /** The name of that parameter. */
  Optional<String> parameterAt(SourceSpan where) {
    return common(
        functions()
            .flatMap(
                function ->
                    function
                        .instructions()
                        .flatMap(
                            it ->
                                it instanceof Instruction.Binary division
                                        && it.where().equals(where)
                                        && DIVISIONS.contains(division.operator())
                                    ? Stream.of(parameter(function, division.right(), 0))
                                    : Stream.empty())));
  }

  private Optional<String> parameter(Function function, Value value, int depth) {
    if (!(value instanceof Value.Register register) || depth > MAX_CALLS_DEEP) {
      return Optional.empty();
    }
    if (function.definitions().get(register.index()) instanceof Instruction.Convert it
        && it.operand().type() instanceof Type.Int from
        && it.result().type() instanceof Type.Int to
        && from.bits() <= to.bits()) {
      return parameter(function, it.operand(), depth);
    }
    int position = function.parameters().indexOf(register);
    FunctionInfo unit =
        task.source().function(EntryKind.of(task.function().name()).unit()).orElseThrow();
    if (position < 0) {
      return Optional.empty();
    }
    if (unit.cpp().isEmpty()
        ? function.name().equals(unit.name())
        : function.where().line() == unit.where().line()
            && function.where().file().equals(unit.where().file())) {
      return Optional.of(register.name());
    }
    return common(
        functions()
            .flatMap(
                caller ->
                    caller
                        .instructions()
                        .flatMap(
                            it ->
                                it instanceof Instruction.Call call
                                        && call.callee()
                                            .equals(new Value.FunctionAddress(function.name()))
                                        && position < call.arguments().size()
                                    ? Stream.of(
                                        parameter(
                                            caller, call.arguments().get(position), depth + 1))
                                    : Stream.empty())));
  }

  private static Optional<String> common(Stream<Optional<String>> names) {
    return names
        .reduce((one, other) -> one.equals(other) ? one : Optional.empty())
        .orElse(Optional.empty());
  }

  private Stream<Function> functions() {
    return task.functions().stream()
        .flatMap(it -> Stream.ofNullable(task.module().functions().get(it)));
  }
}
