package org.farkas.search;

import org.farkas.testcase.InputVector;
import org.farkas.trace.Observations;
import org.jspecify.annotations.NullMarked;

/**
 * A shrunk {@linkplain Examples example} that has covered a target or evaluates an open decision.
 *
 * @param seen what its run shows
 */
@NullMarked
public record StartingPoint(InputVector inputs, Observations seen) {}
