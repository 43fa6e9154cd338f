package org.farkas.testcase;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.farkas.source.CType;
import org.farkas.source.FunctionInfo;
import org.farkas.source.PointeeGuesses;
import org.farkas.source.PointeeTypes;
import org.farkas.source.SourceModel;

/** The pointers within the objects of a layout in the making, and what each may lead to. */
final class PointerDrafts {
  private static final int MAX_SLOTS_PER_OBJECT = 512;

  /** More structures around one would multiply what is laid out. */
  private static final int MOST_CONTAINERS = 4;

  /** Of each array in a large variable: pointers in further elements lead to no objects. */
  private static final int ELEMENTS_OF_LARGE_VARIABLES = 4;

  /** Bytes behind a {@code void *}. */
  private static final long UNTYPED_BYTES = 16;

  private static final Set<String> STANDARD_STREAMS = Set.of("stdin", "stdout", "stderr");

  private final SourceModel source;
  private final ShapeOptions options;
  private final ShapeGuess guess;
  private final ObjectDrafts drafts;
  private final Map<Integer, ArrayRoom.Room> rooms;
  private final boolean program;
  private final UsedMembers members;
  private final Map<CType.Function, List<PointerTarget>> functions = new IdentityHashMap<>();

  /** Whether the pointers that are added lie in an unused member, or far into a large variable. */
  private boolean unfollowed;

  /** What the program takes the untyped pointer for that is being added. */
  private Supplier<List<PointeeTypes.Container>> guesses = List::of;

  /**
   * @param rooms of what parameters lead to that are declared as arrays, by their numbers
   * @param program whether the unit is {@code main}
   */
  PointerDrafts(
      SourceModel source,
      ShapeOptions options,
      ShapeGuess guess,
      ObjectDrafts drafts,
      Map<Integer, ArrayRoom.Room> rooms,
      boolean program,
      UsedMembers members) {
    this.members = members;
    this.source = source;
    this.options = options;
    this.guess = guess;
    this.drafts = drafts;
    this.rooms = rooms;
    this.program = program;
  }

  /** Adds the pointers of an object. */
  void addTo(ObjectDraft draft) {
    if (draft.origin instanceof InputObject.InitialVariable variable
        && STANDARD_STREAMS.contains(variable.irName())) {
      return; // they lead where the program's start left them
    }
    InputObject.Contents contents = draft.contents();
    if (!contents.element().containsPointer()) {
      return;
    }
    for (long i = 0; i < contents.count() && draft.slots.size() < MAX_SLOTS_PER_OBJECT; i++) {
      ObjectPart.element(draft.name, contents, i)
          .pointers(members, Integer.MAX_VALUE)
          .forEach(part -> addSlots(draft, part));
    }
  }

  private void addSlots(ObjectDraft draft, ObjectPart part) {
    unfollowed =
        !part.used() || draft.large() && part.highestIndex() >= ELEMENTS_OF_LARGE_VARIABLES;
    if (part.type() instanceof CType.Pointer declared) {
      guesses = () -> part.member().map(this::casts).orElse(draft.guesses);
      CType.Pointer pointer =
          completed(declared, part.member().map(this::known).orElse(draft.pointee));
      draft.slots.add(slot(draft, pointer, part.offset(), part.path()));
    } else {
      addUnionSlots(draft, (CType.Record) part.type(), part.offset(), part.path());
    }
  }

  private List<PointeeTypes.Container> casts(ObjectPart.Member member) {
    return member.casts(source.pointees().guesses());
  }

  /** What an untyped member points to, if the file says so. */
  private Optional<CType> known(ObjectPart.Member member) {
    return source.pointees().member(member.owner(), member.name());
  }

  private static CType.Pointer completed(CType.Pointer pointer, Optional<CType> pointee) {
    return pointee.map(type -> pointer.to(type, 0)).orElse(pointer);
  }

  private void addUnionSlots(ObjectDraft draft, CType.Record union, long offset, String path) {
    UnionSlots slots = UnionSlots.of(union, path);
    if (draft.origin instanceof InputObject.InitialVariable) { // of which each is as initialised
      slots.slots().forEach(leaf -> draft.slots.add(slot(draft, leaf, offset)));
      return;
    }
    slots
        .choices(leaf -> slot(draft, leaf, offset).choices)
        .forEach(
            (leaf, choices) -> {
              SlotDraft slot = new SlotDraft(offset + leaf.offset(), leaf.path(), pointer(leaf));
              slot.choices.addAll(choices);
              draft.slots.add(slot);
            });
  }

