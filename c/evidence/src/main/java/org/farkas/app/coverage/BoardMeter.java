package org.farkas.app.coverage;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.farkas.app.ScratchFolder;
import org.farkas.app.board.BoardDriver;
import org.farkas.app.delivery.ModuleState;
import org.farkas.app.run.StoredLibrary;
import org.farkas.app.run.StoredSuite;
import org.farkas.base.Budget;
import org.farkas.base.DebugLog;
import org.farkas.base.DiagnosticException;
import org.farkas.base.ProjectFiles;
import org.farkas.base.json.RecordJson;
import org.farkas.criteria.Criterion;
import org.farkas.frontend.clang.suite.MarkedSuite;
import org.farkas.job.UserInterface;
import org.farkas.job.board.Board;
import org.farkas.job.board.StoredTraces;
import org.farkas.job.output.ResultFolders;
import org.farkas.replay.trial.SuiteBuild;
import org.farkas.report.BoardRun;
import org.farkas.report.BoardTrace;
import org.farkas.report.ModuleReport;
import org.farkas.report.Outline;
import org.farkas.report.ReportBuilder;
import org.farkas.report.TestOutcome;
import org.farkas.report.json.ResultJson;
import org.farkas.report.json.ResultReader;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/** Measures the coverage of a run on a board. A suite that cannot be measured only gets a note. */
@NullMarked
public final class BoardMeter {
  /** How much longer than usual an instrumented test may take. */
  private static final int SLOWDOWN = 10;

  private static final String NO_PREPROCESSED_TEXT =
      "the build command keeps no preprocessed suite with -save-temps=obj; with gcc before 11,"
          + " put {sources} after the other C files";

  private final Path out;
  private final Path scratch;
  private final BoardRun run;
  private final SuiteMeter.Runners runners;
  private final Budget budget;
  private final Map<Reference.Request, Optional<Reference>> last = new HashMap<>();

  /** The run of a suite, and the folder of the result that it is measured for. */
  private record SuiteRun(String folder, String file, List<TestOutcome> tests) {
    static SuiteRun of(BoardRun.Suite ran) {
      return new SuiteRun(ran.folder(), ran.file(), ran.tests());
    }
  }

  private BoardMeter(Path out, Board board, BoardRun run, Path scratch, Budget budget) {
    this.out = ProjectFiles.real(out);
    this.scratch = scratch;
    this.run = run;
    this.budget = budget;
    this.runners =
        new SuiteMeter.Runners(
            new BoardDriver(board, scratch, budget),
            new BoardDriver(
                board.withTimeoutMillis(board.timeoutMillis() * SLOWDOWN), scratch, budget));
  }

  /**
   * Measures the suites and stores the result.
   *
   * @param run of the same suites without instrumentation; it decides which tests pass
   * @return empty after an interrupt, or if no test has run
   */
  public static Optional<BoardTrace> measure(
      Path out, Board board, BoardRun run, UserInterface user, Budget budget) {
    if (budget.cancelled() || run.tests().stream().noneMatch(SuiteMeter::hasRun)) {
      return Optional.empty();
    }
    List<BoardTrace.Suite> suites = new ArrayList<>();
    try (ScratchFolder scratch = ScratchFolder.create()) {
      BoardMeter meter = new BoardMeter(out, board, run, scratch.path(), budget);
      for (StoredSuite stored : StoredSuite.in(out)) {
        for (BoardRun.Suite ran : run.suites()) {
          if (meter.isRunOf(stored, ran) && !budget.cancelled()) {
            user.status(ran.file(), "measuring the coverage of " + ran.file());
            suites.add(meter.measure(stored, SuiteRun.of(ran), Optional.empty()));
            user.finished(ran.file());
          }
        }
      }
      for (StoredLibrary library : StoredLibrary.in(out)) {
        for (BoardRun.Suite ran : run.suites()) {
          if (library.language() == Language.C && ran.file().equals(library.file())) {
            user.status(ran.file(), "measuring the coverage of " + ran.file());
            suites.addAll(meter.measureFilesWithoutSuites(library, ran));
            user.finished(ran.file());
          }
        }
      }
    }
    if (budget.cancelled()) {
      return Optional.empty();
    }
    BoardTrace trace =
        new BoardTrace(
            BoardTrace.FORMAT, run.board(), run.compiler(), BoardTrace.hashOf(run), suites);
    StoredTraces.write(out, trace);
    return Optional.of(trace);
  }

