package org.farkas.exec.machine;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.farkas.exec.memory.MemoryObject;
import org.farkas.exec.memory.ValueSlot;
import org.farkas.exec.observe.Observation;
import org.farkas.source.CType;
import org.farkas.source.Constructor;
import org.farkas.source.Destructors;
import org.farkas.source.FunctionInfo;
import org.farkas.testcase.InputObject;
import org.jspecify.annotations.NullMarked;

/** Finds the destroy functions with which a test can end, by running them after its call. */
@NullMarked
final class Destructions {
  private static final long MAX_INSTRUCTIONS = 200_000;

  private final Execution x;
  private final Interpreter interpreter;
  private final List<Observation.Destruction> found = new ArrayList<>();
  private State state;

  Destructions(Execution x, Interpreter interpreter, State returned) {
    this.x = x;
    this.interpreter = interpreter;
    this.state = returned;
  }

  /** For the structures that the set-up or the unit has constructed; the newest is first. */
  List<Observation.Destruction> all() {
    InputState inputs = state.inputState();
    FunctionInfo unit = x.program.function(inputs.layout().kind().unit()).orElse(null);
    if (unit == null || unit.cpp().isPresent() || inputs.layout().kind().calls() > 1) {
      return found;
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
    return found;
  }

  private void destroy(CType type, ValueSlot address, Optional<Integer> holder, boolean onHeap) {
    if (!(address.reference instanceof MemoryObject object)
        || (onHeap && object.kind() != MemoryObject.Kind.HEAP)
        || state.memory().find(object) == null) {
      return;
    }
    for (FunctionInfo function : Destructors.of(type, x.program.source())) {
      if (x.program.callee(function.name()) instanceof Callee.Defined callee) {
        State after = state.copy();
        after.inputState().endObservation();
        after.pop();
        Frame frame = after.push(callee.code());
        frame.bits[0] = address.bits;
        frame.references[0] = object;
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

  /** They are variables of the test, which must not be freed. */
  private boolean keepsInputs(State after) {
    return state.inputState().objects().stream()
        .allMatch(it -> state.memory().find(it) == null || after.memory().find(it) != null);
  }
}
