package org.farkas.benchmarks.field;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.farkas.benchmarks.field.LlvmCoverage.Body;
import org.farkas.benchmarks.field.LlvmCoverage.Region;
import org.jspecify.annotations.NullMarked;

/** A C or C++ file with the functions that clang finds in it, whatever Farkas finds. */
@NullMarked
public record MeasuredFile(Path path, SourceText source, List<Body> bodies) {
  /**
   * A target that Farkas reports.
   *
   * @param unsupported whether it is open for that reason
   */
  public record Target(int line, boolean decided, boolean byExistingTests, boolean unsupported) {}

  public static MeasuredFile of(Path path, LlvmCoverage coverage) throws IOException {
    SourceText source = SourceText.read(path);
    return new MeasuredFile(path, source, coverage.bodies(path, source));
  }

  /** Returns the bodies in source order, without lambdas and repeated template instances. */
  List<Region> functions() {
    List<Region> outermost = new ArrayList<>();
    for (Region body :
        bodies.stream().map(Body::body).sorted(Comparator.comparingInt(Region::start)).toList()) {
      if (outermost.isEmpty() || !outermost.getLast().contains(body.start())) {
        outermost.add(body);
      }
    }
    return outermost;
  }

  public boolean isCode(int offset) {
    return innermost(offset).anyMatch(Region::code);
  }

  public boolean isExecuted(int offset) {
    return innermost(offset).anyMatch(Region::executed);
  }

  private Stream<Region> innermost(int offset) {
    return bodies.stream().flatMap(body -> body.innermost(offset).stream());
  }

  Share branches() {
    return LlvmCoverage.branches(bodies.stream());
  }

  /** Adds the counts of a run. Functions that its program lacks stay, uncovered. */
  public MeasuredFile with(LlvmCoverage run) {
    List<Body> all = new ArrayList<>(bodies);
    all.addAll(run.bodies(path, source));
    return new MeasuredFile(path, source, all);
  }

  /**
   * Returns the decided share of the targets. A function of which Farkas decides nothing has at
   * least one target for its entry and one for each branch, even if Farkas does not list it.
   */
  public Share decided(List<Target> targets) {
    long whole = targets.size();
    for (Map.Entry<Region, List<Target>> each : byFunction(targets).entrySet()) {
      List<Target> own = each.getValue();
      if (own.stream().noneMatch(Target::decided)) {
        Stream<Body> inside =
            bodies.stream().filter(body -> each.getKey().contains(body.body().start()));
        whole += Math.max(0, 1 + LlvmCoverage.branches(inside).whole() - own.size());
      }
    }
    return new Share(targets.stream().filter(Target::decided).count(), whole);
  }

  /** Returns the share of the functions that have no targets, or only unsupported ones. */
  Share refused(List<Target> targets) {
    Collection<List<Target>> functions = byFunction(targets).values();
    long refused =
        functions.stream().filter(own -> own.stream().allMatch(Target::unsupported)).count();
    return new Share(refused, functions.size());
  }

  private Map<Region, List<Target>> byFunction(List<Target> targets) {
    Map<Region, List<Target>> owned = new LinkedHashMap<>();
    int previousLine = 0;
    for (Region function : functions()) {
      // A function's entry target lies before its body, so it owns the lines since the last body.
      int firstLine = Math.min(previousLine + 1, source.line(function.start()));
      int lastLine = source.line(function.end() - 1);
      owned.put(
          function,
          targets.stream()
              .filter(each -> firstLine <= each.line && each.line <= lastLine)
              .toList());
      previousLine = lastLine;
    }
    return owned;
  }
}
