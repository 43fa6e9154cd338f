package org.farkas.emit.request;

import java.math.BigInteger;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * Values that a test must state as numbers. Tests name constants and set variables themselves, so
 * no other check fails if these values change.
 *
 * @param constants by the name of a macro or enumerator
 * @param initialValues by the IR name of a variable
 */
@NullMarked
public record PinnedValues(
    Map<String, BigInteger> constants, Map<String, BigInteger> initialValues) {
  public static final PinnedValues NONE = new PinnedValues(Map.of(), Map.of());
}
