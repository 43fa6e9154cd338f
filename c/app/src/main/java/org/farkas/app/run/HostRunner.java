package org.farkas.app.run;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.app.board.BoardDriver;
import org.farkas.app.board.Boards;
import org.farkas.app.board.BuildStep;
import org.farkas.app.board.DependencyLog;
import org.farkas.app.board.RunningCommand;
import org.farkas.base.Budget;
import org.farkas.base.Executables;
import org.farkas.base.ToolRun;
import org.farkas.emit.syntax.CharacterText;
import org.farkas.replay.trial.FrameworkLibrary;
import org.farkas.replay.trial.SuiteBuild;
import org.farkas.replay.trial.SuiteCompiler;
import org.farkas.report.BoardRun;
import org.farkas.report.TestOutcome;
import org.farkas.report.TestOutcome.Status;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/** Builds and runs C and C++ suites on this machine, as their Makefile does. */
@NullMarked
final class HostRunner {
  private static final long DEFAULT_TIMEOUT_MILLIS = 60_000;

  /** Most suites end a test that hangs themselves; this is their time to do so. */
  private static final long MARGIN_MILLIS = 5_000;

  private static final Map<String, String> DEBIAN_PACKAGES =
      Map.of("cmocka", "libcmocka-dev", "check", "check", "cpputest", "libcpputest-dev");

  /** What the compilers have read. */
  final DependencyLog read;

  private final Path scratch;
  private final long timeoutMillis;
  private final Budget budget;
  private final SortedSet<String> usedCompilers = new TreeSet<>();
  private boolean contained;

  /** What the last build has printed. */
  String buildOutput = "";

  /** Takes the lines of standard error that are no results. */
  Predicate<String> listener = _ -> false;

  HostRunner(Path scratch, Optional<Long> timeoutMillis, Budget budget) {
    this.read = new DependencyLog(scratch);
    this.scratch = scratch;
    this.timeoutMillis = timeoutMillis.orElse(DEFAULT_TIMEOUT_MILLIS);
    this.budget = budget;
  }

  /** A runner whose suites run in the sandbox, whatever compilers the environment names. */
  static HostRunner inSandbox(Path scratch, long timeoutMillis, Budget budget) {
    HostRunner runner = new HostRunner(scratch, Optional.of(timeoutMillis), budget);
    runner.contained = true;
    return runner;
  }

  /** All compilers that have built a suite. */
  BoardRun.Compiler compiler() {
    return new BoardRun.Compiler(
        String.join(", ", usedCompilers),
        usedCompilers.stream()
            .map(name -> Boards.compiler(name, Path.of("")).version())
            .filter(version -> !version.isEmpty())
            .collect(Collectors.joining("; ")));
  }

  List<TestOutcome> run(Path folder, SuiteBuild build) {
    List<String> names = TestListing.in(folder, build);
    Path program = scratch.resolve("suite");
    Optional<String> failure = build(folder, build, program);
    if (failure.isPresent()) {
      return TestListing.all(names, Status.NOT_BUILT, failure.get());
    }
    ResultSyntax syntax = ResultSyntax.of(build);
    List<String> command = new ArrayList<>(List.of(program.toString()));
    command.addAll(syntax.arguments(build));
    List<TestOutcome> ended = new ArrayList<>();
    List<String> skipping = List.of();
    // In the sandbox, the program starts again after a test that has ended it.
    while (true) {
      HostResults results = new HostResults(syntax, names);
      List<TestOutcome> outcomes =
          run(Stream.concat(command.stream(), skipping.stream()).toList(), syntax, results);
      List<TestOutcome> waiting =
          outcomes.stream().filter(it -> it.status() == Status.NOT_RUN).toList();
      outcomes.stream().filter(it -> it.status() != Status.NOT_RUN).forEach(ended::add);
      names = waiting.stream().map(TestOutcome::title).toList();
      skipping = ResultSyntax.skipping(build, ended.stream().map(TestOutcome::title).toList());
      if (!contained
          || waiting.isEmpty()
          || skipping.isEmpty()
          || !results.hasStarted()
          || ended.isEmpty()
          || ended.getLast().status() != Status.FAULT) {
        ended.addAll(waiting);
        return IntStream.range(0, ended.size())
            .mapToObj(i -> ended.get(i).numbered(i + 1))
            .toList();
      }
    }
  }

