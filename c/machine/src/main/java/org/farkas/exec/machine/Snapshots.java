package org.farkas.exec.machine;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.farkas.exec.memory.Addresses;
import org.farkas.exec.memory.AggregateValue;
import org.farkas.exec.memory.ChoicePointer;
import org.farkas.exec.memory.Contents;
import org.farkas.exec.memory.Memory;
import org.farkas.exec.memory.MemoryObject;
import org.farkas.exec.memory.SymbolicPointer;
import org.farkas.exec.memory.ValueSlot;
import org.farkas.exec.observe.Observation;
import org.farkas.expr.Term;
import org.farkas.expr.eval.Evaluator;
import org.farkas.ir.Type;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.ObservedCall;
import org.farkas.testcase.PointerTarget;

/** Reads objects and values of a state as its model has them. */
final class Snapshots {
  /** Larger objects, and more of them, are not {@linkplain #end observed}. */
  private static final int MAX_OBSERVED_BYTES = 1 << 16;

  private static final int MAX_OBSERVED_BLOCKS = 200;

  /** So many plain bytes are copied at once. */
  private static final int PLAIN_RUN = 256;

  private final Execution x;
  private final State state;
  private final Evaluator evaluator;
  private final Map<MemoryObject, Integer> inputIds = new IdentityHashMap<>();

  /** By offset, the terms of the last snapshot that do not depend on the inputs alone. */
  private final Map<Integer, Term> tainted = new HashMap<>();

  /** By id, the objects to be observed. Reading a pointer adds its object, up to a limit. */
  private final List<MemoryObject> observed = new ArrayList<>();

  private int maxObserved;

  Snapshots(Execution x, State state) {
    this.x = x;
    this.state = state;
    this.evaluator = state.evaluator();
    List<MemoryObject> objects = state.inputState().objects();
    for (int i = 0; i < objects.size(); i++) {
      inputIds.putIfAbsent(objects.get(i), i);
    }
  }

  /** The concrete bytes of an object, pointers as zeros. */
  static ObjectValue bytes(Memory memory, MemoryObject object, int size) {
    byte[] bytes = new byte[size];
    Contents contents = memory.contents(object).orElseThrow();
    for (int i = 0; i < Math.min(size, contents.sizeBytes()); i++) {
      bytes[i] = contents.rawByte(i);
    }
    return new ObjectValue(bytes, new TreeMap<>());
  }

  /** An object's contents; all unknown if it is gone. */
  Snapshot of(MemoryObject object) {
    long used = object.sizeBytes();
    int size =
        Math.toIntExact(
            object
                .input()
                .filter(StreamStates::hasState)
                .map(InputObject::sizeBytes)
                .orElse(used)); // without what has been done with it
    return part(object, 0, size);
  }

  /** The first bytes that a pointer points to; empty if it points to no readable memory. */
  Optional<ObservedCall.Contents> pointee(ValueSlot pointer, int maxBytes) {
    if (!(pointer.reference instanceof MemoryObject object)
        || !readable(object)
        || pointer.bits < 0
        || pointer.bits >= object.sizeBytes()) {
      return Optional.empty();
    }
    int size = (int) Math.min(maxBytes, object.sizeBytes() - pointer.bits);
    return Optional.of(observed(part(object, (int) pointer.bits, size)));
  }

  /** A value that is passed in consecutive registers, and has at least so many bytes. */
  ObservedCall.Contents registers(List<Type> types, List<ValueSlot> values, int minBytes) {
    int step = x.program.pointerBits() / 8;
    int used = types.isEmpty() ? 0 : (types.size() - 1) * step + sizeBytes(types.getLast());
    byte[] bytes = new byte[Math.max(minBytes, used)];
    BitSet unknown = new BitSet();
    unknown.set(used, bytes.length);
    TreeMap<Long, PointerTarget> pointers = new TreeMap<>();
    tainted.clear();
    for (int i = 0; i < types.size(); i++) {
      ValueSlot value = values.get(i);
      lay(types.get(i), value.bits, value.reference, i * step, bytes, unknown, pointers);
    }
    return observed(new Snapshot(new ObjectValue(bytes, pointers), unknown));
  }

