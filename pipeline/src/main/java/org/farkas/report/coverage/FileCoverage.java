package org.farkas.report.coverage;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * A source file with all that the results say of it.
 *
 * @param name its path from {@link Coverage#root}
 * @param sites in source order
 */
@NullMarked
public record FileCoverage(
    String name,
    SourceText source,
    List<FunctionCoverage> functions,
    List<Site> sites,
    List<Fault> findings) {

  public Stream<TargetResult> targets() {
    return sites.stream().flatMap(site -> site.targets().stream());
  }

  FileCoverage withLikelyFindings() {
    return new FileCoverage(
        name, source, functions, sites, findings.stream().filter(Fault::likely).toList());
  }

  public Counts counts() {
    return Counts.of(targets());
  }
}
