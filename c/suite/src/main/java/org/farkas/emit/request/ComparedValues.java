package org.farkas.emit.request;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import org.farkas.exec.observe.Accesses;
import org.farkas.exec.observe.Observation;
import org.farkas.source.CType;
import org.farkas.source.SourceModel;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.ObservedCall;
import org.farkas.testcase.ObservedCall.Contents;
import org.jspecify.annotations.NullMarked;

/**
 * Takes single expected values from a direct test: members of results and objects, arguments of
 * stubs, printed text. Pointers, the numbers of calls and the way in which the call ends stay,
 * since they show the path.
 */
@NullMarked
public final class ComparedValues {
  /** Memory without a known type is divided into pieces of this size, unless it holds a text. */
  private static final int PIECE_BYTES = Integer.BYTES;

  private static final int MIN_TEXT_LENGTH = 4;

  /** The offset in the key of a whole value, and in that of the unchanged members of an object. */
  private static final long REST = -1;

  /** Names one value. An argument has the same key in all calls of its stub. */
  private record Key(String owner, long offset) {}

  private final EmissionTest test;
  private final Predicate<Object> hidden;
  private final int pointerBytes;

  private ComparedValues(EmissionTest test, Predicate<Object> hidden, int pointerBytes) {
    this.pointerBytes = pointerBytes;
    this.test = test;
    this.hidden = hidden;
  }

  /** The test without the values whose keys the predicate accepts. */
  public static EmissionTest without(
      EmissionTest test, Predicate<Object> hidden, SourceModel source) {
    ComparedValues values = new ComparedValues(test, hidden, source.pointerBytes());
    BitSet result = values.ofResult(source);
    Map<Integer, BitSet> objects = new HashMap<>();
    Map<String, BitSet> variables = new HashMap<>();
    for (int id = 0; id < test.inputs().objectCount(); id++) {
      InputObject object = test.inputs().object(id);
      BitSet bytes = values.ofObject(object);
      objects.put(id, bytes);
      object.variable().ifPresent(name -> variables.put(name, bytes));
    }
    SkippedBytes skipped =
        test.skipped()
            .plus(result, objects, variables)
            .observing(test.skipped().observed().map(end -> values.end(end, result, objects)));
    return test.skipping(skipped).observing(test.calls().stream().map(values::call).toList());
  }

  /**
   * Whether a test may rely on what an earlier iteration of a loop has left in a local variable.
   * The machine does not forget that value. It shows as a stub's argument that points to bytes
   * which were uninitialised in an earlier call, and have a value now.
   */
  public static boolean mayHoldLeftovers(EmissionTest test) {
    Map<Integer, BitSet> uninitialisedBySize = new HashMap<>();
    Set<Map.Entry<String, Integer>> unchecked = new HashSet<>();
    Set<String> called = new HashSet<>();
    for (ObservedCall call : test.calls()) {
      boolean isFirst = called.add(call.function());
      for (Map.Entry<Integer, Contents> each : call.pointees().entrySet()) {
        Contents contents = each.getValue();
        int size = contents.value().sizeBytes();
        Map.Entry<String, Integer> parameter = Map.entry(call.function(), each.getKey());
        if (isFirst && contents.unknown().cardinality() == size) {
          unchecked.add(parameter); // see TestPlanner
        }
        BitSet earlier = uninitialisedBySize.computeIfAbsent(size, _ -> new BitSet());
        if ((!unchecked.contains(parameter) || stopsWriting(test, call.function(), each.getKey()))
            && earlier.stream().anyMatch(at -> !contents.unknown().get(at))) {
          return true;
        }
        earlier.or(contents.unknown());
      }
    }
    return false;
  }

  /** Whether a stub writes through a parameter in some of its calls, but not in all. */
  private static boolean stopsWriting(EmissionTest test, String stub, int parameter) {
    long writing =
        test.inputs().stubCalls().stream()
            .filter(it -> it.function().equals(stub) && it.outputs().containsKey(parameter))
            .count();
    return writing > 0 && writing < test.run().stubCalls().getOrDefault(stub, 0);
  }

  private boolean hides(String owner, long offset) {
    return hidden.test(new Key(owner, offset));
  }

  private BitSet ofResult(SourceModel source) {
    BitSet bytes = new BitSet();
    if (test.run().returned().isPresent()) {
      CType type = source.function(test.inputs().layout().function()).orElseThrow().type().result();
      long size = test.run().returned().get().sizeBytes();
      // A test of several calls has one result for each.
      members(array(type, size), 0, "result", _ -> true, bytes);
    }
    return bytes;
  }

  private static CType array(CType element, long sizeBytes) {
    return new CType.Array(element, sizeBytes / Math.max(1, element.sizeBytes()));
  }

