package org.farkas.benchmarks.field;

import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import org.farkas.benchmarks.field.existing.ExistingMeasure;
import org.farkas.benchmarks.field.whole.WholeField;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/** Measures Farkas on prepared code bases. Run through {@code benchmarks/benchmark field}. */
@NullMarked
@CommandLine.Command(
    name = "benchmarks/benchmark field",
    description = "Measures Farkas with default options; see docs/internals/benchmarks.md.",
    footer = "--whole measures whole code bases; --whole --help lists its options.",
    sortOptions = false,
    showDefaultValues = true)
public final class Field implements Callable<Integer> {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Path CHECKOUT = Path.of(System.getProperty("checkout", "."));

  @Option(names = "--language", description = "c, cpp or java")
  String language = "c";

  @Option(names = "--set", description = "work, or blind, which prints only its totals")
  String set = "work";

  @Option(names = "--folder", description = "holds each working copy as OWNER/NAME")
  Path folder = Path.of(System.getProperty("user.home"), "farkas-field");

  @Option(names = "--manifest", description = "the list of code bases")
  Path manifest = CHECKOUT.resolve("benchmarks/data/field.json");

  @Option(names = "--launcher", description = "the version of Farkas to measure")
  Path launcher = CHECKOUT.resolve("farkas");

  @Option(
      names = "--only",
      split = ",",
      description = "only repositories with one of these in the name")
  List<String> only = new ArrayList<>();

  @Option(names = "--strengthen", description = "passed on to farkas generate")
  @Nullable String strengthen;

  @Option(names = "--callees", description = "stub, auto or real; passed on to farkas generate")
  @Nullable String callees;

  @Option(names = "--fixes", description = "undo the fixes of fixes.json; count the faults found")
  boolean fixes;

  @Option(
      names = "--diff",
      description = "with --fixes: count those that farkas diff shows instead")
  boolean diff;

  @Option(
      names = "--existing",
      description = "start from the projects' own tests; exit with 1 if one contradicts a proof")
  boolean existing;

  @Option(names = "--skip", split = ",", description = "with --existing: llvm-cov, plain")
  List<String> skip = new ArrayList<>();

  @Option(
      names = "--baseline",
      description = "with --existing: a folder with the runs without it; missing ones are added")
  @Nullable Path baseline;

  @Option(
      names = "--board",
      description = "cortex-m3, riscv32 or avr: run the suites of the embedded C code bases there")
  @Nullable String board;

  @Option(names = "--keep", description = "a folder in which the suites and logs stay")
  @Nullable Path keep;

  @Option(
      names = "--choose",
      description = "with --only: write the files of entries that have none; no run")
  boolean choose;

  @Option(names = "--help", usageHelp = true)
  boolean help;

  public static void main(String[] arguments) {
    boolean whole = List.of(arguments).contains("--whole");
    System.exit(execute(whole ? new WholeField() : new Field(), arguments));
  }

  /** Runs a command, and returns its exit code. An {@link IOException} gives a message and 2. */
  public static int execute(Callable<Integer> command, String[] arguments) {
    return new CommandLine(command)
        .setExecutionExceptionHandler(
            (failure, line, _) -> {
              if (!(failure instanceof IOException)) {
                throw failure;
              }
              System.err.println(line.getCommandName() + ": " + failure.getMessage());
              return 2;
            })
        .execute(arguments);
  }

