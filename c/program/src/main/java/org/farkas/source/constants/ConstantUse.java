package org.farkas.source.constants;

import java.math.BigInteger;
import org.jspecify.annotations.NullMarked;

/**
 * A constant that the source uses with a slot.
 *
 * @param name a macro or an enumerator; empty for any other constant
 * @param negated whether the source writes a minus before the name; the value includes it
 */
@NullMarked
public record ConstantUse(Role role, String name, boolean negated, BigInteger value) {
  /** What the source does with the constant. */
  public enum Role {
    /** Assigns, returns or passes it. */
    STORED,
    /** Tests for equality with it, as a case label does too. */
    COMPARED,
    /** Tests for less or greater. */
    LIMIT,
    /** Sets its bits. */
    SET_FLAG,
    /** Tests or clears its bits. */
    TESTED_FLAG,
    /** Stores or compares a character literal. */
    CHARACTER,
    /** Stores the result of arithmetic. There is no constant. */
    COMPUTED
  }

  String text() {
    return negated ? "-" + name : name;
  }
}
