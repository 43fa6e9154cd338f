package org.farkas.benchmarks.field.existing;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import org.farkas.benchmarks.field.CodeBase;
import org.farkas.benchmarks.field.Command;
import org.farkas.benchmarks.field.Generator;
import org.farkas.benchmarks.field.MeasuredFile;
import org.farkas.benchmarks.field.NativeResults;
import org.farkas.benchmarks.field.NativeScope;
import org.farkas.benchmarks.field.ProofTable;
import org.farkas.benchmarks.field.Share;
import org.farkas.benchmarks.field.Suite;
import org.jspecify.annotations.NullMarked;

/** Measures {@code farkas generate --existing} on C and C++ code bases whose own tests run. */
@NullMarked
public final class ExistingMeasure {
  /** The parts that build and run the tests once more. */
  public static final List<String> PARTS = List.of("llvm-cov", "plain");

  private static final String CRITERIA = "--criterion=condition,branch,mcdc-unique-cause";

  private final Generator generator;
  private final Set<String> skipped;
  private final Optional<Path> baselines;
  private final ExistingTable table;
  private final ProofTable proofs;

  /**
   * Starts the table.
   *
   * @param skipped some of {@link #PARTS}
   * @param baselines holds the runs without {@code --existing}, as {@code --keep} leaves them;
   *     without it, each is made anew
   */
  public ExistingMeasure(
      Generator generator,
      Set<String> skipped,
      Optional<Path> baselines,
      PrintStream out,
      boolean totalsOnly) {
    this.generator = generator;
    this.skipped = skipped;
    this.baselines = baselines;
    this.table = new ExistingTable(out, totalsOnly);
    this.proofs = new ProofTable(out, totalsOnly);
  }

  /** Whether the working copy says how its tests run. */
  public static boolean hasTests(Path project) {
    return Files.exists(project.resolve(TestCommands.FILE));
  }

  /** Measures a code base, and prints its row. */
  public void measure(CodeBase base, Path project, Path scratch) throws IOException {
    TestCommands commands = TestCommands.read(project);
    NativeScope scope = NativeScope.of(base, project, scratch);
    List<String> remarks = scope.remarks();
    Path instrumented = scratch.resolve("instrumented");
    Path out = scratch.resolve("out");
    List<String> words = scope.arguments();
    words.addAll(List.of("--existing", "--run=" + commands.joined(instrumented)));
    Command run =
        generator.generate(project, NativeScope.LIMIT.plus(TestCommands.LIMIT), words, out);
    OptionalDouble seconds = TestCommands.seconds(instrumented);
    if (!Generator.finished(run)) {
      remarks.add(run.failure());
    }
    if (seconds.isEmpty()) {
      remarks.add("the instrumented tests did not pass");
    }

    NativeResults results = NativeResults.read(project, out);
    Share decided = Share.NONE;
    long existing = 0;
    Map<Suite, Boolean> passing = new HashMap<>();
    for (MeasuredFile file : scope.files().keySet()) {
      boolean passes = true;
      for (Suite suite : results.suitesFor(file.path())) {
        if (!passing.containsKey(suite)) {
          passing.put(suite, suite.passes());
        }
        passes &= passing.getOrDefault(suite, false);
      }
      if (!passes) {
        remarks.add("`" + file.path().getFileName() + "` has a suite that fails");
      }
      List<MeasuredFile.Target> targets = results.targets(file, passes);
      decided = decided.plus(file.decided(targets));
      existing += targets.stream().filter(MeasuredFile.Target::byExistingTests).count();
    }

    NativeResults baseline = baseline(base, project, scope, scratch);
    proofs.add(base, baseline, Optional.of(results));
    Optional<Share> tests =
        results.tests().flatMap(own -> baseline.tests().map(all -> new Share(own, all)));
    if (baseline.tests().isEmpty()) {
      remarks.add("the run without `--existing` did not finish");
    }
    Optional<Share> micros = Optional.empty();
    if (!skipped.contains("plain") && seconds.isPresent()) {
      OptionalDouble plain = commands.runInCopy(scratch.resolve("plain"), Map.of());
      if (plain.isPresent()) {
        micros = Optional.of(new Share(micros(seconds), micros(plain)));
      } else {
        remarks.add("the plain tests fail");
      }
    }
    Optional<Comparison> comparison =
        skipped.contains("llvm-cov")
                || seconds.isEmpty()
                || !Files.exists(out.resolve("existing/measurement.json"))
            ? Optional.empty()
            : compare(commands, scope, out, remarks);
    table.add(
        base,
        new ExistingScore(
            new Share(existing, decided.whole()),
            decided,
            results.tests().orElse(0),
            tests,
            micros,
            comparison,
            run.seconds(),
            remarks));
  }

  /**
   * Prints the totals, and returns whether no test contradicts a proof.
   *
   * @param all includes the code bases whose tests do not run
   */
  public boolean finish(int all) {
    table.finish(all);
    return proofs.finish();
  }

  private static long micros(OptionalDouble seconds) {
    return Math.round(seconds.orElseThrow() * 1e6);
  }

  /** Returns the results of a run without {@code --existing}, which is made only once. */
  private NativeResults baseline(CodeBase base, Path project, NativeScope scope, Path scratch)
      throws IOException {
    Path folder =
        baselines
            .map(each -> each.toAbsolutePath().resolve(base.repository()))
            .orElse(scratch.resolve("baseline"));
    Path out = Files.createDirectories(folder).resolve("out");
    if (!Files.exists(folder.resolve("generate.txt"))) {
      generator.generate(project, NativeScope.LIMIT, scope.arguments(), out);
    }
    return NativeResults.read(project, out);
  }

  /** Reports the measurement in {@code out} for llvm-cov's criteria, and compares the two. */
  private Optional<Comparison> compare(
      TestCommands commands, NativeScope scope, Path out, List<String> remarks) throws IOException {
    Path project = commands.project();
    Path measured = out.resolveSibling("measured");
    List<String> words = new ArrayList<>(scope.selection());
    words.addAll(List.of("--run=none", "--merge=" + out, CRITERIA));
    Command report = generator.measure(project, NativeScope.LIMIT, words, measured);
    if (!Generator.finished(report)) {
      remarks.add("`farkas measure`: " + report.failure());
      return Optional.empty();
    }
    Optional<LlvmRun> llvm = LlvmRun.of(commands, scope.paths(), out.resolveSibling("llvm-cov"));
    if (llvm.isEmpty()) {
      remarks.add("the tests fail or leave no profile in the build for llvm-cov");
      return Optional.empty();
    }
    NativeResults results = NativeResults.read(project, measured);
    Comparison comparison = new Comparison();
    for (MeasuredFile file : scope.files().keySet()) {
      Path name = project.relativize(file.path());
      comparison.add(name, file, results, llvm.get());
    }
    Files.write(out.resolveSibling("differences.txt"), comparison.lines());
    return Optional.of(comparison);
  }
}
