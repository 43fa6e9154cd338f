package org.farkas.jvm.relaxed;

import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * Arguments with which a call takes a branch in the relaxed model. The others do not matter there.
 *
 * @param strings by the index of the parameter
 */
@NullMarked
public record Arguments(Map<Parameter, Long> numbers, Map<Integer, String> strings) {}
