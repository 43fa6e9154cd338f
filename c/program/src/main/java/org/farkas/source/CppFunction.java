package org.farkas.source;

import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * What a C++ function has beyond its {@link FunctionInfo}, which describes its {@link CppEntry}.
 *
 * @param signature such as {@code ns::Pump::step(int) const}
 * @param symbol the mangled name of its body; empty for templates, constructors and destructors,
 *     which have several, and for {@code main}, which is renamed
 * @param helper whether only other functions can call it: a template, an instance without an entry,
 *     or a method that is not public
 * @param entry empty if tests cannot call it
 * @param obstacle why not; empty if they can
 * @param instance present for an instance of a template
 * @param host for the caller of a registered lambda, the function that has the lambda and its
 *     targets
 */
@NullMarked
public record CppFunction(
    String qualifiedName,
    String signature,
    String symbol,
    boolean helper,
    Optional<CppEntry> entry,
    String obstacle,
    Optional<Instance> instance,
    Optional<String> host) {
  /**
   * An instance of a template has an entry and no decisions. These belong to the template's own
   * function, which has no entry.
   *
   * @param template the name of that function
   * @param all whether every instance that the file makes of this template has a function
   * @param request the value of {@code --instantiate} that asks for it; or empty
   * @param identity the same in all files that make this instance, and in no others; empty for an
   *     unused member of a class
   */
  public record Instance(
      String template, String templateQualifiedName, boolean all, String request, String identity) {
    /** Starts the identity of an instance without external linkage, which files never share. */
    public static final String LOCAL = "local ";
  }

  /** Whether tests call it as the program does: through a stub that has received it. */
  public boolean isCalledBack() {
    return entry.filter(each -> each.unit().form() == CppCall.Form.CALLBACK).isPresent();
  }

  public CppFunction with(CppEntry other) {
    return new CppFunction(
        qualifiedName, signature, symbol, false, Optional.of(other), "", instance, host);
  }

  /** The same function without an entry. */
  public CppFunction refused(String reason) {
    return new CppFunction(
        qualifiedName,
        signature,
        symbol,
        helper || instance.isPresent(),
        Optional.empty(),
        reason,
        instance,
        host);
  }
}
