package org.farkas.exec.machine;

import static org.farkas.source.stubs.StubSummary.RESULT;

import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.farkas.exec.library.StreamFunctions;
import org.farkas.exec.memory.MemoryObject;
import org.farkas.exec.memory.ValueSlot;
import org.farkas.expr.Term;
import org.farkas.ir.Type;
import org.farkas.source.CType;
import org.farkas.source.stubs.StubSummary.DerivedPointer;
import org.farkas.source.stubs.StubSummary.FailsAssertion;
import org.farkas.source.stubs.StubSummary.OnlyReads;
import org.farkas.source.stubs.StubSummary.PointsInto;
import org.farkas.source.stubs.StubSummary.Releases;
import org.farkas.testcase.StubCall;
import org.jspecify.annotations.NullMarked;

/** The stub calls of a run on given inputs: they do what the inputs plan, or nothing. */
@NullMarked
final class ConcreteStubs {
  private static final int MAX_CLEARED_BYTES = 32;
  private static final int MANY_CALLS = 500;

  /** In instructions, for each unplanned call of a stub after its first {@link #MANY_CALLS}. */
  private static final long COST_OF_A_LATE_CALL = 300;

  private final Execution x;
  private final StubObjects objects;
  private final UnknownEffects effects;
  private final StubOutputs written;
  private final LibraryStubs library;
  private final DerivedPointers derived;
  private final StubRules rules;

  ConcreteStubs(
      Execution x,
      StubObjects objects,
      UnknownEffects effects,
      StubOutputs written,
      LibraryStubs library,
      DerivedPointers derived) {
    this.x = x;
    this.objects = objects;
    this.effects = effects;
    this.written = written;
    this.library = library;
    this.derived = derived;
    this.rules = new StubRules(x);
  }

  void call(
      StubSite site,
      List<Optional<StubBuffers.Extent>> targets,
      SortedMap<Integer, DerivedPointer> offsets) {
    String name = site.name();
    Op.Call op = site.op();
    InputState inputs = x.state.inputState();
    Optional<StubCall> call = inputs.nextPlanned(name);
    inputs.countCall(name);
    for (Optional<StubBuffers.Extent> target : targets) {
      target.ifPresent(output -> inputs.loopOutputs().passed(x, name, output, call.isPresent()));
    }
    Optional<MemoryObject> result =
        call.flatMap(StubCall::result).map(id -> inputs.objects().get(id));
    call.ifPresent(each -> library.requireUse(name, op, each));
    long resultBytes = site.type().result().sizeBytes();
    if (result.isPresent()) {
      library.requireLimit(name, call.flatMap(StubCall::result).orElseThrow());
      written.deliver(result.get(), site);
    } else if (site.hidden()) {
      int target = op.arguments()[0];
      x.access.fill(
          x.memory(),
          (MemoryObject) x.reference(target),
          (int) x.bits(target),
          (int) resultBytes,
          (byte) 0);
    } else if (op.result() >= 0) {
      zero(name, op);
    }
    if (!targets.isEmpty() && targets.getFirst().isPresent() && library.writesResult(name, 0)) {
      written.write(result.orElseGet(() -> zeros(resultBytes)), targets.getFirst().get().operand());
    } else if (call.isPresent()) {
      follow(site, call.get(), targets, offsets);
    } else if (inputs.callsOf(name) <= MANY_CALLS) {
      noteUnplanned(site, targets, offsets);
    } else {
      // The run is probably endless, and should reach its limit soon.
      x.state.count(COST_OF_A_LATE_CALL);
      targets.stream()
          .flatMap(Optional::stream)
          .flatMap(target -> effects.unset(name, target.operand()).stream())
          .forEach(place -> effects.happen(List.of(place)));
    }
  }

