package org.farkas.benchmarks.field.whole;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.farkas.benchmarks.Arguments;
import org.farkas.benchmarks.field.CodeBase;
import org.farkas.benchmarks.field.Field;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/** Measures how much of each C or C++ code base the library search reaches in a short run. */
@NullMarked
@CommandLine.Command(
    name = "benchmarks/benchmark funnel",
    description = "Counts what the library search loses; see docs/internals/benchmarks.md.",
    sortOptions = false,
    showDefaultValues = true)
public final class Funnel implements Callable<Integer> {
  private static final double CUT = 1.5;

  /** The percentage of called functions at which a code base counts as reached. */
  private static final int REACHED = 80;

  private static final int REACHED_IN_CPP = 70;

  @Option(
      names = "--set",
      split = ",",
      description = "such as funnel1; default: known, or any set with --only")
  List<String> sets = new ArrayList<>();

  @Option(names = "--only", split = ",", description = "only repositories with one in the name")
  List<String> only = new ArrayList<>();

  @Option(names = "--language", description = "c or cpp; default: c, or both with --install")
  @Nullable String language;

  @Option(names = "--seconds", description = "the --total-budget")
  int seconds = 40;

  @Option(names = "--install", description = "install rows, also for C++, and print their figures")
  boolean install;

  @Option(names = "--launcher", description = "the version of Farkas to measure")
  Path launcher = Arguments.ROOT.resolve("farkas");

  @Option(names = "--name", description = "names the stored runs; default: the launcher's commit")
  @Nullable String name;

  @Option(names = "--report", description = "print the stored runs; no run")
  boolean report;

  @Option(names = "--folder", description = "holds each working copy as OWNER/NAME, and the runs")
  Path folder = Path.of(System.getProperty("user.home"), "farkas-field");

  @Option(names = "--manifest", description = "the list of code bases")
  Path manifest = Arguments.ROOT.resolve("benchmarks/data/field.json");

  @Option(names = "--help", usageHelp = true)
  boolean help;

  public static void main(String[] arguments) {
    System.exit(Field.execute(new Funnel(), arguments));
  }

  @Override
  public Integer call() throws IOException {
    if (seconds < 1) {
      throw new IOException("--seconds must be at least 1");
    }
    List<CodeBase> bases = selected();
    RunStore.Check check = install ? RunStore.Check.ROWS : RunStore.Check.NONE;
    RunStore store = RunStore.of(folder, launcher, name, seconds, CUT, check, false);
    if (!report) {
      measureMissing(bases, store);
    }
    if (install) {
      RowTable.print(bases, store, System.out);
    }
    return FunnelTable.print(
            bases, "cpp".equals(language) ? REACHED_IN_CPP : REACHED, store, System.out)
        ? 0
        : 1;
  }

  private List<CodeBase> selected() throws IOException {
    List<String> chosen = sets.isEmpty() && only.isEmpty() ? List.of("known") : sets;
    List<String> languages =
        language != null ? List.of(language) : install ? List.of("c", "cpp") : List.of("c");
    List<CodeBase> bases =
        Stream.of(new ObjectMapper().readValue(manifest.toFile(), CodeBase[].class))
            .filter(base -> base.whole() && languages.contains(base.language()))
            .filter(base -> chosen.isEmpty() || chosen.stream().anyMatch(base::isIn))
            .filter(base -> only.isEmpty() || only.stream().anyMatch(base.repository()::contains))
            .toList();
    if (bases.isEmpty() || !chosen.stream().allMatch(CodeBase::isSet)) {
      throw new IOException(
          manifest + " has no such code base; check --set, --only and --language");
    }
    return bases;
  }

  private void measureMissing(List<CodeBase> bases, RunStore store) throws IOException {
    List<CodeBase> missing = new ArrayList<>();
    for (CodeBase base : bases) {
      if (store.read(base).isEmpty()) {
        base.workingCopy(folder);
        missing.add(base);
      }
    }
    if (missing.isEmpty()) {
      return;
    }
    Files.createDirectories(store.folder());
    WholeRun run = WholeRun.prepare(Arguments.ROOT, launcher, store);
    for (CodeBase base : missing) {
      System.err.println("Measuring " + base.repository());
      run.measure(base, base.workingCopy(folder));
    }
  }
}
