package org.farkas.exec.machine;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.farkas.exec.memory.MemoryObject;
import org.farkas.exec.memory.ValueSlot;
import org.farkas.exec.observe.Observation;
import org.farkas.ir.Function;
import org.farkas.ir.Instruction;
import org.farkas.ir.Value;
import org.farkas.source.CType;
import org.farkas.source.FunctionInfo;
import org.farkas.source.entries.Constructor;
import org.farkas.source.entries.Destructors;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.UsedMembers;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the getters and destroy functions with which a test can end, by running them after its
 * call.
 */
@NullMarked
final class HandleCalls {
  private static final long MAX_INSTRUCTIONS = 200_000;
  private static final int MAX_ANSWERS = 3;

  private final Execution x;
  private final Interpreter interpreter;
  private final List<Observation.Destruction> found = new ArrayList<>();
  private final List<Observation.Answer> answers = new ArrayList<>();
  private final State returned;

  /** The state after the set-up, if there is one. */
  private final Optional<State> start;

  private State state;

  HandleCalls(Execution x, Interpreter interpreter, State returned, Optional<State> start) {
    this.returned = returned;
    this.start = start;
    this.x = x;
    this.interpreter = interpreter;
    this.state = returned;
  }

  /** For the structures that the set-up or the unit has constructed; the newest is first. */
  Observation.Handles all() {
    InputState inputs = state.inputState();
    FunctionInfo unit = x.program.function(inputs.layout().kind().unit()).orElse(null);
    if (unit == null || unit.cpp().isPresent() || inputs.layout().kind().calls() > 1) {
      return new Observation.Handles(answers, found);
    }
    // A copy of a structure is no constructor, but the caller owns it too.
    boolean makes = Constructor.makes(unit);
    if (makes && unit.type().result() instanceof CType.Pointer pointer) {
      destroy(pointer.pointee(), state.returned(), Optional.empty(), true);
    }
    Optional<InputObject.Origin> initialised =
        Constructor.of(unit).map(it -> new InputObject.Pointee(it.position(), 0));
    for (InputObject object : inputs.layout().objects().reversed()) {
      MemoryObject memory = inputs.objects().get(object.id());
      ValueSlot address = new ValueSlot();
      address.set(0, memory);
      boolean argument =
          object.origin() instanceof InputObject.Pointee(int owner, long _)
              && owner < unit.parameters().size();
      if (state.memory().find(memory) == null) {
        continue;
      }
      if (object.elementType() instanceof CType.Pointer pointer) {
        if ((object.isBlank() || (makes && argument))
            && x.access.pointerAt(state.memory(), memory, 0, address)) {
          destroy(pointer.pointee(), address, Optional.of(object.id()), true);
        }
      } else if (!Destructors.mayEnd(unit)
          && (object.isBlank()
              || (initialised.equals(Optional.of(object.origin()))
                  && state.memory().heapObjects() > 0))) {
        destroy(object.elementType(), address, Optional.of(object.id()), false);
      }
    }
    return new Observation.Handles(answers, found);
  }

  private void destroy(CType type, ValueSlot address, Optional<Integer> holder, boolean onHeap) {
    if (!(address.reference instanceof MemoryObject object)
        || (onHeap && object.kind() != MemoryObject.Kind.HEAP)
        || state.memory().find(object) == null) {
      return;
    }
    if (onHeap && type instanceof CType.Record record) {
      ask(record, address, holder);
    }
    for (FunctionInfo function : Destructors.of(type, x.program.source())) {
      if (x.program.callee(function.name()) instanceof Callee.Defined callee) {
        State after = entering(state, callee, address);
        if (interpreter.run(after, MAX_INSTRUCTIONS) instanceof StepResult.Ended(PathEnd.Returned _)
            && keepsInputs(after)
            && (after.memory().heapObjects() < state.memory().heapObjects()
                || (Destructors.contains(function)
                    && !Constructor.isNamed(function, Set.of("free"))))) {
          state = after;
          found.add(
              new Observation.Destruction(function.name(), holder, after.memory().heapObjects()));
          return;
        }
      }
    }
  }

  private static State entering(State before, Callee.Defined callee, ValueSlot address) {
    State call = before.copy();
    call.inputState().endObservation();
    call.pop();
    Frame frame = call.push(callee.code());
    frame.bits[0] = address.bits;
    frame.references[0] = address.reference;
    return call;
  }

  /** Adds the answers that the call under test has changed; for a new structure, the first few. */
  private void ask(CType.Record type, ValueSlot address, Optional<Integer> holder) {
    for (FunctionInfo getter : x.program.source().functions()) {
      Optional<Long> now =
          answers.size() < MAX_ANSWERS && isGetter(getter, type)
              ? answer(returned, getter, address)
              : Optional.empty();
      if (now.isPresent() && !now.equals(start.flatMap(it -> answer(it, getter, address)))) {
        Set<String> named =
            UsedMembers.of(x.program.source(), Set.of(getter.name())).names().orElse(Set.of());
        int bytes = (int) getter.type().result().sizeBytes();
        answers.add(
            new Observation.Answer(
                getter,
                holder,
                ObjectValue.zero(bytes).withBits(0, bytes * Byte.SIZE, now.get()),
                type.fields().stream()
                    .filter(
                        it ->
                            named.equals(Set.of(it.name()))
                                && it.type().equals(getter.type().result()))
                    .findFirst()));
      }
    }
  }

  /** Whether a public function of the file gives a number for a structure, and has no effect. */
  private boolean isGetter(FunctionInfo function, CType.Record type) {
    return function.defined()
        && !function.fileLocal()
        && function.passedAsWritten()
        && function.type().result().isInteger()
        && function.type().parameters().size() == 1
        && function.type().parameters().getFirst() instanceof CType.Pointer pointer
        && pointer.pointee().equals(type)
        && Stream.ofNullable(x.program.module().functions().get(function.name()))
            .flatMap(Function::instructions)
            .noneMatch(
                it ->
                    it instanceof Instruction.Store
                        || (it instanceof Instruction.Call call
                            && !(call.callee() instanceof Value.FunctionAddress(String name)
                                && name.startsWith("__farkas"))));
  }

  private Optional<Long> answer(State before, FunctionInfo getter, ValueSlot address) {
    if (!(x.program.callee(getter.name()) instanceof Callee.Defined callee)
        || before.memory().find((MemoryObject) address.reference) == null) {
      return Optional.empty();
    }
    State call = entering(before, callee, address);
    return interpreter.run(call, MAX_INSTRUCTIONS) instanceof StepResult.Ended(PathEnd.Returned _)
            && call.returned().reference == null
        ? Optional.of(call.returned().bits)
        : Optional.empty();
  }

  /** They are variables of the test, which must not be freed. */
  private boolean keepsInputs(State after) {
    return state.inputState().objects().stream()
        .allMatch(it -> state.memory().find(it) == null || after.memory().find(it) != null);
  }
}
