package org.farkas.exec.machine;

import java.math.BigInteger;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.farkas.exec.library.LibraryNames;
import org.farkas.exec.library.LibraryResults;
import org.farkas.exec.library.LibraryVariables;
import org.farkas.exec.library.StreamFunctions;
import org.farkas.exec.memory.MemoryObject;
import org.farkas.exec.memory.ValueSlot;
import org.farkas.expr.Footprints;
import org.farkas.expr.Term;
import org.farkas.expr.eval.Assignment;
import org.farkas.ir.Type;
import org.farkas.source.CType;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.PointerTarget;
import org.farkas.testcase.ScalarCell;
import org.farkas.testcase.ShapeOptions;
import org.farkas.testcase.StubCall;
import org.farkas.testcase.StubNames;

/**
 * Functions without source: each call's result, and what it writes through its pointers to
 * complete, non-const objects, are inputs.
 */
final class Stubs {
  /**
   * In instructions: what a call takes of the time in which a loop without end that makes one is
   * cut.
   */
  private static final long COST_OF_A_CALL = 100;

  /** In instructions, for each byte that a call makes an input: its variable takes memory. */
  private static final long COST_OF_A_BYTE = 10;

  private static final int MAX_CLEARED_BYTES = 32;

  private final Execution x;
  private final Pointers pointers;
  private final AccessChecks checks;
  private final InputMemory inputMemory;
  private final StubObjects objects;
  private final UnknownEffects effects;
  private final StubOutputs written;
  private final EqualResults equalResults;
  private final FunctionsOfInputs functions;
  private final UnmodelledCalls unmodelled;

  Stubs(Execution x, Pointers pointers, AccessChecks checks, InputMemory inputMemory) {
    this.x = x;
    this.pointers = pointers;
    this.checks = checks;
    this.inputMemory = inputMemory;
    this.objects = new StubObjects(x.program);
    this.effects = new UnknownEffects(x, pointers);
    this.written = new StubOutputs(x, pointers, objects, effects);
    this.equalResults = new EqualResults(x);
    this.functions = new FunctionsOfInputs(x);
    this.unmodelled = new UnmodelledCalls(x, pointers, checks);
  }

  void call(String name, Op.Call op) {
    x.state.count(COST_OF_A_CALL);
    x.state.inputState().observed().ifPresent(each -> each.called(name, objects.typeOf(name), op));
    if (x.state.placeSaved() && !effects.ofLibrary(name)) {
      x.decisions.presume(
          "%s does not jump back to where setjmp was called"
              .formatted(StubNames.isPointerStub(name) ? "a function of the inputs" : name + "()"));
    }
    if (x.program.neverReturns(name)) {
      throw Interruption.end(new PathEnd.Exited(0));
    }
    CType.Function type =
        objects
            .typeOf(name)
            .orElseThrow(() -> x.unsupported("function '" + name + "' has no source"));
    functions.called(name, type, op);
    if (LibraryResults.fromEnvironment(name) && effects.ofLibrary(name) && environment(op)) {
      return;
    }
    if (effects.ofLibrary(name)) {
      unmodelled.requireArguments(name, op);
      for (String variable : LibraryVariables.setBy(name, x.program.module())) {
        x.decisions.presume(
            "%s() does not change %s".formatted(LibraryNames.spelled(name), variable));
      }
    }
    boolean hidden = type.result() instanceof CType.Record && op.result() < 0;
    List<Optional<StubBuffers.Extent>> targets = written.resolve(name, type, op, hidden ? 1 : 0);
    List<UnknownEffects.Place> unknown = effects.of(name, type, op, hidden ? 1 : 0, targets);
    if (hidden) {
      int operand = pointers.resolve(op.arguments()[0], true);
      checks.check(x.bits(operand), x.reference(operand), type.result().sizeBytes(), true);
    }
    Optional<EqualResults.Question> repeated = equalResults.asked(name, op);
    if (x.state.inputState().concrete().isPresent()) {
      concrete(name, type, op, targets, hidden);
    } else {
      symbolic(name, type, op, targets, hidden);
    }
    effects.happen(unknown);
    repeated.ifPresent(question -> equalResults.answered(question, op));
  }

