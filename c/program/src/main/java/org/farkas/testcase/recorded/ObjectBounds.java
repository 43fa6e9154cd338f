package org.farkas.testcase.recorded;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import org.farkas.source.CType;
import org.farkas.source.PointeeGuesses;
import org.farkas.source.PointeeTypes.Container;
import org.farkas.testcase.InputObject;
import org.jspecify.annotations.NullMarked;

/**
 * Divides recorded memory into typed objects. A recording has no object bounds, so they are
 * guessed: an array ends with its allocation, or where the next object starts.
 */
@NullMarked
final class ObjectBounds {

  private static final int MAX_VIEWS = 80;
  private static final long MAX_ARRAY_BYTES = 4096;
  private static final long MAX_ELEMENTS_WITH_POINTERS = 32;
  private static final long MAX_OBJECT_BYTES = 64 << 10;

  /** Outside the heap, an array of pointers is followed so far. */
  private static final int FEW_POINTERS = 4;

  /** Elements of one type at an address. */
  record Region(long start, CType element, long count) {
    long end() {
      return start + count * element.sizeBytes();
    }
  }

  private final RecordedMemory memory;
  private final PointerPlaces places;
  private final LongPredicate isNamed;

  /** What the pointers point to, with the elements that are known to be there. */
  private final SequencedSet<Region> views = new LinkedHashSet<>();

  private final Deque<Runnable> pending = new ArrayDeque<>();

  /**
   * Starts without any object.
   *
   * @param isNamed whether an address lies in a variable that a test can name
   */
  ObjectBounds(RecordedMemory memory, PointerPlaces places, LongPredicate isNamed) {
    this.memory = memory;
    this.places = places;
    this.isNamed = isNamed;
  }

  /** Adds an object whose pointers are to be followed. */
  void follow(long address, InputObject.Contents contents, List<Container> pointees) {
    pending.add(
        () ->
            places.of("", contents, pointees).stream()
                .filter(PointerPlaces.Place::used)
                .forEach(place -> follow(place, memory.pointerAt(address + place.offset()))));
  }

  private void follow(PointerPlaces.Place place, long address) {
    if (views.size() >= MAX_VIEWS || address == 0 || isNamed.test(address)) {
      return;
    }
    Optional<Region> view = view(place, address);
    if (view.isPresent() && views.add(view.get())) {
      follow(view.get().start(), contents(view.get()), place.pointees());
    }
  }

  static InputObject.Contents contents(Region region) {
    return InputObject.Contents.of(new InputObject.Pointee(0, 0), region.element(), region.count());
  }

  /** The object that a pointer seems to point into; empty if none can be formed. */
  Optional<Region> view(PointerPlaces.Place place, long address) {
    CType declared = place.type().pointee();
    if (declared instanceof CType.Function
        || declared instanceof CType.Opaque
        || declared.sizeBytes() > MAX_OBJECT_BYTES
        || memory.copiedFrom(address) == 0) {
      return Optional.empty();
    }
    boolean untyped = PointeeGuesses.isUntyped(declared) || declared.sizeBytes() == 0;
    Container chosen =
        (untyped ? place.pointees() : places.source().pointees().around(declared))
            .stream()
                .filter(each -> fits(each, address, declared))
                .findFirst()
                .orElse(new Container(declared.voidAsBytes(), 0));
    long start =
        chosen.type().sizeBytes() == 1 ? memory.startOfHeader(address) : address - chosen.offset();
    return Optional.of(new Region(start, chosen.type(), knownElements(start, chosen.type())));
  }

  /** Bytes stay bytes, unless they are cast to a structure with pointers. */
  private boolean fits(Container container, long address, CType declared) {
    long start = address - container.offset();
    long size = container.type().sizeBytes();
    long allocated = memory.allocationAt(start);
    return size > 0
        && size <= MAX_OBJECT_BYTES
        && (container.type().containsPointer() || !(declared instanceof CType.Int))
        && start % container.type().alignBytes() == 0
        && (allocated > 0 ? allocated : memory.copiedFrom(start)) >= size;
  }

  private long knownElements(long start, CType element) {
    long size = Math.max(1, element.sizeBytes());
    long allocated = Math.min(memory.allocationAt(start), MAX_ARRAY_BYTES);
    if (element.flexible()) {
      return Math.max(1, Math.ceilDiv(allocated, size));
    }
    return Math.clamp(allocated / size, 1, mostElements(element));
  }

  private static long mostElements(CType element) {
    return element.containsPointer()
        ? MAX_ELEMENTS_WITH_POINTERS
        : Math.max(1, MAX_ARRAY_BYTES / Math.max(1, element.sizeBytes()));
  }

  /**
   * The objects by their addresses.
   *
   * @param arrays whether to assume arrays where nothing shows one: of the structures outside the
   *     heap, and around all nearby pointers to one type
   */
  NavigableMap<Long, Region> divide(boolean arrays) {
    while (!pending.isEmpty()) {
      pending.remove().run();
    }
    List<Region> sorted = new ArrayList<>(views);
    sorted.sort(
        Comparator.comparingLong(Region::start)
            .thenComparingLong(each -> -each.element().sizeBytes())
            .thenComparing(each -> each.element().equals(CType.Int.OCTET)));
    NavigableMap<Long, Region> regions = new TreeMap<>();
    for (int i = 0; i < sorted.size(); ) {
      Region first = sorted.get(i++);
      long last = first.start();
      while (i < sorted.size() && belongs(sorted.get(i), first, last, arrays)) {
        last = sorted.get(i++).start();
      }
      long next = i < sorted.size() ? sorted.get(i).start() : Long.MAX_VALUE;
      regions.put(
          first.start(),
          arrays || !first.element().containsPointer() ? extended(first, last, next) : first);
    }
    return regions;
  }

  private boolean belongs(Region view, Region first, long last, boolean arrays) {
    if (view.start() < first.end() || view.start() == first.start()) {
      return true;
    }
    long size = first.element().sizeBytes();
    long distance = view.start() - first.start();
    boolean inArray =
        size > 0
            && view.element().sizeBytes() == size
            && distance % size == 0
            && distance / size <= mostElements(first.element())
            && memory.allocationAt(view.start()) == 0;
    return inArray
        && ((arrays && !(first.element() instanceof CType.Pointer))
            || (size == 1 && view.start() <= last + memory.textLength(last)));
  }

  /** Without an allocation, an array takes all copied memory up to the next object. */
  private Region extended(Region first, long last, long next) {
    CType element = first.element();
    long size = element.sizeBytes();
    if (size == 0) {
      return first;
    }
    long end = Math.max(first.end(), last);
    if (memory.allocationAt(first.start()) == 0) {
      end = Math.min(next, last + memory.copiedFrom(last));
    }
    long most = element instanceof CType.Pointer ? FEW_POINTERS : mostElements(element);
    long count = Math.min((end - first.start()) / size, most);
    return new Region(first.start(), element, Math.max(first.count(), count));
  }
}
