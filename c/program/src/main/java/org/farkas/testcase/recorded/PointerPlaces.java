package org.farkas.testcase.recorded;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.farkas.source.CType;
import org.farkas.source.PointeeGuesses;
import org.farkas.source.PointeeTypes.Container;
import org.farkas.source.SourceModel;
import org.farkas.source.TypeBytes;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.ObjectPart;
import org.farkas.testcase.UnionSlots;
import org.farkas.testcase.UsedMembers;
import org.jspecify.annotations.NullMarked;

/** Lists the pointers in objects, with the types of what they may point to. */
@NullMarked
public record PointerPlaces(SourceModel source, UsedMembers members) {
  private static final int MAX_PLACES = 512;

  /**
   * A pointer in an object.
   *
   * @param guesses what the file takes it for, if that is not its declared type
   * @param used whether the unit names its member
   * @param mayBeNumber whether a union may hold a number there
   */
  public record Place(
      long offset,
      String path,
      CType.Pointer type,
      Supplier<List<Container>> guesses,
      boolean used,
      boolean mayBeNumber) {
    public List<Container> pointees() {
      return guesses.get();
    }
  }

  /**
   * The pointers in some elements.
   *
   * @param pointees what the elements point to, if they are untyped pointers
   */
  public List<Place> of(String name, InputObject.Contents contents, List<Container> pointees) {
    List<Place> places = new ArrayList<>();
    for (long i = 0; contents.element().containsPointer() && i < contents.count(); i++) {
      ObjectPart.element(name, contents, i)
          .pointers(members, MAX_PLACES - places.size())
          .forEach(part -> add(part, pointees, places));
    }
    return places;
  }

  /** What an untyped parameter or variable points to. */
  List<Container> pointees(String function, InputObject root) {
    return root.origin() instanceof InputObject.Parameter(int index)
        ? pointees(
            source.pointees().parameter(function, index), PointeeGuesses.parameter(function, index))
        : pointees(root.variable().flatMap(source.pointees()::variable), root.name());
  }

  private List<Container> pointees(ObjectPart.Member member) {
    return pointees(
        source.pointees().member(member.owner(), member.name()),
        PointeeGuesses.member(member.owner(), member.name()));
  }

  private List<Container> pointees(Optional<CType> known, String pointer) {
    return known
        .map(type -> List.of(new Container(type, 0)))
        .orElseGet(
            () ->
                source.pointees().guesses().of(pointer).stream()
                    .filter(each -> members.casts(each.type()))
                    .toList());
  }

  private void add(ObjectPart part, List<Container> ofElements, List<Place> places) {
    if (places.size() >= MAX_PLACES) {
      return;
    }
    if (part.type() instanceof CType.Pointer pointer) {
      Supplier<List<Container>> pointees =
          () -> part.member().map(this::pointees).orElse(ofElements);
      places.add(new Place(part.offset(), part.path(), pointer, pointees, part.used(), false));
    } else if (part.type() instanceof CType.Record union) {
      BitSet numbers = TypeBytes.values(union);
      for (UnionSlots.Leaf leaf : UnionSlots.of(union, part.path()).slots()) {
        int start = Math.toIntExact(leaf.offset());
        places.add(
            new Place(
                part.offset() + start,
                leaf.path(),
                leaf.type(),
                () -> pointees(leaf.member()),
                part.used(),
                !numbers.get(start, start + source.pointerBytes()).isEmpty()));
      }
    }
  }
}