  private boolean isRunOf(StoredSuite stored, BoardRun.Suite ran) {
    return ProjectFiles.real(stored.results()).equals(ProjectFiles.real(out.resolve(ran.folder())))
        && ProjectFiles.real(out).resolve(ran.file()).resolveSibling("").equals(stored.tests());
  }

  /** Measures the files that only the tests of a library cover. */
  private List<BoardTrace.Suite> measureFilesWithoutSuites(
      StoredLibrary library, BoardRun.Suite ran) {
    Path tests = out.resolve(library.file()).resolveSibling("");
    List<BoardTrace.Suite> suites = new ArrayList<>();
    for (Path results : ResultFolders.in(out.resolve(ResultFolders.MODULES))) {
      Optional<ModuleReport> report =
          ModuleState.read(results)
              .map(ModuleState::report)
              .filter(it -> it.suite().isEmpty() && it.coveredByLibrary() > 0);
      Optional<Outline> outline =
          RecordJson.read(results.resolve(Outline.FILE_NAME), Outline.class);
      if (report.isPresent() && outline.isPresent() && !budget.cancelled()) {
        Path file =
            ProjectFiles.real(results.resolve(outline.get().root()).resolve(report.get().file()));
        SuiteRun forFile =
            new SuiteRun(out.relativize(results).toString(), ran.file(), ran.tests());
        library.build().parts().stream()
            .filter(it -> ProjectFiles.real(tests.resolve(it.source())).equals(file))
            .map(
                it ->
                    measure(
                        new StoredSuite(results, tests, library.build()), forFile, Optional.of(it)))
            .forEach(suites::add);
      }
    }
    return suites;
  }

  /**
   * Measures the targets of one result.
   *
   * @param source present if the suite is that of a library: its part that has the targets
   */
  private BoardTrace.Suite measure(
      StoredSuite stored, SuiteRun ran, Optional<SuiteBuild.Part> source) {
    JsonNode result = ResultReader.tree(stored.results().resolve(ResultJson.FILE_NAME));
    try {
      return measure(stored, ran, source, result);
    } catch (IOException | RuntimeException e) {
      DebugLog.failure("cannot measure " + ran.file(), e);
      return notMeasured(ran, result, "the instrumented build failed: " + message(e));
    }
  }

  private BoardTrace.Suite measure(
      StoredSuite stored, SuiteRun ran, Optional<SuiteBuild.Part> source, JsonNode result)
      throws IOException {
    if (ran.tests().stream().noneMatch(SuiteMeter::hasRun)) {
      return notMeasured(ran, result, "no test of its suite has run on the board");
    }
    Map<String, String> hashes = sourceHashes(stored.results());
    if (hashes.isEmpty() || !StoredTraces.areCurrent(hashes, out)) {
      return notMeasured(ran, result, "the source has changed since the tests were generated");
    }
    Criterion criterion = TargetVerdicts.criterion(result);
    Optional<Reference> reference =
        reference(
            source
                .map(it -> Reference.Request.of(stored.tests(), stored.build(), it, criterion))
                .orElseGet(() -> Reference.Request.of(stored.results(), criterion)));
    if (reference.isEmpty()) {
      return notMeasured(ran, result, TargetVerdicts.NO_CRITERION);
    }
    Path tests = ProjectFiles.real(stored.tests());
    Map<SuiteMeter.Subject, MarkedSuite> subjects = new LinkedHashMap<>();
    if (source.isEmpty()) {
      Optional<String> expanded = runners.usual().preprocess(tests, stored.build());
      if (expanded.isEmpty()) {
        return notMeasured(ran, result, NO_PREPROCESSED_TEXT);
      }
      Optional<MarkedSuite> own =
          MarkedSuite.write(
              reference.get().source(),
              criterion.onRequest(),
              tests.resolve(stored.build().parts().getFirst().source()),
              expanded.get(),
              folder());
      if (own.isEmpty()) {
        return notMeasured(ran, result, TargetVerdicts.NO_MARKS);
      }
      subjects.put(new SuiteMeter.Subject(tests, stored.build(), 0, 0, ran.tests()), own.get());
    }
    for (SuiteMeter.Subject library : library(tests, reference.get(), result).stream().toList()) {
      SuiteBuild.Part part = library.build().parts().get(library.part());
      Optional<String> text =
          runners
              .usual()
              .preprocess(
                  tests,
                  new SuiteBuild(
                      library.build().program(),
                      false,
                      library.build().flags(),
                      List.of(part),
                      List.of()));
      if (text.isPresent()) {
        MarkedSuite.write(
                reference.get().source(),
                criterion.onRequest(),
                Path.of(part.source()),
                text.get(),
                folder())
            .ifPresent(it -> subjects.put(library, it));
      } else if (subjects.isEmpty()) {
        return notMeasured(ran, result, NO_PREPROCESSED_TEXT);
      }
    }
    Optional<MarkedSuite> marked = subjects.values().stream().findFirst();
    if (marked.isEmpty()) {
      return notMeasured(ran, result, TargetVerdicts.NO_MARKS);
    }
    if (marked.get().slots().length() > BoardPath.MAX_SLOTS) {
      return notMeasured(ran, result, "the decisions of its file have too many rows");
    }
    TargetVerdicts verdicts = new TargetVerdicts(result, reference.get(), marked.get());
    BoardTrace.Suite suite =
        new BoardTrace.Suite(
            ran.folder(),
            ran.file(),
            hashes,
            new ArrayList<>(),
            new ArrayList<>(),
            new ArrayList<>());
    subjects.forEach(
        (subject, marks) -> {
          SuiteMeter meter =
              new SuiteMeter(runners, subject, reference.get(), marks, verdicts, budget);
          meter.runOnBoard(subject.outcomes());
          try {
            HostPaths host = new HostPaths(tests, subject.build(), subject.part(), folder());
            BitSet slots =
                host.build(reference.get(), criterion.onRequest())
                    .map(MarkedSuite::slots)
                    .orElseGet(BitSet::new);
            meter.compare(subject.outcomes(), host, slots);
          } catch (IOException | DiagnosticException e) {
            suite
                .notes()
                .add("paths are not compared, because the host's run failed: " + message(e));
          }
          meter.notes().forEach(suite.notes()::add);
          suite.differences().addAll(meter.differences);
        });
    suite.targets().addAll(verdicts.targets());
    return suite;
  }