  /** Gives the value of an environment variable that is an input; whether it is one. */
  private boolean environment(Op.Call op) {
    int operand = pointers.resolve(op.arguments()[0], true);
    Optional<String> variable = ConstantText.of(x, operand);
    InputState inputs = x.state.inputState();
    for (int id = 0; variable.isPresent() && id < inputs.objects().size(); id++) {
      if (inputs.input(id).origin().equals(new InputObject.EnvironmentVariable(variable.get()))) {
        if (inputs.callCounts().keySet().stream().anyMatch(LibraryResults::changesEnvironment)
            || LibraryVariables.namesEnvironment(x.program.module())) {
          x.decisions.presume("the program does not change its environment");
        }
        deliver(inputs.objects().get(id), inputs.input(id).elementType(), op, false);
        return true;
      }
    }
    return false;
  }

  private void symbolic(
      String name,
      CType.Function type,
      Op.Call op,
      List<Optional<StubBuffers.Extent>> targets,
      boolean hidden) {
    InputState inputs = x.state.inputState();
    int call = inputs.callsOf(name);
    Optional<Integer> result = Optional.empty();
    if (!(type.result() instanceof CType.Void)) {
      result = Optional.of(inputs.nextId());
      make(objects.result(name, call, type.result(), inputs, givesInput(name, op)));
      limit(name, inputs.input(result.get()));
      deliver(inputs.objects().get(result.get()), type.result(), op, hidden);
    }
    TreeMap<Integer, Integer> outputs = new TreeMap<>();
    for (int i = 0; i < targets.size(); i++) {
      if (targets.get(i).isEmpty()) {
        continue;
      }
      StubBuffers.Extent extent = targets.get(i).get();
      if (writesResult(name, i)) {
        write(inputs.objects().get(result.orElseThrow()), extent.operand());
        continue;
      }
      int id = inputs.nextId();
      make(objects.output(name, call, i, extent, inputs));
      write(inputs.objects().get(id), extent.operand());
      outputs.put(i, id);
    }
    inputs.addCall(new StubCall(name, call, result, outputs));
  }

  private boolean givesInput(String name, Op.Call op) {
    Optional<String> mode =
        StreamFunctions.opens(name) && op.arguments().length > 1
            ? ConstantText.of(x, pointers.resolve(op.arguments()[1], false))
            : Optional.empty();
    return StreamFunctions.givesInput(name, mode);
  }

  /** Takes for granted what C says of a result. */
  private void limit(String name, InputObject result) {
    Optional<LibraryResults.Range> range = LibraryResults.range(name);
    if (range.isEmpty() || !effects.ofLibrary(name)) {
      return;
    }
    Term number = InputMemory.variable(x.terms, result.id(), ScalarCell.of(result).getFirst());
    Term within = range.get().holds(x.terms, number);
    if (!x.manyPaths() && !x.state.evaluator().holds(within)) {
      // Nothing on the path looks at it yet.
      Assignment zero = new Assignment(Map.of(number, BigInteger.ZERO), Map.of());
      x.state.adopt(x.state.model().overriddenBy(zero));
    }
    x.state.extend(within, Optional.empty());
  }

  /** Makes new objects, the first one with what its pointers lead to. */
  private void make(List<InputObject> fresh) {
    InputState inputs = x.state.inputState();
    PathCondition known = x.state.path();
    inputs.addDynamic(
        fresh, fresh.stream().map(object -> inputMemory.allocate(x.state, object)).toList());
    for (InputObject object : fresh) {
      x.state.count(COST_OF_A_BYTE * object.sizeBytes());
      inputMemory.makeSymbolic(
          x.state, object, inputs.objects().get(object.id()), ShapeOptions.DEFAULT);
    }
    fitModel(known);
  }

