package org.farkas.benchmarks.field.whole;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.farkas.benchmarks.Usage;
import org.farkas.benchmarks.field.CodeBase;
import org.farkas.benchmarks.field.Command;
import org.farkas.benchmarks.field.Generator;
import org.farkas.benchmarks.field.JavaTools;
import org.farkas.benchmarks.field.Share;
import org.jspecify.annotations.NullMarked;

/** Runs the README's command in a fresh clone, and stores what the suites cover. */
@NullMarked
record WholeRun(Path checkout, Generator generator, RunStore store) {
  private static final Duration SET_UP_LIMIT = Duration.ofMinutes(10);

  /** Starts the launcher once, so that no run includes the time to build Farkas. */
  static WholeRun prepare(Path checkout, Path launcher, RunStore store) throws IOException {
    Command.run(store.folder(), SET_UP_LIMIT, List.of(launcher.toAbsolutePath() + "", "--version"))
        .require("starting " + launcher);
    return new WholeRun(checkout, new Generator(launcher, List.of()), store);
  }

  /** Throws only if the working copy is not prepared. A failure of Farkas is a low score. */
  void measure(CodeBase base, Path project) throws IOException {
    MainSources sources = store.quick() ? null : MainSources.of(base, project);
    Path folder = store.emptyFolder(base);
    Path clone = store.cloneOf(base);
    git(folder, "clone", "--quiet", "--no-checkout", project.toString(), clone.toString());
    git(clone, "checkout", "--quiet", "--detach", base.commit());

    List<String> arguments =
        new ArrayList<>(List.of(".", "--total-budget", store.budget().toSeconds() + "s"));
    if (base.language().equals("java") || store.check() == RunStore.Check.ROWS) {
      arguments.add("--install");
    }
    if (store.spark()) {
      arguments.add("--spark=local[%d]".formatted(Runtime.getRuntime().availableProcessors()));
    }
    Path costs = folder.resolve("costs.json");
    Command run;
    Usage usage;
    try (Usage.Meter meter = new Usage.Meter()) {
      run =
          generator.asTyped(
              clone,
              store.limit(),
              arguments,
              folder.resolve("generate.txt"),
              Map.of("FARKAS_JAVA_OPTS", "-Dfarkas.costs=" + costs, "SPARK_LOCAL_IP", "127.0.0.1"));
      usage = meter.read();
    }

    SuiteCoverage coverage =
        sources != null ? check(sources, clone, folder) : checkQuickly(base, clone);

    store.write(
        base,
        new WholeResult(
            base.commit(),
            base.sources(),
            run.status(),
            run.seconds(),
            usage,
            coverage,
            sources instanceof JavaSources java
                ? JavaEffort.of(java, clone, costs, run.seconds())
                : null,
            RunAccount.of(clone.resolve("farkas-out"), run, costs, coverage.remarks()),
            TestCounts.of(clone, costs),
            null,
            null,
            null));
  }

  /** Empties a sample of the public functions that a stored run covers, and adds the figure. */
  void addPlainReturns(CodeBase base, Path project, int count) throws IOException {
    Path folder = store.folder().resolve(base.repository());
    Path clone = store.cloneOf(base);
    Share caught =
        switch (MainSources.of(base, project)) {
          case JavaSources each ->
              JavaSuites.plainReturns(
                  each, JavaTools.fetch(checkout), clone.resolve("farkas-out"), folder, count);
          case NativeSources each ->
              NativeSuites.plainReturns(each, base.language().equals("cpp"), clone, folder, count);
        };
    store.write(base, store.read(base).orElseThrow().withPlainReturns(caught));
  }

  /** Runs the suites of a stored run on a sample of mutants, and adds the figure to its result. */
  void addMutants(CodeBase base, Path project) throws IOException {
    Path folder = store.folder().resolve(base.repository());
    Path clone = store.cloneOf(base);
    Path out = clone.resolve("farkas-out");
    MutantSample.Kills killed =
        switch (MainSources.of(base, project)) {
          case JavaSources each ->
              JavaSuites.killed(each, base.sources(), JavaTools.fetch(checkout), out, folder);
          case NativeSources each -> {
            List<NativeMutants> mutants = NativeMutants.sample(each, project, clone, folder);
            NativeSuites.check(
                each,
                clone,
                out,
                (suite, coverage) -> {
                  for (NativeMutants ofFile : mutants) {
                    ofFile.test(suite, coverage);
                  }
                });
            yield mutants.stream()
                .map(NativeMutants::killed)
                .reduce(MutantSample.Kills.NONE, MutantSample.Kills::plus);
          }
        };
    store.write(base, store.read(base).orElseThrow().withMutants(killed));
  }

  private SuiteCoverage checkQuickly(CodeBase base, Path clone) throws IOException {
    if (store.check() != RunStore.Check.PASSING) {
      return new SuiteCoverage(Share.NONE, Share.NONE, List.of());
    }
    return base.language().equals("java")
        ? JavaEffort.inBuild(clone)
        : NativeSuites.checkPlain(clone, clone.resolve("farkas-out"));
  }

  private SuiteCoverage check(MainSources sources, Path clone, Path folder) throws IOException {
    Path out = clone.resolve("farkas-out");
    return switch (sources) {
      case NativeSources each -> NativeSuites.check(each, clone, out, (_, _) -> {});
      case JavaSources each -> JavaSuites.check(each, JavaTools.fetch(checkout), out, folder);
    };
  }

  private static void git(Path folder, String... arguments) throws IOException {
    List<String> words = new ArrayList<>(List.of("git"));
    words.addAll(List.of(arguments));
    Command.run(folder, SET_UP_LIMIT, words).require(String.join(" ", words));
  }
}