  /**
   * The library tests that a result names. Marks need an {@code #include}, so the source gets a
   * wrapper.
   */
  private Optional<SuiteMeter.Subject> library(Path tests, Reference reference, JsonNode result)
      throws IOException {
    Path source = ProjectFiles.real(reference.model().file());
    Set<String> named =
        result
            .path("tests")
            .valueStream()
            .map(it -> it.path("id").asText())
            .collect(Collectors.toSet());
    for (StoredLibrary library : StoredLibrary.in(out)) {
      int part =
          library.build().parts().stream()
              .map(it -> ProjectFiles.real(tests.resolve(it.source())))
              .toList()
              .indexOf(source);
      List<TestOutcome> outcomes =
          run.suites().stream()
              .filter(it -> it.file().equals(library.file()))
              .flatMap(it -> it.tests().stream())
              .filter(it -> named.contains(ReportBuilder.LIBRARY + it.title()))
              .toList();
      if (part >= 0 && !outcomes.isEmpty()) {
        Path wrapper =
            Files.writeString(folder().resolve("farkas_part.c"), "#include \"" + source + "\"\n");
        return Optional.of(
            new SuiteMeter.Subject(
                tests,
                library.build().withPart(part, wrapper),
                part,
                BoardTrace.LIBRARY,
                outcomes));
      }
    }
    return Optional.empty();
  }

  /** By path from the output folder, the hashes of the files with targets when they were tested. */
  private Map<String, String> sourceHashes(Path results) {
    Map<String, String> hashes = new HashMap<>();
    for (Outline outline :
        RecordJson.read(results.resolve(Outline.FILE_NAME), Outline.class).stream().toList()) {
      Path root = ProjectFiles.real(results).resolve(outline.root());
      outline
          .sources()
          .forEach(
              (file, hash) ->
                  hashes.put(
                      out.relativize(ProjectFiles.real(root.resolve(file))).toString(), hash));
    }
    return hashes;
  }

  /** The suites of the functions of one file follow each other, so the last file is kept. */
  private Optional<Reference> reference(Reference.Request request) throws IOException {
    if (!last.containsKey(request)) {
      last.clear();
      last.put(request, request.read(folder()));
    }
    return last.getOrDefault(request, Optional.empty());
  }

  private Path folder() throws IOException {
    return Files.createTempDirectory(scratch, "trace");
  }

  private static String message(Exception failure) {
    return failure instanceof DiagnosticException known
        ? known.diagnostic().message()
        : Objects.requireNonNullElse(failure.getMessage(), failure.toString());
  }

  private static BoardTrace.Suite notMeasured(SuiteRun ran, JsonNode result, String reason) {
    return new BoardTrace.Suite(
        ran.folder(),
        ran.file(),
        Map.of(),
        TargetVerdicts.notMeasured(result, reason),
        List.of(),
        List.of());
  }
}
