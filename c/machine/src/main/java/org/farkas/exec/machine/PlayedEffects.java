package org.farkas.exec.machine;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.farkas.exec.memory.MemoryObject;
import org.farkas.exec.memory.ValueSlot;
import org.farkas.source.SourceModel;
import org.farkas.testcase.Effect;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.StubCall;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Makes {@link Effect}s happen: with new inputs in a symbolic run, and as planned in a concrete
 * one.
 */
@NullMarked
final class PlayedEffects {
  private static final int MAX_READS = 8;

  private final Execution x;
  private final Consumer<List<InputObject>> newInputs;
  private final PossibleEffects possible;

  /** Set for a run that leaves its waiting loops. */
  @Nullable WaitingLoops loops;

  PlayedEffects(Execution x, Consumer<List<InputObject>> newInputs) {
    this.x = x;
    this.newInputs = newInputs;
    this.possible = new PossibleEffects(x);
  }

  static boolean isWord(int bits) {
    return bits >= Byte.SIZE && bits <= Long.SIZE && Integer.bitCount(bits) == 1;
  }

  /** A volatile object is about to be read. */
  void read(MemoryObject object, int offset, int bits) {
    InputState inputs = x.state.inputState();
    int id =
        loops != null || inputs.played().reads() || !inputs.effects().isEmpty()
            ? inputs.objects().indexOf(object)
            : -1;
    if (id < 0 || !isWord(bits) || inputs.played().stable().contains(inputs.input(id).name())) {
      return;
    }
    Optional<Effect> effect =
        Effect.placeOf(inputs.input(id), inputs.layout())
            .map(place -> new Effect(Effect.Kind.READ, "", place, offset, bits / Byte.SIZE, 1))
            .filter(
                it ->
                    !object.constant() && (x.concrete() || inputs.callsOf(it.name()) < MAX_READS));
    effect
        .flatMap(it -> values(it, inputs.callsOf(it.name())))
        .ifPresent(value -> copy(value, object, offset));
    if (loops != null && effect.isPresent()) {
      loops.read(effect.get(), inputs.input(id), object);
    }
  }

  /** Those of the next call of a stub. */
  List<Effect> of(String stub, Op.Call op) {
    InputState inputs = x.state.inputState();
    return inputs.effects().isEmpty()
        ? possible.of(stub, op)
        : inputs.effects().stream()
            .filter(
                it ->
                    it.stub().equals(stub)
                        && inputs.plannedCall(it.name(), inputs.callsOf(stub)).isPresent())
            .sorted(Comparator.comparing(Effect::kind))
            .toList();
  }

  /** The stub has been called. A callback is entered, and returns to the stub's caller. */
  void happen(Effect effect, Op.Call op) {
    InputState inputs = x.state.inputState();
    MemoryObject values =
        values(effect, inputs.callsOf(effect.stub()) - 1).orElseThrow(this::misfit);
    if (effect.isOfObject()) {
      copy(
          values,
          inputs.objects().get(effect.object(inputs.layout()).orElseThrow(this::misfit).id()),
          effect.offset());
      return;
    }
    int operand = op.arguments()[effect.parameter()];
    ValueSlot pointer = new ValueSlot();
    pointer.set(x.bits(operand), x.reference(operand));
    MemoryObject object = possible.decided(pointer).orElseThrow(this::misfit);

    if (effect.kind() == Effect.Kind.CALLBACK) {
      callBack(effect, object, values, op);
    } else {
      MemoryObject holder = effect.via() < 0 ? object : follow(object, effect.via(), pointer);
      MemoryObject buffer = follow(holder, effect.offset(), pointer);
      copy(values, buffer, (int) pointer.bits);
    }
  }

  /** Replaces a pointer into an object with the one that is stored at an offset from it. */
  private MemoryObject follow(MemoryObject object, int offset, ValueSlot pointer) {
    long at = pointer.bits + offset;
    if (at >= object.sizeBytes() || !x.access.pointerAt(x.memory(), object, (int) at, pointer)) {
      throw misfit();
    }
    return possible.decided(pointer).orElseThrow(this::misfit);
  }

  private void callBack(Effect effect, MemoryObject function, MemoryObject values, Op.Call op) {
    SourceModel source = x.program.source();
    int count = effect.callback(source).orElseThrow(this::misfit).parameters().size();
    if (!(x.program.callee(function.name()) instanceof Callee.Defined callee)
        || callee.code().function().parameters().size() != count) {
      throw misfit();
    }
    Frame caller = x.frame;
    x.state.countCall();
    Frame frame = x.state.push(callee.code());
    for (int i = 0; i < count; i++) {
      int given = effect.forwarded(i, source);
      if (given >= 0) {
        x.slot.set(caller.bits[op.arguments()[given]], caller.references[op.arguments()[given]]);
      } else {
        new UnitEntry(x)
            .load(
                x.state,
                values,
                (long) i * source.pointerBytes(),
                callee.code().function().parameters().get(i).type(),
                x.slot);
      }
      frame.bits[i] = x.slot.bits;
      frame.references[i] = x.slot.reference;
    }
    x.frame = frame;
  }

  private Optional<MemoryObject> values(Effect effect, int call) {
    InputState inputs = x.state.inputState();
    if (x.concrete()) {
      Optional<Integer> planned = inputs.plannedCall(effect.name(), call).flatMap(StubCall::result);
      planned.ifPresent(_ -> inputs.countCall(effect.name()));
      return planned.map(inputs.objects()::get);
    }
    int id = inputs.nextId();
    newInputs.accept(
        StubPointees.objects(
            new InputObject.StubResult(effect.name(), call),
            effect.label(inputs.layout(), call),
            effect.type(x.program.source()).orElseThrow(),
            1,
            new StubObjects(x.program).room(inputs)));
    inputs.addCall(new StubCall(effect.name(), call, Optional.of(id), new TreeMap<>()));
    return Optional.of(inputs.objects().get(id));
  }

  private void copy(MemoryObject values, MemoryObject to, int offset) {
    if (!to.hasContents()
        || to.constant()
        || x.memory().find(to) == null
        || offset + values.sizeBytes() > to.sizeBytes()) {
      throw misfit();
    }
    x.access.copy(x.memory(), values, 0, to, offset, (int) values.sizeBytes());
  }

  private Interruption misfit() {
    return x.unsupported("an effect of a stub that does not fit its arguments");
  }
}
