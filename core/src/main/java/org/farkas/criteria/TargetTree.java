package org.farkas.criteria;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The partial execution tree that a search solved for a target, or else the last that it tried.
 *
 * @param k how often its paths repeat a branch
 * @param steps its branches in depth-first order, as far as they are listed
 * @param unlisted how many more there are
 */
@NullMarked
public record TargetTree(int k, int paths, boolean solved, List<Step> steps, int unlisted) {
  public TargetTree {
    steps = List.copyOf(steps);
  }

  /**
   * A branch of the tree.
   *
   * @param depth how many steps lie on the path before it
   * @param taken whether the solution takes it
   */
  public record Step(int depth, int line, String text, boolean taken) {}

  /** One line that says what the tree is. */
  public String summary() {
    return "%d %s, k = %d, %s"
        .formatted(
            paths,
            paths == 1 ? "path" : "paths",
            k,
            solved ? "solved along the steps marked *" : "not solved");
  }

  /** The steps as indented lines. */
  public List<String> lines() {
    Stream<String> listed =
        steps.stream()
            .map(
                each ->
                    "%s %sline %d: %s"
                        .formatted(
                            each.taken() ? "*" : " ",
                            "  ".repeat(Math.clamp(each.depth(), 0, steps.size())),
                            each.line(),
                            each.text()));
    return Stream.concat(listed, Stream.of("  and " + unlisted + " more").filter(_ -> unlisted > 0))
        .toList();
  }
}
