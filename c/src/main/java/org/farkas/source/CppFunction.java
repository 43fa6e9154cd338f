package org.farkas.source;

import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * What a C++ function has beyond its {@link FunctionInfo}, which describes its {@link CppEntry}.
 *
 * @param signature such as {@code ns::Pump::step(int) const}
 * @param symbol the mangled name of its body; empty for templates, constructors and destructors,
 *     which have several, and for {@code main}, which is renamed
 * @param helper whether only other functions can call it: a template, or a method that is not
 *     public
 * @param entry empty if tests cannot call it
 * @param obstacle why not; empty if they can
 */
@NullMarked
public record CppFunction(
    String qualifiedName,
    String signature,
    String symbol,
    boolean helper,
    Optional<CppEntry> entry,
    String obstacle) {
  public CppFunction with(CppEntry other) {
    return new CppFunction(qualifiedName, signature, symbol, helper, Optional.of(other), obstacle);
  }

  /** The same function without an entry. */
  public CppFunction refused(String reason) {
    return new CppFunction(qualifiedName, signature, symbol, helper, Optional.empty(), reason);
  }
}