  /**
   * A model may have values for the variables of new objects: from another path, on which their
   * numbers were those of other objects, or from a query without their constraints. Where these
   * values violate a constraint, they are reset; nothing on this path looks at them yet.
   *
   * @param known the path before the objects were made
   */
  private void fitModel(PathCondition known) {
    if (x.manyPaths()) {
      return;
    }
    for (PathConstraint constraint : x.state.path().behind(known).orElseThrow()) {
      if (!x.state.evaluator().holds(constraint.term())) {
        Assignment zeros =
            Assignment.EMPTY.restrictedTo(new Footprints().variables(List.of(constraint.term())));
        x.state.adopt(x.state.model().overriddenBy(zeros));
      }
    }
  }

  private void deliver(MemoryObject result, CType type, Op.Call op, boolean hidden) {
    if (hidden) {
      int target = op.arguments()[0];
      x.access.copy(
          x.memory(),
          result,
          0,
          (MemoryObject) x.reference(target),
          (int) x.bits(target),
          (int) type.sizeBytes());
    } else if (op.result() >= 0) {
      new UnitEntry(x).load(x.state, result, 0, op.resultType(), x.slot);
      x.set(op.result(), x.slot);
    }
  }

  private void write(MemoryObject output, int target) {
    if (output.sizeBytes() > ((MemoryObject) x.reference(target)).sizeBytes() - x.bits(target)) {
      throw noRoom();
    }
    x.sharing.accessed((MemoryObject) x.reference(target), true);
    x.access.copy(
        x.memory(),
        output,
        0,
        (MemoryObject) x.reference(target),
        (int) x.bits(target),
        (int) output.sizeBytes());
  }

  private void concrete(
      String name,
      CType.Function type,
      Op.Call op,
      List<Optional<StubBuffers.Extent>> targets,
      boolean hidden) {
    Stops.atStubCall(x, name);
    InputState inputs = x.state.inputState();
    Optional<StubCall> call = inputs.nextPlanned(name);
    inputs.countCall(name);
    for (Optional<StubBuffers.Extent> target : targets) {
      target.ifPresent(output -> inputs.loopOutputs().passed(x, name, output, call.isPresent()));
    }
    Optional<MemoryObject> result =
        call.flatMap(StubCall::result).map(id -> inputs.objects().get(id));
    if (call.isPresent()) {
      requireUse(name, op, call.get());
    }
    if (result.isPresent()) {
      requireLimit(name, call.flatMap(StubCall::result).orElseThrow());
      deliver(result.get(), type.result(), op, hidden);
    } else if (hidden) {
      int target = op.arguments()[0];
      x.access.fill(
          x.memory(),
          (MemoryObject) x.reference(target),
          (int) x.bits(target),
          (int) type.result().sizeBytes(),
          (byte) 0);
    } else if (op.result() >= 0) {
      zero(name, op);
    }
    if (!targets.isEmpty() && targets.getFirst().isPresent() && writesResult(name, 0)) {
      write(
          result.orElseGet(() -> zeros(type.result().sizeBytes())),
          targets.getFirst().get().operand());
    } else if (call.isPresent()) {
      call.get()
          .outputs()
          .forEach(
              (parameter, id) -> {
                if (targets.get(parameter).isPresent()) {
                  write(inputs.objects().get(id), targets.get(parameter).get().operand());
                } else {
                  requireNone(op.arguments()[(hidden ? 1 : 0) + parameter]);
                }
              });
    } else {
      // The stub of the test writes nothing, which the function that it stands for may well do.
      Map<Integer, StubBuffers.Extent> unset = new TreeMap<>();
      Map<Integer, StubBuffers.Extent> cleared = new TreeMap<>();
      for (int i = 0; i < targets.size(); i++) {
        Optional<UnknownEffects.Place> place =
            targets.get(i).flatMap(target -> effects.unset(name, target.operand()));
        if (place.isPresent()) {
          unset.put(i, targets.get(i).orElseThrow());
          effects.happen(List.of(place.get()));
        } else if (x.accessed != null && targets.get(i).filter(this::holdsZeros).isPresent()) {
          // Writing zeros there changes nothing, and gives strengthening values to vary.
          cleared.put(i, targets.get(i).orElseThrow());
        }
      }
      inputs
          .unplanned()
          .add(
              name,
              inputs.callsOf(name) - 1,
              objects.typed(name, type.result()),
              unset,
              cleared,
              objects.room(inputs).members());
    }
  }

