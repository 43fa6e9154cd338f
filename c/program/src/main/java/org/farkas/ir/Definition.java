package org.farkas.ir;

import java.util.List;
import java.util.Set;
import org.farkas.base.SourceSpan;
import org.jspecify.annotations.NullMarked;

/**
 * A function or variable as the compiler has made it, without the names of its locals and types.
 *
 * @param hash of its own code or contents, including its literals
 * @param uses the symbols that it names, once for each use
 * @param where unknown for a variable
 */
@NullMarked
public record Definition(String hash, List<String> uses, Set<Trait> traits, SourceSpan where) {
  public enum Trait {
    FUNCTION,
    INTERNAL,
    /** Its name is the compiler's choice, so its users have its hash instead. */
    UNNAMED,
    /** Each file that needs it has a copy. */
    INLINE,
    /** Another definition may take its place. */
    REPLACEABLE,
    /** It has assembly or atomic operations, whose meaning a {@link Function} does not keep. */
    LOW_LEVEL
  }

  public boolean is(Trait trait) {
    return traits.contains(trait);
  }
}
