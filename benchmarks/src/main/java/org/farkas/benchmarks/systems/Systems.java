package org.farkas.benchmarks.systems;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Measures the ten systems through their names. Run through {@code benchmarks/benchmark systems}.
 */
@NullMarked
@CommandLine.Command(name = "benchmarks/benchmark systems", showDefaultValues = true)
public final class Systems implements Callable<Integer> {
  private static final Path CHECKOUT = Path.of(System.getProperty("checkout", "."));

  @Parameters(arity = "1..*", description = "as in 'farkas help strategies'")
  List<String> names = new ArrayList<>();

  @Option(names = "--seeds", description = "for the random searches")
  int seeds = 5;

  @Option(names = "--jobs", description = "runs at a time")
  int jobs = 2;

  @Option(names = "--nests", description = "of each of the 44 shapes; the thesis has 10")
  int nests = 1;

  @Option(
      names = "--fitness",
      split = ",",
      description = "for cb-ff and egaf-stdg; default: all that the thesis compares")
  List<String> functions = new ArrayList<>();

  @Option(names = "--originals", description = "holds the files of benchmarks/data/systems.json")
  Path originals = Path.of(System.getProperty("user.home"), "farkas-field", "systems");

  @Option(names = "--keep", description = "stores the runs, and reuses those that are finished")
  Optional<Path> keep = Optional.empty();

  @Option(names = "--help", usageHelp = true)
  boolean help;

  public static void main(String[] arguments) {
    Locale.setDefault(Locale.ROOT);
    System.exit(
        new CommandLine(new Systems())
            .setExecutionExceptionHandler(
                (failure, _, _) -> {
                  System.err.println(failure.getMessage());
                  return 2;
                })
            .execute(arguments));
  }

  @Override
  public Integer call() throws IOException {
    Path folder =
        keep.isPresent()
            ? Files.createDirectories(keep.get().toAbsolutePath())
            : Files.createTempDirectory("farkas-systems");
    try (ExecutorService pool = Executors.newFixedThreadPool(jobs)) {
      Runs runs = new Runs(CHECKOUT, folder, pool, seeds);
      for (String name : names) {
        System.out.println("\n| " + name + " | Farkas |\n|---|---|");
        switch (name) {
          case "arc" -> new SolverRows(runs).arc(originals.toAbsolutePath());
          case "late-aliases" -> new SolverRows(runs).lateAliases();
          case "tiwari" -> new SolverRows(runs).tiwari();
          case "tao" -> new SolverRows(runs).tao();
          case "cpa-stdg" -> new SolverRows(runs).cpa();
          case "csb-stdg" -> new JavaRows(runs).hybrids(originals.toAbsolutePath());
          case "cb-ff" -> new NestRows(runs, nests).hardness(functions);
          case "egaf-stdg" -> new NestRows(runs, nests).genetic(functions);
          case "jtexpert" -> new JavaRows(runs).components();
          case "jtexpert-exceptions" -> new JavaRows(runs).hadoop();
          default ->
              throw new IOException("there is no system " + name + "; see farkas help strategies");
        }
      }
    }
    return 0;
  }
}