  /** Whether an output is a few numbers in a local variable that the caller has cleared. */
  private boolean holdsZeros(StubBuffers.Extent output) {
    if (!(output.element() instanceof CType.Int)
        || output.bytes() > MAX_CLEARED_BYTES
        || !(x.reference(output.operand()) instanceof MemoryObject object)
        || object.kind() != MemoryObject.Kind.STACK) {
      return false;
    }
    ValueSlot pointer = new ValueSlot();
    pointer.set(x.bits(output.operand()), object);
    return new Snapshots(x, x.state)
        .pointee(pointer, (int) output.bytes())
        .filter(it -> it.knownBytes(0) == output.bytes())
        .filter(it -> BitSet.valueOf(it.value().bytes()).isEmpty())
        .isPresent();
  }

  /** What a test plans to be written is written, unless there is no place for it: NULL. */
  private void requireNone(int operand) {
    Object reference = x.reference(operand);
    boolean none = reference instanceof MemoryObject object && !object.hasContents();
    if (!none) {
      throw noRoom();
    }
  }

  private Interruption noRoom() {
    return x.unsupported("a stub that writes beyond the end of a buffer");
  }

  private void requireLimit(String name, int result) {
    Optional<LibraryResults.Range> range = LibraryResults.range(name);
    if (range.isPresent() && effects.ofLibrary(name)) {
      ObjectValue value = x.state.inputState().concrete().orElseThrow().values().get(result);
      int width = 8 * value.sizeBytes();
      if (!range.get().contains(value.bits(0, width), width)) {
        throw x.unsupported(
            "a number that %s() does not return".formatted(LibraryNames.spelled(name)));
      }
    }
  }

  /** Requires that what can be read from a stream is an input if it is opened for that only. */
  private void requireUse(String name, Op.Call op, StubCall call) {
    InputVector inputs = x.state.inputState().concrete().orElseThrow();
    boolean reading = givesInput(name, op);
    for (int id : call.result().stream().toList()) {
      for (PointerTarget target : inputs.values().get(id).pointers().values()) {
        if (target instanceof PointerTarget.Into into) {
          InputObject stream = inputs.object(into.object());
          if (stream.isStream() && !reading
              || CType.Opaque.isStream(stream.elementType()) && reading) {
            throw x.unsupported(
                "a stream of the inputs, given by %s() for %s"
                    .formatted(LibraryNames.spelled(name), reading ? "reading" : "writing"));
          }
        }
      }
    }
  }

  /** Whether a function of the C library writes what it returns through a parameter. */
  private boolean writesResult(String name, int parameter) {
    return parameter == 0 && LibraryResults.writtenToo(name) && effects.ofLibrary(name);
  }

  /** What calls behind the last given one return: NULL is a guess, as where one is given. */
  private void zero(String name, Op.Call op) {
    if (op.resultType() instanceof Type.Pointer && !StreamFunctions.opens(name)) {
      int call = x.state.inputState().callsOf(name) - 1;
      String path = StubObjects.nameOfResult(name, call);
      x.set(op.result(), 0, MemoryObject.absolute(Optional.of(path)));
      return;
    }
    new UnitEntry(x).load(x.state, zeros(64), 0, op.resultType(), x.slot);
    x.set(op.result(), x.slot);
  }

  /** Zeros, which nobody writes to: one object for all calls, of which there may be millions. */
  private MemoryObject zeros(long size) {
    return x.state
        .inputState()
        .zeros(
            size,
            () ->
                x.memory()
                    .allocate(
                        MemoryObject.builder(MemoryObject.Kind.INPUT, "a stub's result").align(16),
                        new byte[Math.toIntExact(size)]));
  }
}
