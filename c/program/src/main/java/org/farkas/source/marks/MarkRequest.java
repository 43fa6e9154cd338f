package org.farkas.source.marks;

import java.util.Optional;
import java.util.Set;
import org.farkas.model.Decision;
import org.jspecify.annotations.NullMarked;

/**
 * What the front end marks in a file besides decisions.
 *
 * @param postcondition a check after each call of one function
 * @param mutants whether to find the file's mutants, which does not change the instrumented text
 */
@NullMarked
public record MarkRequest(
    Set<Decision.Kind> kinds, Optional<Postcondition> postcondition, boolean mutants) {
  public static final MarkRequest NONE = new MarkRequest(Set.of());

  public MarkRequest {
    kinds = Set.copyOf(kinds);
    mutants = mutants || kinds.contains(Decision.Kind.MUTANT);
  }

  public MarkRequest(Set<Decision.Kind> kinds, Optional<Postcondition> postcondition) {
    this(kinds, postcondition, false);
  }

  public MarkRequest(Set<Decision.Kind> kinds) {
    this(kinds, Optional.empty());
  }
}