  private List<TestOutcome> run(List<String> command, ResultSyntax syntax, HostResults results) {
    // A suite that is stopped cannot remove its temporary folder, so that lies in the scratch
    // folder.
    Map<String, String> environment = new HashMap<>(ResultSyntax.environment());
    environment.put("TMPDIR", scratch.toAbsolutePath().toString());
    try (RunningCommand running = new RunningCommand(command, scratch, environment, budget)) {
      long deadline = RunningCommand.deadline(timeoutMillis + MARGIN_MILLIS);
      RunningCommand.Event event = running.next(deadline);
      for (; event instanceof RunningCommand.Line line; event = running.next(deadline)) {
        if (line.error() && listener.test(line.text())) {
          continue;
        }
        if ((!line.error() || syntax == ResultSyntax.BRACKETS) && results.accept(line.text())) {
          deadline = RunningCommand.deadline(timeoutMillis + MARGIN_MILLIS);
        }
      }
      if (event == RunningCommand.Stop.ENDED) {
        int status = running.exitCode();
        return results.finish(
            status == 0, Status.FAULT, "the program exited with status " + status);
      }
      return event == RunningCommand.Stop.TIMEOUT
          ? results.finish(false, Status.TIMEOUT, "the program was stopped at the time limit")
          : results.finish(false, Status.NOT_RUN, BoardDriver.INTERRUPTED);
    }
  }

  /** What to install before the suite can be built. */
  Optional<String> missingFramework(Path folder, SuiteBuild build) {
    return framework(folder, build, new ArrayList<>(), new ArrayList<>());
  }

  /** Adds the flags of the suite's framework, or returns why it is missing. */
  Optional<String> framework(
      Path folder, SuiteBuild build, List<String> headers, List<String> libraries) {
    if (build.needsUnity()) {
      String unity = variable("UNITY", build.unity().isEmpty() ? "unity" : build.unity());
      if (!Files.exists(folder.resolve(unity).resolve("unity.c"))) {
        return Optional.of("Unity is missing: set UNITY to the absolute path of its src folder");
      }
      headers.add("-I" + unity);
      Path sources = folder.resolve(unity);
      libraries.addAll(List.of("-I" + sources, sources + "/unity.c"));
    } else if (!build.pkgConfig().isEmpty()
        && !(pkgConfig(build, "--cflags", headers) && pkgConfig(build, "--libs", libraries))) {
      return Optional.of(
          "pkg-config does not find %s; on Debian: apt install pkg-config %s"
              .formatted(
                  build.pkgConfig(),
                  DEBIAN_PACKAGES.getOrDefault(build.pkgConfig(), "libgtest-dev")));
    }
    return Optional.empty();
  }

  /** Returns why there is no program. */
  Optional<String> build(Path folder, SuiteBuild build, Path program) {
    List<String> headers = new ArrayList<>();
    List<String> libraries = new ArrayList<>();
    Optional<String> missing = framework(folder, build, headers, libraries);
    if (missing.isPresent()) {
      return missing;
    }
    headers.addAll(contained ? List.of("-w") : List.of());
    headers.add("-DFARKAS_SECONDS=" + Math.ceilDiv(timeoutMillis, 1000));
    // The tests of a library may read samples of the project.
    if (build.program().contains("_library")) {
      headers.add("-DFARKAS_FOLDER=" + CharacterText.string(folder.toAbsolutePath() + "/"));
    }
    SuiteCompiler compiler =
        contained
            ? SandboxTools.compiler(build, folder, scratch)
            : new SuiteCompiler(
                language -> compiler(build, language == Language.CPP),
                Optional.empty(),
                build,
                SuiteCompiler.Variant.PLAIN,
                folder,
                scratch);
    ToolRun built =
        compiler.program(
            headers,
            libraries,
            program,
            command -> read.run(command, folder, DependencyLog.Scope.ALL_HEADERS, budget));
    buildOutput = built.output();
    return built.succeeded() ? Optional.empty() : Optional.of(BuildStep.cause(built));
  }

  private boolean pkgConfig(SuiteBuild build, String option, List<String> words) {
    Optional<List<String>> answer = FrameworkLibrary.pkgConfig(option, build.pkgConfig(), scratch);
    answer.ifPresent(words::addAll);
    return answer.isPresent();
  }

  /** The start of a command, from the variables that the Makefile reads. */
  private List<String> compiler(SuiteBuild build, boolean cpp) {

    String usual = variable(cpp ? "CXX" : "CC", build.hostCompiler(cpp));
    List<String> words =
        new ArrayList<>(
            List.of(
                (build.needsClang() ? variable("CLANG", "clang") : usual)
                    .strip()
                    .split("\\s+", -1)));
    String usedCompiler = words.getFirst();
    usedCompilers.add(usedCompiler);
    if (!usedCompiler.contains("/") && Executables.find(usedCompiler).isEmpty()) {
      throw Boards.missingProgram("the suite " + build.program(), usedCompiler);
    }
    if (cpp && build.needsClang()) {
      words.add("--driver-mode=g++");
    }
    return words;
  }

  private static String variable(String name, String otherwise) {
    String value = System.getenv().getOrDefault(name, "");
    return value.isBlank() ? otherwise : value;
  }
}
