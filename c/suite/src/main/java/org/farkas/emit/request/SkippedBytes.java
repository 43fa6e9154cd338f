package org.farkas.emit.request;

import java.util.BitSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;
import org.farkas.exec.observe.Observation;
import org.farkas.plan.ObservedValue;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.ObservedCall.Contents;
import org.farkas.testcase.PointerTarget;

/**
 * Bytes of a run's results that are not compared, because they are indeterminate or differ between
 * compilers. A member of which one byte is skipped is skipped.
 */
public final class SkippedBytes {
  /** Everything is compared. */
  public static final SkippedBytes NONE = new SkippedBytes(new BitSet(), Map.of(), Map.of());

  private final BitSet returned;
  private final Map<Integer, BitSet> objects;
  private final Map<String, BitSet> variables;
  private final Optional<Observation.End> observed;

  /**
   * @param returned by byte offset in the returned value
   * @param objects by object id, then by byte offset
   * @param variables by IR name, then by byte offset
   */
  public SkippedBytes(
      BitSet returned, Map<Integer, BitSet> objects, Map<String, BitSet> variables) {
    this(returned, objects, variables, Optional.empty());
  }

  private SkippedBytes(
      BitSet returned,
      Map<Integer, BitSet> objects,
      Map<String, BitSet> variables,
      Optional<Observation.End> observed) {
    this.observed = observed;
    this.returned = (BitSet) returned.clone();
    this.objects = new TreeMap<>();
    objects.forEach((id, bits) -> this.objects.put(id, (BitSet) bits.clone()));
    this.variables = new TreeMap<>();
    variables.forEach((name, bits) -> this.variables.put(name, (BitSet) bits.clone()));
  }

  /** The same with what the machine has seen of the results, or without that. */
  public SkippedBytes observing(Optional<Observation.End> end) {
    return new SkippedBytes(returned, objects, variables, end);
  }

  /** The same with further bytes that are not compared. */
  SkippedBytes plus(
      BitSet ofResult, Map<Integer, BitSet> ofObjects, Map<String, BitSet> ofVariables) {
    SkippedBytes all = new SkippedBytes(returned, objects, variables, observed);
    all.returned.or(ofResult);
    ofObjects.forEach((id, bytes) -> all.objects.computeIfAbsent(id, _ -> new BitSet()).or(bytes));
    ofVariables.forEach(
        (name, bytes) -> all.variables.computeIfAbsent(name, _ -> new BitSet()).or(bytes));
    return all;
  }

  /** What the machine has seen at the end of the run, if tests may assert it. */
  public Optional<Observation.End> observed() {
    return observed;
  }

  public Mask ofReturned() {
    return new Mask(returned, observed.flatMap(Observation.End::returned));
  }

  public Mask ofObject(int id) {
    return new Mask(
        objects.getOrDefault(id, new BitSet()), observed.map(end -> end.objects().get(id)));
  }

  public Mask ofVariable(String irName) {
    return new Mask(variables.getOrDefault(irName, new BitSet()), Optional.empty());
  }

  /** The skipped bytes of one object. */
  public static final class Mask {
    private final BitSet bytes;

    private final Optional<Contents> observed;

    private Mask(BitSet skipped, Optional<Contents> observed) {
      this.bytes = (BitSet) skipped.clone();
      this.observed = observed;
      observed.ifPresent(
          each ->
              each.computed().stream().filter(i -> !each.unknown().get(i)).forEach(bytes::clear));
    }

    /** The mask of something that only the machine has seen. */
    public static Mask of(Contents contents) {
      return new Mask(contents.unknown(), Optional.of(contents));
    }

    public static Mask of(ObservedValue value) {
      return new Mask(value.unknown(), value.detail());
    }

    ObservedValue applied(ObjectValue value) {
      return new ObservedValue(value, bytes, observed);
    }

    /** Where the machine has seen the pointer at an offset point. */
    public Optional<PointerTarget> pointer(long offset) {
      return observed.map(each -> each.value().pointers().get(offset));
    }

    /**
     * The relative error to allow in a floating-point number that is skipped only because it
     * depends on {@code sin}, {@code exp} and the like; empty for all others.
     */
    public OptionalDouble tolerance(long offset, long sizeBytes) {
      int from = Math.toIntExact(offset);
      BitSet skipped = bytes.get(from, from + (int) sizeBytes);
      if (skipped.isEmpty() || observed.isEmpty()) {
        return OptionalDouble.empty();
      }
      skipped.andNot(observed.get().computed().get(from, from + (int) sizeBytes));
      return skipped.isEmpty()
          ? OptionalDouble.of(sizeBytes <= Float.BYTES || observed.get().single() ? 1e-4 : 1e-9)
          : OptionalDouble.empty();
    }

    /** Whether only native runs have seen the value, so that nothing tells how exact it is. */
    public boolean isNativeOnly() {
      return observed.isEmpty();
    }

    /** Their offsets. */
    public BitSet bytes() {
      return (BitSet) bytes.clone();
    }

    /** Whether a byte among those from {@code offset} is skipped. */
    public boolean touches(long offset, long sizeBytes) {
      int next = bytes.nextSetBit(Math.toIntExact(offset));
      return next >= 0 && next < offset + sizeBytes;
    }
  }
}
