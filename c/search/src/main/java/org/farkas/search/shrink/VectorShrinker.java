package org.farkas.search.shrink;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.farkas.base.reduce.Reducer;
import org.farkas.source.CType;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.MainArguments;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.PointerSlot;
import org.farkas.testcase.PointerTarget;
import org.farkas.testcase.ScalarCell;
import org.farkas.testcase.calls.PreparedInputs;

/**
 * Makes one vector simpler as long as something holds of it: pointers become NULL or lead to their
 * own objects, objects as short as is enough, texts lose parts, values become zero (many at a time
 * where that works), then small, round or printable. What comes out depends on the vector and the
 * predicate alone.
 */
public final class VectorShrinker {
  private static final int MAX_PASSES = 3;
  private static final int MAX_BISECTIONS = 64;
  private static final int LONGEST_TEXT = 1 << 10;
  private static final int FEW_VALUES = 32;

  private final PlainValues plain;
  private final Predicate<InputVector> holds;
  private List<InputCell> places = List.of();

  /** Pointers for which nothing simpler did. */
  private final Set<Pointer> needed = new HashSet<>();

  /** Ids of the arguments that must not become NULL. */
  private final Set<Integer> arguments = new HashSet<>();

  private InputVector best;
  private int trials;
  private boolean improved;

  private record Pointer(int object, long offsetBytes) {}

  /**
   * @param holds of the vector, and of what is made of it
   * @param maxTrials how often the predicate may be asked
   */
  public VectorShrinker(
      InputVector vector, PlainValues plain, Predicate<InputVector> holds, int maxTrials) {
    this.best = vector;
    this.plain = plain;
    this.holds = holds;
    this.trials = maxTrials;
  }

  /** The simplest vector that was found. */
  public InputVector shrink() {
    int passes = 0;
    do {
      improved = false;
      succeedAllocations();
      dropArguments();
      simplifyPointers();
      shorten();
      dropCharacters();
      shorten();
      places = places();
      makePlain(complicated());
      complicated().forEach(this::simplify);
    } while (improved && trials > 0 && ++passes < MAX_PASSES);
    return best;
  }

  /**
   * For vectors of thousands of values: the steps that remove much at once. If only a few values
   * are left, they are simplified too.
   */
  public InputVector thin() {
    shorten();
    simplifyPointers();
    places = places();
    makePlain(complicated());
    List<InputCell> left = complicated();
    if (left.size() <= FEW_VALUES) {
      left.forEach(this::simplify);
    }
    return best;
  }

  private boolean attempt(InputVector candidate) {
    if (trials <= 0) {
      return false;
    }
    trials--;
    if (!holds.test(candidate)) {
      return false;
    }
    best = candidate;
    improved = true;
    return true;
  }

  private void succeedAllocations() {
    for (Integer allocation : best.failingAllocations().reversed()) {
      List<Integer> others = new ArrayList<>(best.failingAllocations());
      others.remove(allocation);
      attempt(best.withFailingAllocations(others));
    }
  }

  private void dropArguments() {
    MainArguments.of(best.layout())
        .ifPresent(
            arguments -> {
              for (int i = 1; i < arguments.number(best); i++) {
                if (attempt(arguments.with(best, i))) {
                  return;
                }
              }
            });
  }

  private void simplifyPointers() {
    int tried = 0;
    for (int id = 0; id < best.objectCount(); id++) {
      for (PointerSlot slot : best.object(id).slots()) {
        int index = slot.choices().indexOf(slot.in(best.values().get(id)));
        if (index > first(id, slot) && !needed.contains(new Pointer(id, slot.offsetBytes()))) {
          // Units that come to few of many objects do without all the others.
          if (Integer.bitCount(++tried) == 1 && attemptFirstChoices(id, slot.offsetBytes())) {
            return;
          }
          simplify(id, slot, index);
        }
      }
    }
  }

  /** The index of a pointer's simplest choice. */
  private int first(int id, PointerSlot slot) {
    return arguments.contains(id) && slot.offsetBytes() == 0 ? 1 : 0;
  }

