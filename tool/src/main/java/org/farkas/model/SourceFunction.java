package org.farkas.model;

import org.farkas.base.SourceSpan;
import org.jspecify.annotations.NullMarked;

/** A function or method, as far as selecting units and their scope needs to know it. */
@NullMarked
public interface SourceFunction {
  /** The name that is unique within its {@link DecisionModel}. */
  String name();

  SourceSpan where();

  /** Whether only code of the same file can name it. */
  boolean fileLocal();

  /** Whether the source contains its body. */
  boolean defined();

  /** Whether it belongs to the platform and not to the user's code. */
  boolean fromSystemHeader();
}
