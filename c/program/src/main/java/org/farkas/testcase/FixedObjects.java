package org.farkas.testcase;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.farkas.source.CType;
import org.farkas.source.FixedMemory;
import org.farkas.source.SourceModel;

/**
 * The objects of a layout that lie at fixed addresses: what the program itself writes as numbers,
 * and registers whose address an input is.
 */
final class FixedObjects {
  /** From here on, a 32-bit process has its libraries and its stack. */
  private static final long END_32_BITS = 0xF000_0000L;

  private final SourceModel source;
  private final ShapeOptions options;
  private final ShapeGuess guess;
  private final List<Piece> pieces = new ArrayList<>();

  FixedObjects(SourceModel source, ShapeOptions options, ShapeGuess guess) {
    this.source = source;
    this.options = options;
    this.guess = guess;
  }

  /** An object to be laid out. */
  record Piece(
      InputObject.Fixed origin,
      String name,
      CType element,
      long count,
      ObjectDraft.Sizing sizing) {}

  /** The memory that a unit names by address; {@code used} are the names of what it uses. */
  List<Piece> named(Set<String> used) {
    addMemory(used);
    return List.copyOf(pieces);
  }

  /** The memory whose addresses these inputs hold. */
  List<Piece> addressed(List<ObjectDraft> inputs) {
    int before = pieces.size();
    if (guess.grown().keySet().stream()
        .anyMatch(path -> path.startsWith(BaseAddresses.pointer("")))) {
      inputs.forEach(
          draft ->
              BaseAddresses.possible(draft.finish()).forEach(cell -> addRegisters(cell.path())));
    }
    return List.copyOf(pieces.subList(before, pieces.size()));
  }

  private void addMemory(Set<String> used) {
    List<FixedMemory> all =
        source.fixedMemory().stream().filter(memory -> used.contains(memory.name())).toList();
    for (int i = 0; i < all.size(); i++) {
      FixedMemory memory = all.get(i);
      if (memory.mappable()
          && (source.pointerBytes() > Integer.BYTES || memory.address() < END_32_BITS)) {
        String path = memory.pointer();
        long end = i + 1 < all.size() ? all.get(i + 1).address() : Long.MAX_VALUE;
        long most = (end - memory.address()) / memory.type().sizeBytes();
        long guessed = guess.grown().getOrDefault(path, 1L);
        Optional<Long> length = options.lengthAt(path);
        pieces.add(
            new Piece(
                new InputObject.Fixed(memory.address()),
                "*" + path,
                memory.type(),
                Math.clamp(length.orElse(guessed), 1, most),
                length.isPresent() ? ObjectDraft.Sizing.FIXED : ObjectDraft.Sizing.GUESSED));
      }
    }
  }

  /** Memory whose address an input is, if the unit was seen to follow it. */
  private void addRegisters(String input) {
    String pointer = BaseAddresses.pointer(input);
    Long capacity = guess.grown().get(pointer);
    if (capacity == null) {
      return;
    }
    List<Long> taken = pieces.stream().map(piece -> piece.origin().address()).toList();
    BaseAddresses.place(options, input, taken, source.fixedMemory())
        .ifPresent(
            address ->
                pieces.add(
                    new Piece(
                        new InputObject.Fixed(address),
                        "*" + pointer,
                        BaseAddresses.register(),
                        capacity,
                        ObjectDraft.Sizing.GUESSED)));
  }
}