  /**
   * Lets the pointer arguments of a C function point to objects, as far as the predicate allows,
   * and keeps them so.
   *
   * @param planned adds the outputs that stubs then have
   */
  public VectorShrinker withValidArguments(UnaryOperator<InputVector> planned) {
    Set<Integer> unused = PreparedInputs.unused(best);
    for (InputObject object : best.layout().objects()) {
      if (object.origin() instanceof InputObject.Parameter
          && object.elementType() instanceof CType.Pointer type
          && !(type.pointee() instanceof CType.Void)
          && !unused.contains(object.id())
          && object.slots().size() == 1
          && object.slots().getFirst().choices().size() > 1
          && object.slots().getFirst().choices().getFirst() instanceof PointerTarget.Null
          && object.slots().getFirst().choices().get(1) instanceof PointerTarget.Into own) {
        PointerSlot slot = object.slots().getFirst();
        ObjectValue value = best.values().get(object.id());
        InputVector valid = best.withValue(object.id(), slot.set(value, own));
        if (!(slot.in(value) instanceof PointerTarget.Null)
            || attempt(valid)
            || attempt(planned.apply(valid))) {
          arguments.add(object.id());
        }
      }
    }
    return this;
  }

  /** A pointer as one of its first few choices, if that does. */
  private void simplify(int id, PointerSlot slot, int choices) {
    PointerTarget now = slot.choices().get(choices);
    for (PointerTarget simpler : slot.choices().subList(first(id, slot), choices)) {
      ObjectValue redirected = slot.set(best.values().get(id), simpler);
      if (attempt(best.withValue(id, redirected))
          || attemptCopy(id, redirected, now, simpler)
          || attemptOddCopy(id, slot, now, simpler)) {
        return;
      }
    }
    needed.add(new Pointer(id, slot.offsetBytes()));
  }

  /** All pointers from one on as their first choices; true if these are NULL, and it does. */
  private boolean attemptFirstChoices(int first, long offsetBytes) {
    List<ObjectValue> values = new ArrayList<>(best.values());
    boolean all = true;
    for (int id = first; id < best.objectCount(); id++) {
      for (PointerSlot slot : best.object(id).slots()) {
        boolean before = id == first && slot.offsetBytes() < offsetBytes;
        if (!before && slot.choices().indexOf(slot.in(values.get(id))) > first(id, slot)) {
          PointerTarget simplest = slot.choices().get(first(id, slot));
          all &= simplest instanceof PointerTarget.Null;
          values.set(id, slot.set(values.get(id), simplest));
        }
      }
    }
    return attempt(best.withValues(values)) && all;
  }

  /** Texts lose what they do without: long parts first, then shorter ones. */
  private void dropCharacters() {
    for (int id = 0; id < best.objectCount(); id++) {
      InputObject object = best.object(id);
      if (object.terminated() && object.guessedCount() && object.slots().isEmpty()) {
        int count = Math.toIntExact(Math.min(object.count(), LONGEST_TEXT));
        int text = id;
        Reducer.removeFromStart(
            () -> trials > 0 ? count - 1 : 0,
            count / 2,
            false,
            (from, to) ->
                Shortening.without(best, text, from, to - from).filter(this::attempt).isPresent());
      }
    }
  }

  /** Objects whose length was only guessed get as many elements as are needed. */
  private void shorten() {
    for (int id = 0; id < best.objectCount(); id++) {
      InputObject object = best.object(id);
      if (!object.guessedCount() || object.count() < 2 || shorten(id, 1)) {
        continue;
      }
      Reducer.least(1, object.count(), count -> shorten(object.id(), count));
    }
  }

  private boolean shorten(int id, long count) {
    Optional<InputVector> shorter = Shortening.of(best, id, count);
    return shorter.isPresent() && attempt(shorter.get());
  }

