package org.farkas.replay.trial;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.farkas.base.ToolRun;
import org.farkas.emit.request.CompilerMessage;
import org.farkas.emit.request.EmittedFile;
import org.farkas.emit.request.QuietWarnings;
import org.farkas.replay.build.NativeBuild;

/**
 * Tries an emitted test program before it is delivered: it must compile without warnings under
 * {@code -Wall -Wextra} and pass, with the project's kind of compiler. It runs in the container.
 */
public record SuiteTrial(TrialSource source) {
  /** Why a test fails that has used up its time. Weaker checks or another compiler do not help. */
  public static final String TIMED_OUT = "it timed out in the trial of the suite";

  private static final long RUN_TIMEOUT_MILLIS = 120_000;

  /**
   * What a trial says.
   *
   * @param failedTests the tests that did not pass, by their numbers from 1, with what they said
   * @param problem what else is wrong, such as a warning; empty if nothing is
   * @param warnings about the source under test, that the file should have kept quiet; then nothing
   *     was run
   * @param refusal why the compiler that it was tried with first does not take the source under
   *     test; then nothing else is known
   */
  public record Result(
      SortedMap<Integer, String> failedTests,
      Optional<TrialFailure> problem,
      QuietWarnings warnings,
      Optional<Refusal> refusal) {
    Result(SortedMap<Integer, String> failedTests, Optional<TrialFailure> problem) {
      this(failedTests, problem, QuietWarnings.NONE, Optional.empty());
    }

    private static Result warned(QuietWarnings loud) {
      return new Result(new TreeMap<>(), Optional.empty(), loud, Optional.empty());
    }

    private static Result refused(Refusal refusal) {
      return new Result(
          new TreeMap<>(), Optional.empty(), QuietWarnings.NONE, Optional.of(refusal));
    }
  }

  /**
   * A compiler that does not take the source under test.
   *
   * @param byGcc whether it is gcc, which leaves clang
   * @param withoutAtomicLibrary whether it takes it with libatomic
   */
  public record Refusal(boolean byGcc, String why, boolean withoutAtomicLibrary) {}

  /**
   * Compiles a program and runs it. If tests fail, the other compiler may find more of them.
   *
   * @param run false for programs that show undefined behaviour: those are only compiled
   * @param quiet what the file keeps quiet about the source under test, as well as it can
   */
  public Result of(EmittedFile file, boolean run, QuietWarnings quiet) {
    List<String> compilers = source.compilers();

    Function<String, Result> trial = compiler -> with(compiler, file, run, quiet);
    Result first = trial.apply(compilers.getFirst());
    return compilers.size() == 1
            || first.failedTests().isEmpty()
            || first.failedTests().containsValue(TIMED_OUT)
        ? first
        : both(first, trial.apply(compilers.getLast()));
  }

  /** The same with the project's kind of compiler alone. */
  public Result withFirstCompiler(EmittedFile file, boolean run, QuietWarnings quiet) {
    return with(source.compilers().getFirst(), file, run, quiet);
  }

  /** What can be mended comes first: the file is then written and tried again. */
  private static Result both(Result first, Result second) {
    QuietWarnings loud = first.warnings().with(second.warnings());
    if (!loud.equals(QuietWarnings.NONE)) {
      return Result.warned(loud);
    }

    SortedMap<Integer, String> failed = new TreeMap<>(second.failedTests());
    failed.putAll(first.failedTests());
    return new Result(failed, Optional.empty());
  }

  private Result with(String compiler, EmittedFile file, boolean run, QuietWarnings quiet) {
    try {

      Path work = Files.createTempDirectory(source.scratch(), "trial");

      Path log = work.resolve("output.txt");
      Path program = work.resolve("program");
      SuiteCompiler builder = source.compilerOf(compiler, SuiteCompiler.Variant.PLAIN);
      SuiteCompiler.Compiled tests = builder.compile(file.content(), List.of());
      ToolRun built = tests.run();
      QuietWarnings loud = loud(compiler, built.output(), quiet);
      if (!loud.equals(QuietWarnings.NONE)) {
        return Result.warned(loud);
      }
      boolean silent = built.succeeded() && !warnsOfEmitted(built.output());
      if (silent) {
        List<String> objects = new ArrayList<>();
        if (!file.standsAlone()) {
          builder
              .others()
              .forEach(each -> objects.add(each.object())); // the linker misses a failed one
        }
        objects.add(tests.object());
        built = builder.link(objects, List.of(RefusedCall.REPORTING), program);
        List<String> larger = source.suited().withAtomicLibrary().libraries();
        if (TrialSource.missesAtomic(built.output())
            && builder.link(objects, larger, program).succeeded()) {
          return Result.refused(new Refusal(false, "", true));
        }
      }
      TrialFailure failure = TrialFailure.ofBuild(compiler, built.output());
      // A poisoned name in a test or a stub costs only the tests that need it.
      boolean avoidable =
          TrialSource.usesPoisonedName(built.output()) && !file.partsAt(failure.lines()).isEmpty();
      if (!built.succeeded() && !avoidable) {
        Optional<String> why = source.refusal(compiler, built.output(), work.resolve("alone.o"));
        if (why.isPresent()) {
          return Result.refused(new Refusal(!source.isOurs(compiler), why.get(), false));
        }
      }
      if (!silent || !built.succeeded() || !built.output().isBlank()) {
        return new Result(new TreeMap<>(), Optional.of(failure));
      }
      return run ? run(compiler, program, log) : new Result(new TreeMap<>(), Optional.empty());
    } catch (IOException e) {
      throw NativeBuild.scratchFailure(source.scratch(), e);
    }
  }

