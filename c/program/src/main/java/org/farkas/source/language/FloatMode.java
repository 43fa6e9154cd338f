package org.farkas.source.language;

import org.jspecify.annotations.NullMarked;

/** How the build's compiler may evaluate floating-point code. Farkas itself is always strict. */
@NullMarked
public enum FloatMode {
  /** Each operation rounds to its type. */
  STRICT,
  /** A multiplication and an addition may become one instruction that rounds once (C11 6.5p8). */
  FUSED,
  /** Results and constants may keep the precision of the x87 (C11 5.2.4.2.2p9). */
  EXTENDED
}
