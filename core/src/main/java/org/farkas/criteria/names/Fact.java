package org.farkas.criteria.names;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Conditions that held together at some time in a run.
 *
 * @param always whether the run never evaluated them to anything else
 */
@NullMarked
record Fact(List<String> conditions, boolean always) {}