  private Result run(String compiler, Path program, Path log) {
    // What the source prints goes to standard error there, and may be without end.
    ToolRun ran = ToolRun.runQuietly(program, source.folder(), log, RUN_TIMEOUT_MILLIS);
    return of(compiler, ran);
  }

  /** Reads the TAP output of a program that a compiler has built. */
  static Result of(String compiler, ToolRun ran) {
    SortedMap<Integer, String> failed = new TreeMap<>();
    StringBuilder comments = new StringBuilder();
    List<String> lines = ran.output().lines().filter(each -> !each.isEmpty()).toList();
    Optional<RefusedCall> ofProgram =
        lines.stream()
            .flatMap(line -> RefusedCall.of(line).stream())
            .filter(RefusedCall::concernsAllTests)
            .findFirst();
    Optional<RefusedCall> refused = ofProgram;
    for (String line : lines) {
      Optional<TapVerdict> verdict = TapVerdict.of(line);
      refused = refused.or(() -> RefusedCall.of(line));
      if (verdict.isPresent() && refused.isPresent()) {
        failed.putIfAbsent(verdict.get().number(), refused.get().reason());
        refused = ofProgram;
      } else if (verdict.isPresent() && !verdict.get().ok()) {
        failed.putIfAbsent(verdict.get().number(), reason(compiler, comments.toString()));
      } else if (verdict
          .flatMap(TapVerdict::skipped)
          .equals(Optional.of("it needs its own process"))) {
        // The suite would never run such a test, so it must not count as part of it.
        failed.putIfAbsent(
            verdict.get().number(),
            "it needs its own process, but the source redefines a function that starts one");
      }
      if (line.startsWith("# ")) {
        comments.append(line).append('\n');
      } else {
        comments.setLength(0);
      }
    }
    if (failed.isEmpty() && refused.isPresent()) {
      return new Result(failed, Optional.of(TrialFailure.of(refused.get().reason())));
    }
    String end =
        "when built with %s, the program exits with %d"
            .formatted(Path.of(compiler).getFileName(), ran.exitCode());
    return new Result(
        failed,
        ran.succeeded() || !failed.isEmpty()
            ? Optional.empty()
            : Optional.of(TrialFailure.of(end)));
  }

  /**
   * Whether a compiler warns of the emitted file itself. Some of gcc's warnings have no name and
   * can't be kept quiet in the source under test, where its author meets them anyway.
   */
  private static boolean warnsOfEmitted(String messages) {
    return CompilerMessage.of(messages).stream().anyMatch(CompilerMessage::isAboutInput);
  }

  /** Why a test did not pass, from the comments that stand before its line. */
  private static String reason(String compiler, String comments) {
    String name = Path.of(compiler).getFileName().toString();
    String said =
        comments
            .lines()
            .map(line -> line.replaceFirst("^# (line \\d+: )?", ""))
            .findFirst()
            .orElse("");
    if (said.endsWith(": timed out")) {
      return TIMED_OUT;
    }
    return "when built with " + name + ", it fails" + (said.isEmpty() ? "" : ": " + said);
  }

  /** What a compiler says that is harmless and that the file does not keep quiet yet. */
  private QuietWarnings loud(String compiler, String messages, QuietWarnings quiet) {
    boolean ours = source.isOurs(compiler);
    SortedSet<String> names = new TreeSet<>(QuietWarnings.named(messages));
    names.removeAll(ours ? quiet.clang() : quiet.gcc());
    SortedSet<String> none = new TreeSet<>();
    SortedSet<String> own = new TreeSet<>(QuietWarnings.harmlessIn(messages));
    own.removeAll(quiet.harmless());
    return ours ? new QuietWarnings(none, names, own) : QuietWarnings.ofGcc(names, own);
  }
}