  private List<InputCell> places() {
    List<InputCell> all = new ArrayList<>();
    for (int id = 0; id < best.objectCount(); id++) {
      InputObject object = best.object(id);
      if (!(object.origin() instanceof InputObject.InitialVariable)) {
        InputCell.of(object)
            .filter(it -> it.cell().bitWidth() <= Long.SIZE || it.cell().extended())
            .forEach(all::add);
      }
    }
    return all;
  }

  /** Leads a pointer to its own object, which gets what stood where the pointer led before. */
  private boolean attemptCopy(
      int id, ObjectValue redirected, PointerTarget before, PointerTarget now) {
    if (!(before instanceof PointerTarget.Into from)
        || !(now instanceof PointerTarget.Into to)
        || to.offsetBytes() != 0
        || from.object() == to.object()) {
      return false;
    }
    List<ObjectValue> values = new ArrayList<>(best.values());
    values.set(id, redirected);
    ObjectValue source = values.get(from.object());
    ObjectValue target = values.get(to.object());
    int start = Math.toIntExact(from.offsetBytes());
    int length = Math.min(source.sizeBytes() - start, target.sizeBytes());
    if (start < 0 || length <= 0) {
      return false;
    }
    byte[] bytes = target.bytes();
    System.arraycopy(source.bytes(), start, bytes, 0, length);
    SortedMap<Long, PointerTarget> pointers = new TreeMap<>(target.pointers());
    pointers.subMap(0L, (long) length).clear();
    source
        .pointers()
        .subMap((long) start, (long) start + length)
        .forEach((offset, pointer) -> pointers.put(offset - start, pointer));
    ObjectValue copy = new ObjectValue(bytes, pointers);
    values.set(to.object(), copy);
    return fits(best.object(to.object()), copy) && attempt(best.withValues(values));
  }

  /** The code may need its bytes at an odd address, which is no reason to overlap another input. */
  private boolean attemptOddCopy(
      int id, PointerSlot slot, PointerTarget before, PointerTarget now) {
    if (!(before instanceof PointerTarget.Into from)
        || !(now instanceof PointerTarget.Into to)
        || from.object() == to.object()
        || from.offsetBytes() % Long.BYTES <= 0) {
      return false;
    }
    ObjectValue source = best.values().get(from.object());
    return OddAddresses.placed(
            best,
            new InputPointer(id, slot),
            to.object(),
            Arrays.copyOfRange(source.bytes(), (int) from.offsetBytes(), source.sizeBytes()),
            (int) from.offsetBytes() % Long.BYTES)
        .filter(this::attempt)
        .isPresent();
  }

  /** Whether contents that come from an object of another type are some of this one's. */
  private static boolean fits(InputObject object, ObjectValue contents) {
    for (ScalarCell cell : ScalarCell.of(object)) {
      int spare = cell.bitWidth() - cell.valueBits();
      if (spare > 0 && contents.number(cell.bitOffset() + cell.valueBits(), spare).signum() != 0) {
        return false; // a _Bool is 0 or 1
      }
    }
    Set<Long> places = new HashSet<>(contents.pointers().keySet());
    for (PointerSlot slot : object.slots()) {
      boolean pointer = places.remove(slot.offsetBytes());
      if (!pointer && !slot.mayBeNumber() && !slot.isZero(contents)) {
        return false;
      }
    }
    return places.isEmpty();
  }

  private List<InputCell> complicated() {
    return places.stream()
        .filter(place -> !place.isHidden(best))
        .filter(place -> plain.plainest(place.cell()).filter(v -> v != bits(place)).isPresent())
        .toList();
  }

  private long bits(InputCell place) {
    return place.bits(best);
  }

  /** All to their plainest values at once, or each half by itself. */
  private void makePlain(List<InputCell> all) {
    Reducer.inHalves(
        all,
        some ->
            trials <= 0
                || attempt(
                    InputCell.with(
                        best, some, i -> plain.plainest(some.get(i).cell()).orElseThrow())));
  }

