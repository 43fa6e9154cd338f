package org.farkas.benchmarks.field.whole;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.farkas.benchmarks.field.CodeBase;
import org.farkas.benchmarks.field.Command;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/** Measures Farkas on untouched clones. Run through {@code benchmarks/benchmark field --whole}. */
@NullMarked
@CommandLine.Command(
    name = "benchmarks/benchmark field",
    description = "Measures Farkas on whole code bases; see docs/internals/benchmarks.md.",
    sortOptions = false,
    showDefaultValues = true)
public final class WholeField implements Callable<Integer> {
  private static final Path CHECKOUT = Path.of(System.getProperty("checkout", "."));

  /** What the clone and the check of the suites are expected to take. It is not a limit. */
  private static final Duration CHECK_TIME = Duration.ofMinutes(2);

  @Option(names = "--whole", required = true)
  boolean whole;

  @Option(names = "--language", split = ",", description = "c, cpp, java, or several")
  List<String> languages = new ArrayList<>(List.of("c"));

  @Option(
      names = "--set",
      split = ",",
      description = "known, its halves work and blind, large, or a round such as round1")
  List<String> sets = new ArrayList<>(List.of("work"));

  @Option(names = "--only", split = ",", description = "only repositories with one in the name")
  List<String> only = new ArrayList<>();

  @Option(names = "--folder", description = "holds each working copy as OWNER/NAME, and the runs")
  Path folder = Path.of(System.getProperty("user.home"), "farkas-field");

  @Option(names = "--manifest", description = "the list of code bases")
  Path manifest = CHECKOUT.resolve("benchmarks/data/field.json");

  @Option(names = "--launcher", description = "the version of Farkas to measure")
  Path launcher = CHECKOUT.resolve("farkas");

  @Option(names = "--name", description = "names the stored runs; default: the launcher's commit")
  @Nullable String name;

  @Option(names = "--quick", description = "one minute for each code base, and no reference build")
  boolean quick;

  @Option(names = "--spark", description = "run campaigns on the processors of this machine")
  boolean spark;

  @Option(names = "--mutants", description = "also run the suites on the mutants of three files")
  boolean mutants;

  @Option(names = "--plain-returns", description = "also empty so many covered public functions")
  int plainReturns;

  @Option(names = "--seconds", description = "the --total-budget; default: 180, or 60 with --quick")
  @Nullable Integer seconds;

  @Option(names = "--cut", description = "stop Farkas at this multiple of the budget")
  int cut = 2;

  @Option(names = "--minutes", description = "start no further run that may end after this time")
  int minutes = 20;

  @Option(names = "--report", description = "print the stored runs; no run")
  boolean report;

  @Option(names = "--count", description = "print the lines and branches of the sources; no run")
  boolean count;

  @Option(names = "--help", usageHelp = true)
  boolean help;

  @Override
  public Integer call() throws IOException {
    int budgetSeconds = seconds != null ? seconds : quick ? 60 : 180;
    if (budgetSeconds < 1 || cut < 1) {
      throw new IOException("--seconds and --cut must be at least 1");
    }
    if (quick && (mutants || plainReturns > 0)) {
      throw new IOException(
          (mutants ? "--mutants" : "--plain-returns")
              + " needs the reference build; leave out --quick");
    }
    List<CodeBase> bases = selected();
    if (count) {
      WholeTable.printSizes(bases, folder, System.out);
      return 0;
    }
    RunStore.Check check = quick ? RunStore.Check.PASSING : RunStore.Check.BRANCHES;
    RunStore store = RunStore.of(folder, launcher, name, budgetSeconds, cut, check, spark);
    if (!report) {
      measureMissing(bases, store);
    }
    return new WholeTable(store, System.out).print(bases) ? 0 : 1;
  }

  private List<CodeBase> selected() throws IOException {
    List<CodeBase> bases =
        Stream.of(new ObjectMapper().readValue(manifest.toFile(), CodeBase[].class))
            .filter(base -> base.whole() && sets.stream().anyMatch(base::isIn))
            .filter(base -> languages.contains(base.language()))
            .filter(base -> only.isEmpty() || only.stream().anyMatch(base.repository()::contains))
            .toList();
    if (bases.isEmpty()
        || !List.of("c", "cpp", "java").containsAll(languages)
        || !sets.stream().allMatch(CodeBase::isSet)) {
      throw new IOException(
          manifest + " has no such code base for --whole; check --language, --set and --only");
    }
    return bases;
  }

  private boolean lacksMutants(WholeResult result) {
    return mutants && result.mutants() == null;
  }

  private boolean lacksPlainReturns(WholeResult result) {
    return plainReturns > 0 && result.plainReturns() == null;
  }

  private void measureMissing(List<CodeBase> bases, RunStore store) throws IOException {
    Instant lastStart =
        Instant.now().plus(Duration.ofMinutes(minutes).minus(store.limit()).minus(CHECK_TIME));
    List<CodeBase> missing = new ArrayList<>();
    for (CodeBase base : bases) {
      if (store.read(base).filter(it -> !lacksMutants(it) && !lacksPlainReturns(it)).isEmpty()) {
        base.workingCopy(folder);
        missing.add(base);
      }
    }
    if (missing.isEmpty()) {
      return;
    }
    Command.requireSandbox(Files.createDirectories(store.folder()));
    WholeRun run = WholeRun.prepare(CHECKOUT, launcher, store);
    for (CodeBase base : missing) {
      System.err.println("Measuring " + base.repository());
      if (store.read(base).isEmpty()) {
        run.measure(base, base.workingCopy(folder));
      }
      WholeResult stored = store.read(base).orElseThrow();
      if (lacksMutants(stored)) {
        run.addMutants(base, base.workingCopy(folder));
      }
      if (lacksPlainReturns(stored)) {
        run.addPlainReturns(base, base.workingCopy(folder), plainReturns);
      }
      if (Instant.now().isAfter(lastStart)) {
        return;
      }
    }
  }
}