  private BitSet ofObject(InputObject object) {
    BitSet bytes = new BitSet();
    ObjectValue before = test.inputs().values().get(object.id());
    new NativeOutcome(test, true)
        .object(object)
        .filter(_ -> !object.holdsInput() && !(object.origin() instanceof InputObject.Parameter))
        .ifPresent(
            after ->
                members(
                    array(object.elementType(), object.sizeBytes()),
                    0,
                    "object " + object.id(),
                    at ->
                        at < Math.min(before.sizeBytes(), after.value().sizeBytes())
                            && before.byteAt(at) != after.value().byteAt(at),
                    bytes));
    return bytes;
  }

  /** Adds the bytes of the hidden members. An array of numbers is one member. */
  private void members(CType type, long offset, String owner, IntPredicate changed, BitSet bytes) {
    switch (type) {
      case CType.Pointer _ -> {}
      case CType.Array(CType element, long count) when !element.isNumber() -> {
        for (long i = 0; i < count; i++) {
          members(element, offset + i * element.sizeBytes(), owner, changed, bytes);
        }
      }
      case CType.Record record when !record.union() -> {
        for (CType.Field field : record.fields()) {
          long start = offset + field.offsetBits() / Byte.SIZE;
          if (field.bitField()) {
            long end = offset + Math.ceilDiv(field.offsetBits() + field.bitWidth(), Byte.SIZE);
            member((int) start, (int) end, owner, changed, bytes);
          } else {
            members(field.type(), start, owner, changed, bytes);
          }
        }
      }
      default ->
          member(
              (int) offset, (int) (offset + Math.max(0, type.sizeBytes())), owner, changed, bytes);
    }
  }

  private void member(int from, int to, String owner, IntPredicate changed, BitSet bytes) {
    int at = from;
    while (at < to && !changed.test(at)) {
      at++;
    }
    if (from < to && hides(owner, at < to ? from : REST)) {
      bytes.set(from, to);
    }
  }

  private Observation.End end(Observation.End end, BitSet result, Map<Integer, BitSet> inputs) {
    Map<Integer, Contents> objects = new TreeMap<>(end.objects());
    objects.replaceAll(
        (id, contents) ->
            inputs.containsKey(id)
                ? hiding(contents, inputs.get(id))
                : untyped(contents, "object " + id));
    List<Observation.Answer> answers = new ArrayList<>(end.handles().answers());
    answers.removeIf(it -> hides("getter " + it.getter().name(), it.object().orElse(-1)));
    Accesses accesses = end.accesses();
    return new Observation.End(
        end.returned().map(it -> hiding(it, result)),
        objects,
        end.afterSetUp(),
        end.freed(),
        end.allocations(),
        end.liveBlocks(),
        end.printed().filter(text -> text.isEmpty() || !hides("output", REST)),
        new Accesses(
            accesses.read(),
            accesses.written(),
            accesses.functions(),
            accesses.overaligned(),
            accesses.hasOrder() && hides("registers", REST) ? List.of() : accesses.registers(),
            accesses.errorNumber() != 0 && hides("errno", REST) ? 0 : accesses.errorNumber()),
        new Observation.Handles(answers, end.handles().destructions()));
  }

  private ObservedCall call(ObservedCall call) {
    Map<Integer, Contents> values = new TreeMap<>(call.values());
    Map<Integer, Contents> pointees = new TreeMap<>(call.pointees());
    values.replaceAll(
        (i, it) -> inPieces(it, "argument %d of %s".formatted(i, call.function()), Long.BYTES));
    pointees.replaceAll((i, it) -> untyped(it, "pointee %d of %s".formatted(i, call.function())));
    return new ObservedCall(call.function(), values, pointees, call.setUp());
  }

  private Contents untyped(Contents contents, String owner) {
    int size = contents.value().sizeBytes();
    Optional<Integer> textLength = contents.stringLength(0).filter(it -> it >= MIN_TEXT_LENGTH);
    return inPieces(contents, owner, textLength.isPresent() ? size : PIECE_BYTES);
  }

  private Contents inPieces(Contents contents, String owner, int piece) {
    int size = contents.value().sizeBytes();
    BitSet bytes = new BitSet();
    for (int at = 0; at < size; at += piece) {
      int end = Math.min(size, at + piece);
      boolean hasValue = contents.unknown().nextClearBit(at) < end;
      if (hasValue
          && contents.value().pointers().subMap(at + 1L - pointerBytes, (long) end).isEmpty()
          && hides(owner, at)) {
        bytes.set(at, end);
      }
    }
    return hiding(contents, bytes);
  }

  private static Contents hiding(Contents contents, BitSet bytes) {
    BitSet unknown = bytes.get(0, contents.value().sizeBytes());
    unknown.or(contents.unknown());
    BitSet computed = (BitSet) contents.computed().clone();
    computed.andNot(bytes);
    return new Contents(contents.value(), unknown, computed, contents.single());
  }
}