  private void follow(
      StubSite site,
      StubCall call,
      List<Optional<StubBuffers.Extent>> targets,
      SortedMap<Integer, DerivedPointer> offsets) {
    InputState inputs = x.state.inputState();
    call.outputs()
        .tailMap(0)
        .forEach(
            (parameter, id) -> {
              if (parameter >= targets.size()) {
                throw x.unsupported("a stub that writes through an argument that it does not get");
              }
              targets
                  .get(parameter)
                  .ifPresentOrElse(
                      target -> {
                        rules.length(
                            site, parameter, target, inputs.objects().get(id), Optional.empty());
                        written.write(inputs.objects().get(id), target.operand());
                      },
                      () -> written.requireNone(site.argument(parameter)));
              if (site.summary().has(new OnlyReads(parameter))) {
                rules.violated(site, "not write through argument " + (parameter + 1));
              }
            });
    call.outputs()
        .headMap(0)
        .forEach(
            (key, id) -> {
              long value = inputs.concrete().orElseThrow().values().get(id).bits(0, Integer.SIZE);
              useNumber(site, offsets, key, x.terms.constant(Integer.SIZE, value));
            });
    offsets.forEach(
        (key, fact) -> {
          if (fact instanceof PointsInto(int place, int _)
              && !call.outputs().containsKey(key)
              && (place == RESULT
                  ? Pointers.object(x.reference(site.op().result())).hasContents()
                  : call.outputs().containsKey(place))) {
            rules.violated(site, "give a pointer into its buffer");
          }
        });
    if (site.summary().acts()) {
      rules.violated(
          site,
          site.summary().has(new FailsAssertion())
              ? "not return"
              : site.summary().first(Releases.class).isPresent()
                  ? "free its argument"
                  : "return NULL or a new block of the requested size");
    }
    rules.result(site, Optional.empty());
    for (int i = 0; i < targets.size(); i++) {
      if (targets.get(i).isPresent()) {
        rules.output(site, i, targets.get(i).get(), Optional.empty());
      }
    }
  }

  /** Uses an output with a negative key, after the others. Symbolic runs do the same. */
  void useNumber(StubSite site, Map<Integer, DerivedPointer> offsets, int key, Term value) {
    DerivedPointer fact = offsets.get(key);
    if (key == StubCall.ERRNO) {
      rules.errorNumber(site, value);
      new ErrorNumber(x).set(value);
    } else if (fact != null) {
      derived.set(site, fact, value);
    } else {
      throw x.unsupported("a stub that moves a pointer which points to no buffer");
    }
  }

  /** The stub of the test writes nothing, which the function that it stands for may well do. */
  private void noteUnplanned(
      StubSite site,
      List<Optional<StubBuffers.Extent>> targets,
      SortedMap<Integer, DerivedPointer> offsets) {
    String name = site.name();
    Map<Integer, StubBuffers.Extent> unset = new TreeMap<>();
    Map<Integer, StubBuffers.Extent> cleared = new TreeMap<>();
    for (int i = 0; i < targets.size(); i++) {
      if (targets.get(i).isEmpty() || site.summary().has(new OnlyReads(i))) {
        continue;
      }
      StubBuffers.Extent target = targets.get(i).get();
      Optional<UnknownEffects.Place> place = effects.unset(name, target.operand());
      if (!rules.output(site, i, target, Optional.empty()) || place.isPresent()) {
        unset.put(i, target);
        place.ifPresent(each -> effects.happen(List.of(each)));
      } else if (x.accessed != null && holdsZeros(target)) {
        // Writing zeros there changes nothing, and gives strengthening values to vary.
        cleared.put(i, target);
      }
    }
    offsets.forEach(
        (key, fact) -> {
          if (fact instanceof PointsInto into && unset.remove(into.pointer()) != null) {
            unset.put(key, StubBuffers.Extent.NUMBER);
          }
        });
    boolean needed = !rules.result(site, Optional.empty()) || !unset.isEmpty();
    InputState inputs = x.state.inputState();
    inputs
        .unplanned()
        .add(
            new UnplannedCalls.Call(
                name,
                inputs.callsOf(name) - 1,
                objects.typed(name, site.type().result()),
                unset,
                cleared,
                needed),
            objects.room(inputs));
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
