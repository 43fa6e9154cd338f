package org.farkas.criteria.names;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * What a reader sees of a test.
 *
 * @param function tests with the same one are contrasted, and get different names
 * @param effects what the call does, such as {@code returns -EINVAL}. The first is always in the
 *     name, and the others only tell tests apart.
 * @param circumstances of two equally good causes, the earlier is chosen
 * @param succeeds whether the call has an effect, and reports no error
 * @param size how much a reader has to take in
 */
@NullMarked
public record Example(
    String function,
    List<String> effects,
    List<Circumstance> circumstances,
    boolean succeeds,
    long size) {
  String effect() {
    return effects.isEmpty() ? "" : effects.getFirst();
  }

  /** The number of inputs that are null or empty, and of arguments that are zero. */
  long absences() {
    return circumstances.stream()
        .filter(
            it ->
                it.value()
                    .matches(
                        it.kind() == Circumstance.Kind.ARGUMENT
                            ? "(?i)null|empty|0"
                            : "(?i)null|empty"))
        .count();
  }

  long failures() {
    return circumstances.stream().filter(it -> it.kind() == Circumstance.Kind.FAILURE).count();
  }
}