  private SlotDraft slot(ObjectDraft draft, UnionSlots.Leaf leaf, long start) {
    guesses = () -> casts(leaf.member());
    return slot(draft, pointer(leaf), start + leaf.offset(), leaf.path());
  }

  private CType.Pointer pointer(UnionSlots.Leaf leaf) {
    return completed(leaf.type(), known(leaf.member()));
  }

  private SlotDraft slot(ObjectDraft owner, CType.Pointer pointer, long offset, String path) {
    boolean declaredArray = owner.declaredArray().isPresent() && !owner.nullable;
    boolean fixedNotNull = options.notNullAt(path);
    SlotDraft slot = new SlotDraft(offset, path, pointer);
    if (owner.origin instanceof InputObject.InitialVariable) {
      slot.choices.add(new PointerTarget.Beyond()); // the initialiser is the other choice
      return slot;
    }
    if (InputObject.isBlank("*" + path)) {
      InputObject.Origin origin = new InputObject.Pointee(owner.id, offset);
      ObjectDraft blank =
          drafts.add(origin, "*" + path, pointer.pointee(), 1, ObjectDraft.Sizing.FIXED, 1, false);
      slot.choices.add(new PointerTarget.Into(blank.id, 0));
      return slot;
    }
    if (!declaredArray && !fixedNotNull && !isArgumentVector(owner)) {
      slot.choices.add(new PointerTarget.Null());
    }
    if (pointer.pointee() instanceof CType.Function function) {
      slot.choices.addAll(functions.computeIfAbsent(function, this::functionsOfType));
      return slot;
    }
    Optional<SlotDraft> equal = Aliases.leader(drafts.all(), path, options);
    if (equal.isPresent()) {
      slot.choices.clear();
      slot.choices.addAll(equal.get().choices); // there is no object of its own
      if (declaredArray || fixedNotNull) {
        slot.choices.removeIf(PointerTarget.Null.class::isInstance);
      }
      return slot;
    }
    if (unfollowed || owner.depth >= guess.pointerDepth() || drafts.full(owner)) {
      slot.choices.add(new PointerTarget.Beyond());
      return slot;
    }
    Optional<ObjectDraft> own = pointee(owner, pointer, offset, path);
    if (pointer.pointee() instanceof CType.Pointer) {
      own.ifPresent(array -> array.guesses = guesses.get());
    }
    slot.choices.add(
        own.<PointerTarget>map(target -> new PointerTarget.Into(target.id, target.before))
            .orElseGet(PointerTarget.Beyond::new));
    (PointeeGuesses.isUntyped(pointer.pointee())
            ? guesses.get().stream().filter(each -> members.casts(each.type()))
            : source.pointees().around(pointer.pointee()).stream())
        .limit(MOST_CONTAINERS)
        .forEach(around -> addContainer(owner, slot, around));
    return slot;
  }

  /** The source's functions of a type whose addresses are taken, and then its stub. */
  private List<PointerTarget> functionsOfType(CType.Function type) {
    String stub = StubNames.forPointerTo(type);
    List<PointerTarget> targets = new ArrayList<>();
    for (FunctionInfo candidate : source.functions()) {
      if (candidate.addressTaken()
          && StubNames.signature(candidate.type()).equals(StubNames.signature(type))) {
        targets.add(new PointerTarget.Function(candidate.name()));
      }
    }
    targets.add(new PointerTarget.Function(stub));
    return targets;
  }

  /** Lets a pointer lead to a part of a larger object. */
  private void addContainer(ObjectDraft owner, SlotDraft slot, PointeeTypes.Container around) {
    long most = drafts.room(owner.depth + 1) / around.type().sizeBytes();
    long least = around.offset() / around.type().sizeBytes() + 1;
    if (owner.declaredArray().isPresent()
        || options.lengthAt(slot.path).isPresent()
        || options.stringAt(slot.path).isPresent()
        || most < least) {
      return; // the user says what there is, or it is too large for a guess
    }
    InputObject.Origin origin = new InputObject.Pointee(owner.id, slot.offset);
    String path = "(" + PointeeGuesses.cast(around.type()).orElse("") + slot.path + ")";
    long first =
        around.type() instanceof CType.Record ? 1 : capacity(owner, slot.type.to(around.type(), 0));
    long count = Math.clamp(guess.grown().getOrDefault(path, first), least, most);
    ObjectDraft target =
        drafts.add(
            origin, "*" + path, around.type(), count, ObjectDraft.Sizing.GUESSED, owner.depth + 1);
    target.before = around.offset();
    slot.choices.add(new PointerTarget.Into(target.id, around.offset()));
  }

  /** Whether a parameter is the {@code argv} of {@code main}. */
  private boolean isArgumentVector(ObjectDraft draft) {
    return program
        && draft.origin.equals(new InputObject.Parameter(1))
        && MainArguments.isVector(draft.element);
  }