  @Override
  public Integer call() throws IOException {
    List<CodeBase> all =
        new ArrayList<>(List.of(JSON.readValue(manifest.toFile(), CodeBase[].class)));
    List<CodeBase> selected = all.stream().filter(this::selects).toList();
    if (selected.isEmpty()) {
      throw new IOException(
          manifest + " has no such code base; check --language, --set and --only");
    }
    if (fixes && language.equals("c") && !blind()) {
      List<String> fixed = allFixes().stream().map(Fix::repository).toList();
      selected = selected.stream().filter(base -> fixed.contains(base.repository())).toList();
    }
    // A missing code base stops the run, because totals without it would not be comparable.
    for (CodeBase base : selected) {
      base.workingCopy(folder);
    }
    if (fixes && (!language.equals("c") || blind() || choose)) {
      throw new IOException("--fixes needs the work set of C, without --choose");
    }
    checkExisting(selected);
    if (board != null && (fixes || existing || choose)) {
      throw new IOException("--board does not go with --fixes, --existing and --choose");
    }
    List<String> options = new ArrayList<>();
    if (strengthen != null) {
      options.add("--strengthen=" + strengthen);
    }
    if (callees != null) {
      options.add("--callees=" + callees);
    }
    Generator generator = new Generator(launcher, options);
    Measure measure =
        language.equals("java")
            ? new JavaMeasure(CHECKOUT, generator)
            : new NativeMeasure(generator);
    Path scratch = Files.createTempDirectory("farkas-field").toRealPath();
    Path results = keep == null ? scratch : keep.toAbsolutePath();
    try {
      if (fixes) {
        measureFixes(selected, generator, results);
      } else if (board != null) {
        BoardMeasure onBoard = new BoardMeasure(board, generator, System.out, blind());
        for (CodeBase base : selected) {
          onBoard.measure(base, project(base), folderFor(base, results));
        }
        onBoard.finish();
      } else if (choose) {
        for (CodeBase base : selected.stream().filter(each -> each.files().isEmpty()).toList()) {
          List<String> files = measure.choose(base, project(base), folderFor(base, scratch));
          all.set(all.indexOf(base), base.withFiles(files));
          write(all);
        }
      } else {
        Command.requireSandbox(scratch);
        if (existing) {
          return measureExisting(selected, generator, results) ? 0 : 1;
        }
        ScoreTable table = new ScoreTable(System.out, blind());
        ProofTable proofs = new ProofTable(System.out, blind());
        for (CodeBase base : selected) {
          Path own = folderFor(base, results);
          table.add(base, measure.measure(base, project(base), own));
          proofs.add(base, NativeResults.read(project(base), own.resolve("out")), Optional.empty());
        }
        table.finish();
        if (!language.equals("java")) {
          proofs.finish();
        }
      }
    } finally {
      Command.run(folder, Duration.ofMinutes(1), List.of("rm", "-rf", scratch.toString()));
    }
    return 0;
  }

  private void checkExisting(List<CodeBase> bases) throws IOException {
    if (!existing && (baseline != null || !skip.isEmpty())) {
      throw new IOException("--skip and --baseline need --existing");
    }
    if (existing && (language.equals("java") || fixes || choose)) {
      throw new IOException("--existing needs C or C++, without --fixes and --choose");
    }
    if (!ExistingMeasure.PARTS.containsAll(skip)) {
      throw new IOException("--skip takes " + String.join(" and ", ExistingMeasure.PARTS));
    }
    if (existing && bases.stream().noneMatch(this::runsItsTests)) {
      throw new IOException("--existing needs a code base with a field-tests.properties");
    }
  }

  private boolean runsItsTests(CodeBase base) {
    return ExistingMeasure.hasTests(folder.resolve(base.repository()));
  }

  /** Returns whether no test contradicts a proof. */
  private boolean measureExisting(List<CodeBase> bases, Generator generator, Path results)
      throws IOException {
    ExistingMeasure measure =
        new ExistingMeasure(
            generator, Set.copyOf(skip), Optional.ofNullable(baseline), System.out, blind());
    for (CodeBase base : bases.stream().filter(this::runsItsTests).toList()) {
      measure.measure(base, project(base), folderFor(base, results));
    }
    return measure.finish(bases.size());
  }

  private List<Fix> allFixes() throws IOException {
    return List.of(JSON.readValue(manifest.resolveSibling("fixes.json").toFile(), Fix[].class));
  }

  private void measureFixes(List<CodeBase> bases, Generator generator, Path results)
      throws IOException {
    FixMeasure measure = new FixMeasure(generator, System.out);
    for (CodeBase base : bases) {
      for (Fix fix : allFixes()) {
        if (fix.repository().equals(base.repository())) {
          Path scratch = newFolder(results.resolve(base.repository()).resolve(fix.name()));
          if (diff) {
            measure.compare(fix, project(base), scratch);
          } else {
            measure.measure(fix, base, project(base), scratch);
          }
        }
      }
    }
    measure.finish();
  }

  private boolean selects(CodeBase base) {
    return base.language().equals(language)
        && base.set().equals(set)
        && (!base.files().isEmpty() || (choose && !only.isEmpty()))
        && (board == null || base.embedded())
        && (only.isEmpty() || only.stream().anyMatch(base.repository()::contains));
  }

  private boolean blind() {
    return set.equals("blind");
  }

  private Path project(CodeBase base) throws IOException {
    return folder.resolve(base.repository()).toRealPath();
  }

  private static Path folderFor(CodeBase base, Path parent) throws IOException {
    return newFolder(parent.resolve(base.repository()));
  }

  /** Refuses an old folder, because Farkas would reuse the results in it. */
  private static Path newFolder(Path own) throws IOException {
    if (Files.exists(own)) {
      throw new IOException(own + " exists; delete it, or give another folder to --keep");
    }
    return Files.createDirectories(own).toRealPath();
  }

  private void write(List<CodeBase> bases) throws IOException {
    DefaultPrettyPrinter lines =
        new DefaultPrettyPrinter().withArrayIndenter(DefaultIndenter.SYSTEM_LINEFEED_INSTANCE);
    Files.writeString(manifest, JSON.writer(lines).writeValueAsString(bases) + "\n");
  }
}
