package org.farkas.benchmarks.field.whole;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.farkas.benchmarks.field.ClassFiles;
import org.farkas.benchmarks.field.JavaFileCheck;
import org.farkas.benchmarks.field.JavaSuite;
import org.farkas.benchmarks.field.JavaTools;
import org.farkas.benchmarks.field.Score;
import org.farkas.benchmarks.field.Share;
import org.jacoco.core.tools.ExecFileLoader;
import org.jspecify.annotations.NullMarked;

/**
 * Runs the delivered Java suites against the prepared classes. They run together, as in a build. A
 * group that fails is halved, until each failing suite is alone.
 */
@NullMarked
final class JavaSuites {
  private static final Duration STEP_LIMIT = Duration.ofMinutes(2);

  /** As Maven chooses it. A suite may expect the values of that JDK. */
  private static final Path BUILD_JAVA =
      Optional.ofNullable(System.getenv("JAVA_HOME"))
          .map(it -> Path.of(it, "bin", "java"))
          .orElse(Path.of("java"));

  private record Delivered(String className, List<Path> files) {}

  private final JavaSources sources;
  private final JavaTools tools;
  private final List<Path> classPath;
  private final Path scratch;
  private final ExecFileLoader probes = new ExecFileLoader();
  private final List<JavaSuite> passing = new ArrayList<>();
  private final List<String> remarks = new ArrayList<>();

  private JavaSuites(JavaSources sources, JavaTools tools, Path scratch) throws IOException {
    this.sources = sources;
    this.tools = tools;
    this.classPath = sources.project().testClassPath();
    this.scratch = scratch;
  }

  static SuiteCoverage check(JavaSources sources, JavaTools tools, Path out, Path scratch)
      throws IOException {
    JavaSuites run = new JavaSuites(sources, tools, scratch);
    int suites = run.testAll(out);
    return new SuiteCoverage(
        sources.classes().branches(run.probes.getExecutionDataStore()),
        new Share(suites - run.remarks.size(), suites),
        run.remarks);
  }

  /** Of a sample of covered public methods, those whose plain return fails a suite. */
  static Share plainReturns(JavaSources sources, JavaTools tools, Path out, Path scratch, int count)
      throws IOException {
    JavaSuites run = new JavaSuites(sources, tools, scratch);
    run.testAll(out);
    return JavaPlainReturns.caught(
        sources, run.probes.getExecutionDataStore(), count, scratch, run::passWith);
  }

  /** The suite of the changed class runs first, because it mostly decides. */
  private boolean passWith(Path classes, String changedClass) throws IOException {
    String own = Pattern.quote(changedClass.replaceFirst("\\$.*", "")) + "\\w*Test.*";
    for (String names : List.of(own, ".*Test.*")) {
      for (JavaSuite suite : passing) {
        if (!suite.passesWith(classes, names, STEP_LIMIT)) {
          return false;
        }
      }
    }
    return true;
  }

  /** Returns the number of suites. */
  private int testAll(Path out) throws IOException {
    List<Delivered> suites = new ArrayList<>();
    for (String name : sources.classes().topLevelNames()) {
      List<Path> files = JavaSuite.sources(out, name);
      if (!files.isEmpty()) {
        suites.add(new Delivered(name, files));
      }
    }
    if (!suites.isEmpty()) {
      test(suites);
    }
    return suites.size();
  }

  /** PIT's mutants of the sampled files that their own suites kill. */
  static MutantSample.Kills killed(
      JavaSources sources, List<String> roots, JavaTools tools, Path out, Path scratch)
      throws IOException {
    Map<String, ClassFiles> compiled = sources.project().compiledSources(roots);
    SortedMap<String, Long> branches = new TreeMap<>();
    for (Map.Entry<String, ClassFiles> each : compiled.entrySet()) {
      branches.put(each.getKey(), each.getValue().branchCount());
    }
    JavaFileCheck check =
        new JavaFileCheck(tools, sources.project().testClassPath(), out, BUILD_JAVA);
    MutantSample.Kills killed = MutantSample.Kills.NONE;
    for (String file : MutantSample.files(branches)) {
      Score score =
          check.score(
              sources.project().root().resolve(file),
              Objects.requireNonNull(compiled.get(file)),
              Files.createTempDirectory(scratch, "mutants"),
              Instant.now().plus(STEP_LIMIT));
      score.remarks().forEach(System.err::println);
      killed = killed.plus(new MutantSample.Kills(score.mutants(), score.coveredMutants()));
    }
    return killed;
  }

  /** Keeps only the probes of runs that pass. */
  private void test(List<Delivered> group) throws IOException {
    Path folder = Files.createTempDirectory(scratch, "check");
    JavaSuite suite = new JavaSuite(tools, sources.classes(), classPath, folder, BUILD_JAVA);
    List<Path> files = group.stream().flatMap(each -> each.files().stream()).toList();
    Optional<String> failure = suite.test(files, STEP_LIMIT).failure();
    if (failure.isEmpty()) {
      probes.load(suite.probes().toFile());
      passing.add(suite);
    } else if (group.size() == 1) {
      remarks.add(group.getFirst().className() + ": " + failure.get());
    } else {
      test(group.subList(0, group.size() / 2));
      test(group.subList(group.size() / 2, group.size()));
    }
  }
}
