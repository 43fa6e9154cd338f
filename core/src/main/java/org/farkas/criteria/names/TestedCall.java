package org.farkas.criteria.names;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * What a language knows of a test beside its trace.
 *
 * @param function the unit, as decisions name it
 * @param shownName the unit's name for readers
 * @param behaviour what the unit does, such as {@code returns -EINVAL}; may be empty
 * @param inputs the inputs as conditions, such as {@code len == 3}
 */
@NullMarked
public record TestedCall(
    String function, String shownName, String behaviour, List<String> inputs) {}
