package org.farkas.jvm.classes;

import org.jspecify.annotations.NullMarked;

/**
 * A loop invariant: at the start of each iteration, an {@code int} or {@code long} variable is at
 * least, or at most, what it was when the loop was entered.
 *
 * @param header the number of instructions before the loop's first one
 * @param local the slot of the variable
 */
@NullMarked
public record LoopFact(int header, int local, boolean atLeast) {}
