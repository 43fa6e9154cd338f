package org.farkas.plan;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The objects and variables of a C++ test after the call, as the machine and a recording saw them.
 *
 * @param stubbed whether a stub stands for a constructor, and has set members to zero
 */
public record RecordedObjects(List<Root> roots, boolean stubbed) {
  /** What the unit has to do with a variable. */
  public enum Role {
    /** The unit is its constructor. */
    BUILT,
    /** The unit gets it as an argument or as its object, and may change it. */
    PASSED,
    /** The unit is one of its {@code const} methods. */
    READ,
    OTHER
  }

  /**
   * A variable.
   *
   * @param parts all that a test could compare of it
   * @param seen the {@linkplain CppCheck#topicOf topics} that the recording has
   * @param changed those of them that the unit has changed
   */
  public record Root(
      String name, Role role, List<CppCheck> parts, Set<String> seen, Set<String> changed) {}

  /** The topics that the unit has changed. */
  public Set<String> changed() {
    return roots.stream().flatMap(root -> root.changed().stream()).collect(Collectors.toSet());
  }
}