  /** The state of a run that has returned, with all that its pointers point to. */
  Observation.End end(Optional<String> printed, Supplier<Observation.Handles> handles) {
    observed.addAll(state.inputState().objects());
    maxObserved = observed.size() + MAX_OBSERVED_BLOCKS;
    Type result = state.frame(0).code.function().result();
    Optional<ObservedCall.Contents> returned =
        state.hiddenResult().isPresent() || result instanceof Type.Void
            ? state.hiddenResult().map(object -> observed(of(object)))
            : Optional.of(registers(List.of(result), List.of(state.returned()), 0));
    Map<Integer, ObservedCall.Contents> objects = new HashMap<>();
    Set<Integer> freed = new HashSet<>();
    for (int id = 0; id < observed.size(); id++) {
      MemoryObject object = observed.get(id);
      if (state.memory().find(object) == null) {
        freed.add(id);
      } else if (readable(object) && object.sizeBytes() <= MAX_OBSERVED_BYTES) {
        objects.put(id, observed(of(object)));
      }
    }
    return new Observation.End(
        returned,
        objects,
        state
            .inputState()
            .observed()
            .flatMap(CallObserver::start)
            .map(it -> earlier(it, objects.keySet()))
            .orElse(Map.of()),
        freed,
        state.inputState().allocations(),
        state.memory().heapObjects(),
        printed,
        state.inputState().observed().orElseThrow().accesses.atEnd(state),
        handles.get());
  }

  private Map<Integer, ObservedCall.Contents> earlier(State start, Set<Integer> ids) {
    Snapshots then = new Snapshots(x, start);
    then.inputIds.putAll(inputIds);
    return ids.stream()
        .filter(id -> then.readable(observed.get(id)))
        .collect(Collectors.toMap(id -> id, id -> then.observed(then.of(observed.get(id)))));
  }

  private boolean readable(MemoryObject object) {
    return object.hasContents()
        && state.memory().find(object) != null
        && x.program.unreadable(state.memory(), object).isEmpty();
  }

  /** The last snapshot, with what small errors in results of sin and the like do to it. */
  private ObservedCall.Contents observed(Snapshot snapshot) {
    BitSet unknown = snapshot.unknownBytes();
    BitSet computed = new BitSet();
    boolean single = false;
    Map<List<Term>, List<Evaluator>> perturbed = new HashMap<>();
    for (Map.Entry<Integer, Term> each : tainted.entrySet()) {
      Term term = each.getValue();
      List<Term> results = x.taints.of(term).variables();
      if (!results.stream().allMatch(InexactFunctions::isResult)) {
        continue;
      }
      single |= results.stream().anyMatch(result -> result.widthBits() == Float.SIZE);
      BigInteger changes = BigInteger.ZERO;
      for (Evaluator other :
          perturbed.computeIfAbsent(
              results,
              _ ->
                  InexactFunctions.perturbed(results, state.model()).stream()
                      .map(Evaluator::new)
                      .toList())) {
        changes = changes.or(other.value(term).xor(evaluator.value(term)));
      }
      for (int i = 0; i < (term.widthBits() + 7) / 8; i++) {
        computed.set(each.getKey() + i);
        unknown.set(each.getKey() + i, changes.shiftRight(8 * i).byteValue() != 0);
      }
    }
    return new ObservedCall.Contents(snapshot.value(), unknown, computed, single);
  }

  private Snapshot part(MemoryObject object, int from, int size) {
    tainted.clear();
    byte[] bytes = new byte[size];
    BitSet unknown = new BitSet(size);
    TreeMap<Long, PointerTarget> pointers = new TreeMap<>();
    Optional<Contents> contents = state.memory().contents(object);
    if (contents.isEmpty()) {
      unknown.set(0, size);
      return new Snapshot(new ObjectValue(bytes, pointers), unknown);
    }
    ValueSlot slot = new ValueSlot();
    int pointerBytes = x.program.pointerBits() / 8;
    for (int i = 0; i < size; i++) {
      int run = i % PLAIN_RUN == 0 ? Math.min(PLAIN_RUN, size - i) : 0;
      if (run > 1 && contents.get().plain(from + i, run)) {
        contents.get().copyRaw(from + i, bytes, i, run);
        i += run - 1;
      } else if (contents.get().plain(from + i, 1)) {
        bytes[i] = contents.get().rawByte(from + i);
      } else if (contents.get().isIndeterminate(from + i)) {
        unknown.set(i);
      } else if (x.access.pointerAt(state.memory(), object, from + i, slot)) {
        pointer(slot.bits, slot.reference, i, unknown, pointers);
        i += pointerBytes - 1;
      } else {
        x.access.load(state.memory(), object, from + i, 8, false, slot);
        scalar(slot.bits, slot.reference, 8, bytes, i, unknown);
      }
    }
    return new Snapshot(new ObjectValue(bytes, pointers), unknown);
  }

