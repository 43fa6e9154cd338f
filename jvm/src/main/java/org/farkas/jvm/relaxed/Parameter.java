package org.farkas.jvm.relaxed;

import org.farkas.expr.Term;
import org.jspecify.annotations.NullMarked;

/**
 * A parameter of an integral type or {@code boolean}.
 *
 * @param index among all parameters of the method, without the receiver
 * @param variable as wide as the type; one bit for {@code boolean}
 */
@NullMarked
public record Parameter(int index, Term variable) {}
