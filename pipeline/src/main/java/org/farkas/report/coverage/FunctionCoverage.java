package org.farkas.report.coverage;

import java.util.List;
import java.util.stream.Stream;
import org.farkas.report.Outline;
import org.jspecify.annotations.NullMarked;

/**
 * A function or method.
 *
 * @param id unique within its file, and usable as an anchor
 * @param blocks of its control-flow graph, as in {@link org.farkas.report.Outline}; none if the
 *     result has no outline
 */
@NullMarked
public record FunctionCoverage(
    String id,
    String name,
    int line,
    List<Site> sites,
    List<Outline.Block> blocks,
    List<Branch> edges) {

  /**
   * An edge of the graph.
   *
   * @param site the id of the site that explains it; or empty
   */
  public record Branch(int from, int to, String text, Status status, String site) {}

  public Stream<TargetResult> targets() {
    return sites.stream().flatMap(site -> site.targets().stream());
  }

  public Counts counts() {
    return Counts.of(targets());
  }
}
