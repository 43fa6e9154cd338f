package org.farkas.benchmarks.field.whole;

import com.fasterxml.jackson.core.JacksonException;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.farkas.benchmarks.field.Command;
import org.farkas.benchmarks.field.LlvmCoverage;
import org.farkas.benchmarks.field.NativeResults;
import org.farkas.benchmarks.field.PlainReturns;
import org.farkas.benchmarks.field.Share;
import org.farkas.benchmarks.field.Suite;
import org.jspecify.annotations.NullMarked;

/**
 * Runs the delivered C or C++ suites: as their Makefile builds them, and then with llvm-cov. Each
 * build makes all programs at once, because they can share object files.
 */
@NullMarked
final class NativeSuites {
  private static final Duration BUILD_LIMIT = Duration.ofMinutes(15);
  private static final Duration RUN_LIMIT = Duration.ofMinutes(2);
  private static final Pattern UNKNOWN_FLAG =
      Pattern.compile("error: unknown argument:? '(\\S+?)'");

  private NativeSuites() {}

  /** Gets each suite that counts, with its coverage. */
  interface Listener {
    void counted(Suite suite, LlvmCoverage coverage) throws IOException;
  }

  /** Of a sample of covered public functions, those whose plain return fails a suite. */
  static Share plainReturns(NativeSources sources, boolean cpp, Path clone, Path scratch, int count)
      throws IOException {
    Path out = clone.resolve("farkas-out");
    PlainReturns returns = new PlainReturns(clone, sources.files(), cpp);
    check(sources, clone, out, (suite, coverage) -> returns.add(suite.programName(), coverage));
    return returns.caught(
        count,
        scratch,
        (programs, settings) -> {
          Command.run(out, RUN_LIMIT, List.of("rm", "-rf", "tests-returns")).require("rm");
          return build(out, "returns", programs, settings);
        });
  }

  static SuiteCoverage check(NativeSources sources, Path clone, Path out, Listener listener)
      throws IOException {
    List<Suite> suites = suites(clone, out);
    List<String> programs = suites.stream().map(Suite::programName).toList();
    List<String> remarks = new ArrayList<>();
    List<String> passing = passing(out, programs, remarks);
    Path measured = build(out, "coverage", passing, Suite.coverageSettings());
    BranchOutcomes outcomes = new BranchOutcomes();
    long ofLibraries = 0;
    for (String name : passing) {
      if (passes(measured.resolve(name), Suite.PROFILE)) {
        LlvmCoverage coverage = LlvmCoverage.of(measured.resolve(name));
        coverage.files().stream()
            .filter(file -> file.startsWith(clone))
            .forEach(file -> outcomes.add(coverage, clone, file));
        if (name.matches(".*_library\\d*")) {
          ofLibraries = covered(outcomes, sources); // they come first
        }
        listener.counted(suites.get(programs.indexOf(name)), coverage);
      } else {
        remarks.add(name + " fails only in the build for llvm-cov");
      }
      deleteProfiles(measured);
    }

    return new SuiteCoverage(
        new Share(covered(outcomes, sources), sources.branches()),
        new Share(programs.size() - remarks.size(), programs.size()),
        remarks,
        new Share(ofLibraries, sources.branches()));
  }

  private static long covered(BranchOutcomes outcomes, NativeSources sources) {
    return outcomes.taken().stream().filter(sources.outcomes()::contains).count();
  }

  /** Runs them only as their Makefile builds them. */
  static SuiteCoverage checkPlain(Path clone, Path out) throws IOException {
    List<String> programs = suites(clone, out).stream().map(Suite::programName).toList();
    List<String> remarks = new ArrayList<>();
    return new SuiteCoverage(
        Share.NONE, new Share(passing(out, programs, remarks).size(), programs.size()), remarks);
  }

  private static List<String> passing(Path out, List<String> programs, List<String> remarks)
      throws IOException {
    Path plain = build(out, "plain", programs, List.of());
    List<String> passing = new ArrayList<>();
    for (String name : programs) {
      if (passes(plain.resolve(name), Map.of())) {
        passing.add(name);
      } else {
        remarks.add(name + (Files.exists(plain.resolve(name)) ? " fails" : " does not build"));
      }
    }
    return passing;
  }

  private static List<Suite> suites(Path clone, Path out) throws IOException {
    try {
      return List.copyOf(NativeResults.read(clone, out).suites());
    } catch (JacksonException _) {
      return List.of(); // a crash has left the summary incomplete
    }
  }

  /** Builds in a copy beside the delivered folder, from which its relative paths still hold. */
  private static Path build(Path out, String purpose, List<String> programs, List<String> settings)
      throws IOException {
    Path folder = out.resolve("tests-" + purpose);
    if (!programs.isEmpty() && Files.isDirectory(out.resolve("tests"))) {
      if (!Files.exists(folder)) {
        Command.run(out, RUN_LIMIT, List.of("cp", "-R", "tests", folder.toString())).require("cp");
      }
      String jobs = "-j" + Runtime.getRuntime().availableProcessors();
      List<String> make = new ArrayList<>(List.of("make", "-k", jobs, "CLANG=clang-19"));
      make.addAll(settings);
      make.addAll(programs);
      Command built = Command.run(folder, BUILD_LIMIT, make);
      String deletions = unknownFlagDeletions(built.output());
      if (!settings.isEmpty() && !deletions.isEmpty()) {
        built = Command.run(folder, BUILD_LIMIT, Map.of("CCC_OVERRIDE_OPTIONS", deletions), make);
      }
      Files.writeString(folder.resolve("make.txt"), built.output());
    }
    return folder;
  }

  /** Returns the edits with which clang's driver drops the flags that only gcc knows. */
  private static String unknownFlagDeletions(String output) {
    return UNKNOWN_FLAG
        .matcher(output)
        .results()
        .map(each -> "x" + each.group(1))
        .distinct()
        .collect(Collectors.joining(" "));
  }

  private static boolean passes(Path program, Map<String, String> variables) throws IOException {
    if (!Files.isExecutable(program)) {
      return false;
    }
    Command run = Suite.run(program, RUN_LIMIT, variables);
    Files.writeString(Path.of(program + ".txt"), run.output());
    return run.passed();
  }

  private static void deleteProfiles(Path folder) throws IOException {
    try (DirectoryStream<Path> profiles = Files.newDirectoryStream(folder, "*.profraw")) {
      for (Path each : profiles) {
        Files.delete(each);
      }
    }
  }
}