  /** A pointer's own object; nothing where there is no room for what is only a guess. */
  private Optional<ObjectDraft> pointee(
      ObjectDraft owner, CType.Pointer pointer, long offset, String path) {
    InputObject.Origin origin = new InputObject.Pointee(owner.id, offset);
    int depth = owner.depth + 1;
    String name = "*" + path;
    Optional<CType.Array> declared = owner.declaredArray();
    if (declared.isPresent()) {
      return Optional.of(declaredArray(owner, declared.get(), origin, path));
    }
    if (CType.Opaque.isStream(pointer.pointee())) {
      return Optional.of(stream(origin, path, depth));
    }
    CType element = pointer.pointee().voidAsBytes();
    Optional<Long> string = options.stringAt(path);
    if (string.isPresent()) {
      long bytes = Math.addExact(string.get(), 1);
      return Optional.of(
          drafts.add(origin, name, element, bytes, ObjectDraft.Sizing.STRING, depth));
    }
    Optional<Long> length = options.lengthAt(path);
    if (length.isPresent()) {
      return Optional.of(
          drafts.add(origin, name, element, length.get(), ObjectDraft.Sizing.FIXED, depth));
    }
    Map<String, Long> grown = guess.grown();
    boolean text = element.isChar() && !options.bufferAt(path);
    long count =
        text
            ? grown.getOrDefault(path, guess.stringCapacity()) + 1
            : grown.getOrDefault(path, capacity(owner, pointer));
    if (!element.flexible()
        && drafts.isSparse(origin, name, element)
        && SparseInputs.denseBytes(element) <= drafts.room(depth)) {
      return Optional.of(
          drafts.add(origin, name, element, 1, ObjectDraft.Sizing.GUESSED, depth, true));
    }
    long room = drafts.room(depth);
    if (element.sizeBytes() > room) {
      return Optional.empty();
    }
    long before = element.flexible() ? 0 : LayoutBuilder.elementsBefore(guess, path, element);
    if ((before + count) * element.sizeBytes() > room) {
      before = 0;
      count = count * element.sizeBytes() > room ? 1 : count;
    }
    ObjectDraft.Sizing sizing =
        text ? ObjectDraft.Sizing.GUESSED_STRING : ObjectDraft.Sizing.GUESSED;
    ObjectDraft target = drafts.add(origin, name, element, before + count, sizing, depth);
    target.before = before * element.sizeBytes();
    return Optional.of(target);
  }

  /** What a parameter leads to that is declared as an array. */
  private ObjectDraft declaredArray(
      ObjectDraft owner, CType.Array array, InputObject.Origin origin, String path) {
    Optional<ArrayRoom.Room> room = Optional.ofNullable(rooms.get(owner.id));
    boolean guessed = room.map(ArrayRoom.Room::guessed).orElse(false);
    long elements = room.map(ArrayRoom.Room::elements).orElse(array.count());
    long grown = guessed ? guess.grown().getOrDefault(path, 0L) : 0;
    ObjectDraft target =
        drafts.add(
            origin,
            "*" + path,
            array.element(),
            Math.max(elements, grown),
            guessed ? ObjectDraft.Sizing.GUESSED : ObjectDraft.Sizing.FIXED,
            owner.depth + 1);
    target.declaredBytes = array.sizeBytes();
    target.room = room.isPresent() ? elements * array.element().sizeBytes() : 0;
    return target;
  }

  /** How many elements are guessed at first. */
  private long capacity(ObjectDraft owner, CType.Pointer pointer) {
    return switch (pointer.pointee()) {
      case CType.Record _ -> guess.recordCapacity();
      case CType.Pointer _ ->
          isArgumentVector(owner) ? MainArguments.FIRST_CAPACITY : guess.pointerCapacity();
      case CType.Opaque _, CType.Function _ -> 1L;
      case CType.Void _ -> UNTYPED_BYTES;
      default -> guess.scalarCapacity();
    };
  }

  /** What is left to be read from a stream. */
  private ObjectDraft stream(InputObject.Origin origin, String path, int depth) {
    Optional<Long> given = options.lengthAt(path).or(() -> options.stringAt(path));
    long capacity = given.orElseGet(() -> guess.grown().getOrDefault(path, guess.inputCapacity()));
    return drafts.add(
        origin,
        "*" + path,
        CType.Int.INPUT,
        Math.addExact(capacity, 1),
        given.isPresent() ? ObjectDraft.Sizing.STRING : ObjectDraft.Sizing.GUESSED_STRING,
        depth);
  }
}
