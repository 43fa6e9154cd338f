package org.farkas.app.project.summaries;

import static org.farkas.source.stubs.StubSummary.ABSENT;
import static org.farkas.source.stubs.StubSummary.RESULT;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.ir.Instruction;
import org.farkas.ir.Type;
import org.farkas.ir.Value;
import org.farkas.source.stubs.StubSummary.Fact;
import org.farkas.source.stubs.StubSummary.PointsInto;
import org.jspecify.annotations.NullMarked;

/** Finds the pointers that a function sets into the memory of its caller. */
@NullMarked
record PointerFacts(FunctionFlow flow, CallSummaries calls) {
  Stream<Fact> all() {
    Stream<PointsInto> result =
        flow.function.result() instanceof Type.Pointer
            ? buffer(flow.results(), ABSENT).map(each -> new PointsInto(RESULT, each)).stream()
            : Stream.empty();
    return Stream.<Fact>concat(
        result, flow.function.parameters().stream().flatMap(each -> written(each).stream()));
  }

  private Optional<PointsInto> written(Value.Register output) {
    int index = output.index();
    List<Value> stored =
        flow.all(Instruction.Store.class)
            .filter(store -> store.address().equals(output))
            .map(Instruction.Store::value)
            .filter(value -> !FunctionFlow.isZero(value))
            .toList();
    if (!stored.isEmpty()) {
      return buffer(stored, index).map(each -> new PointsInto(index, each));
    }
    return flow.all(Instruction.Call.class)
        .filter(
            call -> {
              int at = call.arguments().indexOf(output);
              return at >= 0 && calls.of(call, flow).facts().contains(new PointsInto(at, at));
            })
        .findFirst()
        .map(_ -> new PointsInto(index, index));
  }

  /** The one parameter into which all of some pointers point, or through which they were loaded. */
  private Optional<Integer> buffer(List<Value> pointers, int cursor) {
    List<Integer> buffers =
        pointers.stream()
            .flatMap(each -> flow.sources(each, this::advanced).stream())
            .filter(each -> !FunctionFlow.isZero(each))
            .map(
                each ->
                    flow.definition(each).orElse(null) instanceof Instruction.Load load
                            && flow.parameter(load.address()) == cursor
                        ? cursor
                        : flow.parameter(each))
            .distinct()
            .toList();
    return buffers.size() == 1
            && buffers.getFirst() != ABSENT
            && pointers.getFirst().type() instanceof Type.Pointer
        ? Optional.of(buffers.getFirst())
        : Optional.empty();
  }

  private Stream<Value> advanced(Instruction instruction) {
    return switch (instruction) {
      case Instruction.PointerAdd add -> Stream.of(add.base());
      case Instruction.Call call ->
          calls
              .of(call, flow)
              .all(PointsInto.class)
              .filter(each -> each.pointer() == RESULT && each.buffer() < call.arguments().size())
              .map(each -> call.arguments().get(each.buffer()));
      default -> Stream.empty();
    };
  }

  /** A member at one offset of a structure is set to the address at another. */
  record SelfPointer(long member, long target) {}

  /** Those that the function and its callees set in the structure that some values point to. */
  Stream<SelfPointer> selfPointers(List<Value> structure, int depth) {
    Stream<SelfPointer> own =
        flow.all(Instruction.Store.class)
            .filter(store -> structure.contains(flow.place(store.address()).base()))
            .flatMap(
                store ->
                    flow.sources(store.value(), this::indexed).stream()
                        .map(flow::place)
                        .filter(target -> structure.contains(target.base()))
                        .map(
                            it ->
                                new SelfPointer(
                                    flow.place(store.address()).offset(), it.offset())));
    Stream<SelfPointer> called =
        flow.all(Instruction.Call.class)
            .filter(_ -> depth > 0)
            .flatMap(
                call ->
                    IntStream.range(0, call.arguments().size())
                        .filter(i -> structure.contains(call.arguments().get(i)))
                        .boxed()
                        .flatMap(i -> selfPointers(call, i, depth - 1)));
    return Stream.concat(own, called);
  }

  private Stream<SelfPointer> selfPointers(Instruction.Call call, int argument, int depth) {
    return calls.target(call, flow).flatMap(calls::flow).stream()
        .filter(callee -> argument < callee.function.parameters().size())
        .flatMap(
            callee ->
                new PointerFacts(callee, calls)
                    .selfPointers(List.of(callee.function.parameters().get(argument)), depth));
  }

  private Stream<Value> indexed(Instruction instruction) {
    return instruction instanceof Instruction.PointerAdd add && !add.indices().isEmpty()
        ? Stream.of(add.base())
        : Stream.empty();
  }
}