  /** Puts a scalar's bytes in place. */
  private void scalar(
      long bits, Object reference, int width, byte[] bytes, int offset, BitSet unknown) {
    int size = (width + 7) / 8;
    if (reference == null) {
      ObjectValue.putBits(bytes, offset * 8L, width, bits);
      return;
    }
    Term term = x.addresses.number(state.memory(), bits, reference, width);
    if (term.tainted()) {
      unknown.set(offset, offset + size);
      tainted.put(offset, term);
    }
    BigInteger value = evaluator.value(term);
    for (int i = 0; i < size; i++) {
      bytes[offset + i] = value.shiftRight(8 * i).byteValue();
    }
  }

  /** A register's value laid out as its type lies in memory. */
  Snapshot value(Type type, ValueSlot value) {
    int size = sizeBytes(type);
    byte[] bytes = new byte[size];
    BitSet unknown = new BitSet(size);
    TreeMap<Long, PointerTarget> pointers = new TreeMap<>();
    lay(type, value.bits, value.reference, 0, bytes, unknown, pointers);
    return new Snapshot(new ObjectValue(bytes, pointers), unknown);
  }

  private int sizeBytes(Type type) {
    return switch (type) {
      case Type.Aggregate aggregate -> Math.toIntExact(aggregate.sizeBytes());
      case Type.Float f -> f.format().storeBytes();
      case Type.Int _, Type.Pointer _, Type.Void _, Type.Unsupported _ ->
          (x.program.width(type) + 7) / 8;
    };
  }

  private void lay(
      Type type,
      long bits,
      Object reference,
      int offset,
      byte[] bytes,
      BitSet unknown,
      TreeMap<Long, PointerTarget> pointers) {
    if (type instanceof Type.Aggregate aggregate) {
      AggregateValue members = (AggregateValue) reference;
      for (int i = 0; i < members.size(); i++) {
        int at = offset + Math.toIntExact(aggregate.offsetsBytes().get(i));
        lay(
            aggregate.members().get(i),
            members.bits(i),
            members.reference(i),
            at,
            bytes,
            unknown,
            pointers);
      }
    } else if (type instanceof Type.Pointer || Addresses.isPointer(reference)) {
      pointer(bits, reference, offset, unknown, pointers);
    } else {
      scalar(bits, reference, x.program.width(type), bytes, offset, unknown);
    }
  }

  private void pointer(
      long bits,
      Object reference,
      int offset,
      BitSet unknown,
      TreeMap<Long, PointerTarget> pointers) {
    pointers.put((long) offset, target(bits, reference));
    if (isUncertain(reference)) {
      unknown.set(offset, offset + x.program.pointerBits() / Byte.SIZE);
    }
  }

  /** Whether an address or an unknown value decides where a pointer points. */
  private boolean isUncertain(Object reference) {
    return switch (reference) {
      case SymbolicPointer pointer -> pointer.offset().tainted();
      case ChoicePointer choice ->
          choice.options().stream()
              .anyMatch(option -> option.guard().tainted() || isUncertain(option.reference()));
      case null, default -> false;
    };
  }

  private PointerTarget target(long bits, Object reference) {
    return switch (reference) {
      case MemoryObject object -> target(object, bits);
      case SymbolicPointer pointer -> target(pointer.object(), evaluator.narrow(pointer.offset()));
      case ChoicePointer choice ->
          choice.options().stream()
              .filter(option -> evaluator.holds(option.guard()))
              .findFirst()
              .map(option -> target(option.bits(), option.reference()))
              .orElse(new PointerTarget.Elsewhere());
      default -> new PointerTarget.Elsewhere();
    };
  }

  private PointerTarget target(MemoryObject object, long offset) {
    boolean nameless =
        observed.size() < maxObserved
            && readable(object)
            && x.program.source().variables().stream()
                .noneMatch(
                    each ->
                        each.irName().equals(object.name()) && each.enclosingFunction().isEmpty());
    if (nameless && inputIds.putIfAbsent(object, observed.size()) == null) {
      observed.add(object);
    }
    Integer id = inputIds.get(object);
    if (id != null) {
      return new PointerTarget.Into(id, offset);
    }
    return switch (object.kind()) {
      case ABSOLUTE ->
          offset == 0
              ? new PointerTarget.Null()
              : new PointerTarget.Raw(x.addresses.truncated(offset));
      case FUNCTION -> new PointerTarget.Function(object.name());
      case GLOBAL ->
          object.literal()
              ? new PointerTarget.Elsewhere()
              : new PointerTarget.Variable(object.name(), offset);
      case STACK, HEAP, INPUT, BEYOND -> new PointerTarget.Elsewhere();
    };
  }
}
