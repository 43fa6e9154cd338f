package org.farkas.testcase;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.farkas.source.CType;
import org.farkas.source.PointeeGuesses;
import org.farkas.source.SourceModel;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/**
 * The members of structures whose pointers get objects among the inputs. A unit names few of the
 * pointers in a large structure. The others lead {@link PointerTarget.Beyond} the layout, so an
 * access that does need one blocks proofs and makes the guess grow.
 *
 * @param names empty for all members
 */
@NullMarked
public record UsedMembers(Optional<Set<String>> names) {
  public static final UsedMembers ALL = new UsedMembers(Optional.empty());

  /** A guess that has grown deeper follows all members. */
  private static final int MAX_DEPTH = 5;

  /** The members that some functions name. C++ also uses members in code that is never written. */
  public static UsedMembers of(SourceModel source, Set<String> functions) {
    if (source.language() != Language.C) {
      return ALL;
    }
    return new UsedMembers(
        Optional.of(
            functions.stream()
                .map(each -> source.pointees().guesses().members().getOrDefault(each, List.of()))
                .flatMap(List::stream)
                .collect(Collectors.toUnmodifiableSet())));
  }

  /** The members for a guess that follows pointers so deep. */
  public UsedMembers at(int depth) {
    return depth > MAX_DEPTH ? ALL : this;
  }

  /** Whether the unit casts an untyped pointer to a pointer to this type. */
  public boolean casts(CType pointee) {
    return names
        .map(all -> PointeeGuesses.cast(pointee).filter(all::contains).isPresent())
        .orElse(true);
  }

  /** Whether a member is used. A structure at the start of another can be reached by a cast. */
  public boolean has(CType.Field field) {
    return field.name().isEmpty()
        || (field.offsetBits() == 0 && field.type() instanceof CType.Record)
        || names.map(all -> all.contains(field.name())).orElse(true);
  }
}
