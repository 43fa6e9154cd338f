package org.farkas.model;

import java.util.Optional;
import org.farkas.base.SourceSpan;
import org.jspecify.annotations.NullMarked;

/** A function or method, as far as selecting units and their scope needs to know it. */
@NullMarked
public interface SourceFunction {
  /** The name that is unique within its {@link DecisionModel}. */
  String name();

  /** The name with its scopes, which overloads share. */
  default String qualifiedName() {
    return name();
  }

  /** The name for readers, which tells overloads apart. */
  default String signature() {
    return name();
  }

  /** Whether it is tested only through its callers. */
  default boolean helper() {
    return false;
  }

  /** For an instance of a template, the name of the function that has its targets. */
  default Optional<String> template() {
    return Optional.empty();
  }

  SourceSpan where();

  /** Whether only code of the same file can name it. */
  boolean fileLocal();

  /** Whether the source contains its body. */
  boolean defined();

  /** Whether it belongs to the platform and not to the user's code. */
  boolean fromSystemHeader();

  /**
   * For the caller of a registered C++ lambda, the function that has the lambda and its targets.
   */
  default Optional<String> host() {
    return Optional.empty();
  }
}