  private void simplify(InputCell place) {
    if (place.isLeast(
        best,
        each ->
            plain.allowed(place.cell(), place.bits(each)) && trials-- > 0 && holds.test(each))) {
      return;
    }
    List<Long> easier = plain.easierThan(place.cell(), bits(place));
    for (long value : easier.subList(Math.min(1, easier.size()), easier.size())) {
      if (nearerToZero(place.cell(), value, bits(place)) && attempt(place, value)) {
        return;
      }
    }
    if (plain.isPlain(place.cell(), bits(place))) {
      return;
    }
    switch (place.cell().type()) {
      case CType.Int integer when integer.kind() == CType.IntKind.CHAR -> makePrintable(place, 0);
      case CType.Int integer when integer.kind() == CType.IntKind.INPUT ->
          makePrintable(place, CType.IntKind.INPUT_CHARACTER);
      case CType.Int _ -> bisect(place);
      case CType.Floating _ -> round(place);
      case CType.Enumeration _,
          CType.Void _,
          CType.Pointer _,
          CType.Array _,
          CType.Function _,
          CType.Record _,
          CType.Opaque _ -> {}
    }
  }

  /** Round numbers that are larger than what stands there are no simplification. */
  private static boolean nearerToZero(ScalarCell cell, long value, long now) {
    return switch (cell.type()) {
      case CType.Int integer
          when integer.kind() != CType.IntKind.CHAR && integer.kind() != CType.IntKind.INPUT ->
          PlainValues.integer(cell, value).abs().compareTo(PlainValues.integer(cell, now).abs())
              <= 0;
      default -> true;
    };
  }

  private void makePrintable(InputCell place, int mark) {
    long now = bits(place) ^ mark;
    for (int c = ' '; c <= '~' && (now < ' ' || now > '~'); c++) {
      if (attempt(place, c | mark)) {
        return;
      }
    }
  }

  /**
   * Searches for the least magnitude between zero, which does not do, and the value, which does.
   */
  private void bisect(InputCell place) {
    BigInteger value = place.number(best);
    if (value.signum() < 0 && attempt(place, value.negate().longValue())) {
      value = value.negate();
    }
    BigInteger fails = BigInteger.ZERO;
    BigInteger does = value.abs();
    for (int i = 0; i < MAX_BISECTIONS && does.subtract(fails).bitLength() > 1; i++) {
      BigInteger middle = fails.add(does).shiftRight(1);
      BigInteger signed = value.signum() < 0 ? middle.negate() : middle;
      if (attempt(place, signed.longValue())) {
        does = middle;
      } else {
        fails = middle;
      }
    }
  }

  /** Whole numbers first, then few digits. */
  private void round(InputCell place) {
    double value = place.real(best);
    if (Double.isNaN(value) || Double.isInfinite(value)) {
      attemptReal(place, value); // the usual NaN instead of another
      return;
    }
    if (value == Math.rint(value)) {
      bisectWhole(place, value);
      return;
    }
    double unit = Math.pow(10, Math.floor(Math.log10(Math.abs(value))));
    for (double step : new double[] {Math.max(unit, 1), unit, unit / 10, unit / 100, unit / 1000}) {
      double rounded = Math.rint(value / step) * step;
      if (attemptReal(place, rounded)) {
        if (rounded == Math.rint(rounded)) {
          bisectWhole(place, rounded);
        }
        return;
      }
    }
  }

  private void bisectWhole(InputCell place, double value) {
    double fails = 0;
    double does = Math.abs(value);
    for (int i = 0; i < MAX_BISECTIONS && does - fails > 1; i++) {
      double middle = Math.rint((fails + does) / 2);
      if (middle == does || middle == fails) {
        return;
      }
      if (attemptReal(place, Math.copySign(middle, value))) {
        does = middle;
      } else {
        fails = middle;
      }
    }
  }

  private boolean attemptReal(InputCell place, double value) {
    return attempt(place, PlainValues.bits(place.cell(), value));
  }

  private boolean attempt(InputCell place, long value) {
    long stored = value & PlainValues.mask(place.cell().valueBits());
    if (stored == bits(place) || !plain.allowed(place.cell(), stored)) {
      return false;
    }
    return attempt(place.with(best, stored));
  }
}
