package org.farkas.exec.machine;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.farkas.source.CType;
import org.farkas.source.PointeeGuesses;
import org.farkas.source.PointeeTypes.Container;
import org.farkas.testcase.InputLayout;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.ObjectPart;
import org.farkas.testcase.PointerSlot;
import org.farkas.testcase.PointerTarget;
import org.farkas.testcase.StubNames;
import org.farkas.testcase.UnionSlots;
import org.farkas.testcase.UsedMembers;

/**
 * An input object that a stub's call makes, with what its pointers lead to: nearer objects first,
 * and of trees and the like, whose objects multiply with their depth, only as many as fit.
 */
final class StubPointees {
  private static final long STRING_ELEMENTS = 8;

  /** What lies behind one pointer that a stub returns takes no more, unless one element does. */
  private static final long MAX_BYTES = 4096;

  /** Elements with pointers, each of which may lead to an object of its own. */
  private static final long MAX_ELEMENTS_WITH_POINTERS = 4;

  /** Of one call's result or output; pointers for which nothing is left are not followed. */
  private static final int MAX_OBJECTS = 160;

  /** More typed objects for one untyped pointer would multiply the objects. */
  private static final int MAX_CASTS = 4;

  /**
   * An object whose slots are still to be made.
   *
   * @param casts the types that the program casts its untyped elements to
   */
  private record Draft(
      int id,
      InputObject.Origin origin,
      String name,
      CType type,
      long count,
      boolean guessed,
      int depth,
      List<Container> casts) {}

  private final InputLayout layout;
  private final int firstId;
  private final UsedMembers members;
  private final PointeeGuesses guesses;
  private final Queue<Draft> drafts = new ArrayDeque<>();
  private int drafted;

  /** Whether the pointers that are added lie in a member that the unit never names. */
  private boolean unused;

  /** The types that the program casts the pointer to that is being added. */
  private List<Container> casts = List.of();

  private StubPointees(StubObjects.Room room) {
    this.layout = room.layout();
    this.firstId = room.firstId();
    this.members = room.members();
    this.guesses = room.guesses();
  }

  /** The object itself first. */
  static List<InputObject> objects(
      InputObject.Origin origin, String name, CType type, long count, StubObjects.Room room) {
    StubPointees pointees = new StubPointees(room);
    if (origin instanceof InputObject.StubResult result && type instanceof CType.Pointer) {
      pointees.casts = room.guesses().of(PointeeGuesses.result(result.function()));
    }
    pointees.draft(origin, name, type, count, false, 0);
    List<InputObject> made = new ArrayList<>();
    while (!pointees.drafts.isEmpty()) {
      made.add(pointees.made(pointees.drafts.remove()));
    }
    return made;
  }

  private int draft(
      InputObject.Origin origin, String name, CType type, long count, boolean guessed, int depth) {
    int id = firstId + drafted++;
    drafts.add(new Draft(id, origin, name, type, count, guessed, depth, casts));
    return id;
  }

  private InputObject made(Draft draft) {
    CType type = draft.type();
    boolean string = draft.guessed() && type.isChar();
    List<PointerSlot> slots = new ArrayList<>();
    InputObject.Contents contents = InputObject.Contents.of(draft.origin(), type, draft.count());
    for (long i = 0; type.containsPointer() && i < contents.count(); i++) {
      ObjectPart.element(draft.name(), contents, i)
          .pointers(members, Integer.MAX_VALUE)
          .forEach(part -> addSlots(draft, part, slots));
    }
    return new InputObject(
        draft.id(),
        draft.origin(),
        draft.name(),
        type,
        draft.count(),
        draft.guessed(),
        string,
        string,
        slots);
  }

  private void addSlots(Draft owner, ObjectPart part, List<PointerSlot> slots) {
    unused = !part.used();
    if (part.type() instanceof CType.Pointer pointer) {
      casts = part.member().map(member -> member.casts(guesses)).orElse(owner.casts());
      List<PointerTarget> choices = choices(owner, part.path(), pointer, part.offset());
      slots.add(new PointerSlot(part.offset(), part.path(), pointer, choices, true));
    } else {
      addUnionSlots(owner, part.path(), (CType.Record) part.type(), part.offset(), slots);
    }
  }

  private void addUnionSlots(
      Draft owner, String path, CType.Record record, long offset, List<PointerSlot> slots) {
    casts = List.of();
    UnionSlots.of(record, path)
        .choices(leaf -> choices(owner, leaf.path(), leaf.type(), offset + leaf.offset()))
        .forEach(
            (leaf, choices) ->
                slots.add(
                    new PointerSlot(
                        offset + leaf.offset(), leaf.path(), leaf.type(), choices, true)));
  }

  private List<PointerTarget> choices(
      Draft owner, String path, CType.Pointer pointer, long offset) {
    List<PointerTarget> choices = new ArrayList<>();
    choices.add(new PointerTarget.Null());
    CType pointee = pointer.pointee();
    if (pointee instanceof CType.Function function) {
      choices.add(new PointerTarget.Function(StubNames.forPointerTo(function)));
    } else if (unused
        || owner.depth() >= layout.maxStubDepth()
        || drafted >= MAX_OBJECTS
        || unknowable(pointee)) {
      choices.add(new PointerTarget.Beyond());
    } else {
      CType element = pointee.voidAsBytes();
      long count = capacity(path, element, pointee instanceof CType.Void);
      InputObject.Origin origin = new InputObject.Pointee(owner.id(), offset);
      int id = draft(origin, "*" + path, element, count, true, owner.depth() + 1);
      choices.add(new PointerTarget.Into(id, 0));
      if (PointeeGuesses.isUntyped(pointee)) {
        casts.stream()
            .filter(each -> members.casts(each.type()) && each.type().sizeBytes() <= MAX_BYTES)
            .limit(MAX_CASTS)
            .forEach(each -> choices.add(typed(origin, path, each, owner.depth() + 1)));
      }
    }
    return choices;
  }

  /** An object of a type that the program casts an untyped pointer to. */
  private PointerTarget typed(InputObject.Origin origin, String path, Container cast, int depth) {
    String typed = "(" + PointeeGuesses.cast(cast.type()).orElse("") + path + ")";
    long count =
        Math.max(capacity(typed, cast.type(), false), cast.offset() / cast.type().sizeBytes() + 1);
    return new PointerTarget.Into(
        draft(origin, "*" + typed, cast.type(), count, true, depth), cast.offset());
  }

  private long capacity(String path, CType element, boolean untyped) {
    long first = element.isChar() || untyped ? STRING_ELEMENTS : 1;
    if (AccessChecks.isIncomplete(element)) {
      return first;
    }
    long most =
        element.containsPointer()
            ? MAX_ELEMENTS_WITH_POINTERS
            : Math.max(first, MAX_BYTES / element.sizeBytes());
    return layout.stubCapacity(path).map(capacity -> Math.min(capacity, most)).orElse(first);
  }

  /** Of a type that is only declared there are objects all the same, of which nothing is read. */
  private static boolean unknowable(CType pointee) {
    return !(pointee instanceof CType.Void)
        && pointee.sizeBytes() == 0
        && !AccessChecks.isIncomplete(pointee);
  }
}
