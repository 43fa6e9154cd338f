package org.farkas.replay.trial;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.farkas.base.Budget;
import org.farkas.base.ChildProcess;
import org.farkas.base.DiagnosticException;
import org.farkas.base.Resources;
import org.farkas.base.ToolRun;
import org.farkas.criteria.mutants.MutantRun;
import org.farkas.frontend.clang.driver.BuildToolchain;
import org.farkas.model.OpenReason;
import org.jspecify.annotations.NullMarked;

/**
 * Runs a plain test program on mutants, in the container. The program is built once, with a switch
 * for each mutant; {@code mutants.c} describes the runs and their output.
 */
@NullMarked
public final class MutantTrial {
  /** One process runs so many mutants. Each batch starts with a run without a mutant. */
  private static final int BATCH = 40;

  private static final long BATCH_MILLIS = 120_000;
  private static final String NOT_PASSING = "it does not pass when all mutants are switched off";
  private static final Pattern RUN =
      Pattern.compile("(?ms)^@mutant (-?\\d+)$(.*?)^@status (\\d+)$");
  private static final Pattern UNREACHED = Pattern.compile("(?m)^@unreached (\\d+)$");

  private final Path work;
  private final Path program;
  private final Path log;

  /** Takes a program that is linked with a {@link #runner}. */
  public MutantTrial(Path program) {
    this.work = program.resolveSibling("");
    this.program = program;
    this.log = work.resolve("output.txt");
  }

  /**
   * Builds the program in an empty folder.
   *
   * @param build has paths and flags that hold in the current folder
   * @param mutants how many the file has
   * @throws DiagnosticException if it does not build
   */
  public MutantTrial(BuildToolchain toolchain, SuiteBuild build, int mutants, Path work)
      throws IOException {
    this(work.resolve("program"));
    SuiteBuild.Part part = runner(mutants, work);
    SuiteCompiler compiler =
        new SuiteCompiler(
            toolchain,
            toolchain.clang().toString(),
            build.plus(part, List.of()),
            SuiteCompiler.Variant.MUTANTS,
            Path.of("").toAbsolutePath(),
            work);
    ToolRun built = compiler.program(List.of("-w"), List.of(), program, compiler::run);
    if (!built.succeeded()) {
      throw failure("it does not build: " + TrialSource.reason(built.output()));
    }
  }

  /** Writes the part of a program that chooses among so many mutants. */
  public static SuiteBuild.Part runner(int mutants, Path work) throws IOException {
    Path runner =
        Files.writeString(
            work.resolve("mutants.c"), Resources.text(MutantTrial.class, "mutants.c"));
    return new SuiteBuild.Part(
        runner.toString(), List.of("-ffreestanding", "-DFARKAS_MUTANTS=" + mutants));
  }

  public static DiagnosticException failure(String message) {
    return DiagnosticException.unsupported("mutants-not-run", message, "");
  }

  /**
   * Runs the program on mutants until the user interrupts.
   *
   * @param tests the names of the program's tests, in its order
   * @throws DiagnosticException if no test passes without a mutant
   */
  public Map<Integer, MutantRun> run(List<Integer> mutants, List<String> tests, Budget whole)
      throws IOException {
    Map<Integer, MutantRun> runs = new HashMap<>();
    List<Integer> left = new ArrayList<>(mutants);
    while (!left.isEmpty() && !whole.cancelled()) {
      List<Integer> batch = left.subList(0, Math.min(BATCH, left.size()));
      runs.putAll(read(output(batch), tests));
      // A batch that ends early ends in its first mutant without a result.
      batch.stream()
          .filter(each -> !runs.containsKey(each))
          .findFirst()
          .ifPresent(
              each ->
                  runs.put(
                      each,
                      new MutantRun.NotRun(
                          new OpenReason.OutOfBudget("the suite's run on it gave no result"))));
      left.removeIf(runs::containsKey);
    }
    return runs;
  }

  /**
   * The mutants on which the program fails. Only its exit status counts, so it may use any
   * framework.
   *
   * @throws DiagnosticException if it fails without a mutant
   */
  public Set<Integer> failing(List<Integer> mutants, Budget whole) throws IOException {
    Set<Integer> failing = new HashSet<>();
    for (int i = 0; i < mutants.size() && !whole.cancelled(); i += BATCH) {
      Matcher run = RUN.matcher(output(mutants.subList(i, Math.min(i + BATCH, mutants.size()))));
      if (!run.find() || !run.group(3).equals("0")) {
        throw failure(NOT_PASSING);
      }
      while (run.find()) {
        if (!run.group(3).equals("0")) {
          failing.add(Integer.valueOf(run.group(1)));
        }
      }
    }
    return failing;
  }

  private String output(List<Integer> batch) throws IOException {
    ProcessBuilder builder =
        ChildProcess.builder(List.of(program.toString()))
            .directory(work.toFile())
            .redirectOutput(log.toFile())
            .redirectError(ProcessBuilder.Redirect.DISCARD);
    builder.environment().put("LC_ALL", "C");
    builder
        .environment()
        .put(
            "FARKAS_MUTANTS", batch.stream().map(each -> each + ",").collect(Collectors.joining()));
    try {
      ChildProcess.run(builder, BATCH_MILLIS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw failure("it was interrupted");
    }
    return Files.readString(log, StandardCharsets.ISO_8859_1);
  }

  /** Only tests that pass without a mutant can kill one. */
  private static Map<Integer, MutantRun> read(String output, List<String> tests) {
    Matcher run = RUN.matcher(output);
    Map<Integer, Boolean> original = run.find() ? results(run.group(2)) : Map.of();
    if (original.size() != tests.size() || !original.containsValue(true)) {
      throw failure(NOT_PASSING);
    }
    Map<Integer, MutantRun> runs = new HashMap<>();
    while (run.find()) {
      Map<Integer, Boolean> passed = results(run.group(2));
      if (!run.group(3).equals("0") && !passed.containsValue(false)) {
        passed.put(passed.size() + 1, false); // the whole program has ended in this test
      }
      Set<String> killers =
          passed.entrySet().stream()
              .filter(each -> !each.getValue() && original.getOrDefault(each.getKey(), false))
              .map(each -> tests.get(each.getKey() - 1))
              .collect(Collectors.toSet());
      runs.put(
          Integer.valueOf(run.group(1)),
          killers.isEmpty() ? new MutantRun.Survived() : new MutantRun.Killed(killers));
    }
    UNREACHED
        .matcher(output)
        .results()
        .forEach(each -> runs.put(Integer.valueOf(each.group(1)), new MutantRun.NotReached()));
    return runs;
  }

  /** By the number of a test, from 1, whether it passed. */
  private static Map<Integer, Boolean> results(String tap) {
    Map<Integer, Boolean> passed = new HashMap<>();
    TapVerdict.in(tap).forEach(each -> passed.put(each.number(), each.ok()));
    return passed;
  }
}
