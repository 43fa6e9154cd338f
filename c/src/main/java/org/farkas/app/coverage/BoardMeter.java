package org.farkas.app.coverage;

import org.farkas.app.run.StoredSuite;
import org.jspecify.annotations.NullMarked;

/** Measures the coverage of a run on a board. A suite that cannot be measured only gets a note. */
@NullMarked
public final class BoardMeter {
  /** How much longer than usual an instrumented test may take. */
  private static final int SLOWDOWN = 10;

  private final Path out;
  private final Path scratch;
  private final SuiteMeter.Runners runners;
  private final Budget budget;
  private final Map<Reference.Request, Optional<Reference>> last = new HashMap<>();

  private BoardMeter(Path out, Board board, Path scratch, Budget budget) {
    this.out = ProjectFiles.real(out);
    this.scratch = scratch;
    this.budget = budget;
    this.runners =
        new SuiteMeter.Runners(
            new BoardDriver(board, scratch.resolve("usual"), budget),
            new BoardDriver(patient(board), scratch.resolve("patient"), budget));
  }

  /**
   * Measures the suites and stores the result.
   *
   * @param run of the same suites without instrumentation; it decides which tests pass
   */
  public static BoardTrace measure(
      Path out, Board board, BoardRun run, UserInterface user, Budget budget) {
    List<BoardTrace.Suite> suites = new ArrayList<>();
    try (ScratchFolder scratch = ScratchFolder.create()) {
      BoardMeter meter = new BoardMeter(out, board, scratch.path(), budget);
      for (StoredSuite stored : StoredSuite.in(out)) {
        for (BoardRun.Suite ran : run.suites()) {
          if (meter.isRunOf(stored, ran) && !budget.cancelled()) {
            user.status("", "measuring the coverage of " + ran.file());
            suites.add(meter.measure(stored, ran));
          }
        }
      }
    }
    BoardTrace trace =
        new BoardTrace(
            BoardTrace.FORMAT, run.board(), run.compiler(), BoardTrace.hashOf(run), suites);
    StoredTraces.write(out, trace);
    return trace;
  }

  private static Board patient(Board board) {
    return new Board(
        board.name(),
        board.build(),
        board.run(),
        board.folder(),
        board.compiler(),
        board.targetFlags(),
        board.flashBytes(),
        board.ramBytes(),
        board.timeoutMillis() * SLOWDOWN,
        board.builtIn());
  }

  private boolean isRunOf(StoredSuite stored, BoardRun.Suite ran) {
    return ProjectFiles.real(stored.results()).equals(ProjectFiles.real(out.resolve(ran.folder())));
  }

  private BoardTrace.Suite measure(StoredSuite stored, BoardRun.Suite ran) {
    JsonNode result = ResultReader.tree(stored.results().resolve(ResultJson.FILE_NAME));
    try {
      return measure(stored, ran, result);
    } catch (IOException | RuntimeException e) {
      DebugLog.failure("cannot measure " + ran.file(), e);
      return notMeasured(ran, result, "the instrumented build failed: " + message(e));
    }
  }

  private BoardTrace.Suite measure(StoredSuite stored, BoardRun.Suite ran, JsonNode result)
      throws IOException {
    if (ran.tests().stream().noneMatch(SuiteMeter::hasRun)) {
      return notMeasured(ran, result, "no test of its suite has run on the board");
    }
    Map<String, String> hashes = sourceHashes(stored.results());
    if (hashes.isEmpty() || !StoredTraces.areCurrent(hashes, out)) {
      return notMeasured(ran, result, "the source has changed since the tests were generated");
    }
    Criterion criterion = TargetVerdicts.criterion(result);
    Optional<Reference> reference = reference(Reference.Request.of(stored.results(), criterion));
    if (reference.isEmpty()) {
      return notMeasured(ran, result, TargetVerdicts.NO_CRITERION);
    }
    Path tests = ProjectFiles.real(stored.tests());
    Optional<String> expanded = runners.usual().preprocess(tests, stored.build());
    if (expanded.isEmpty()) {
      return notMeasured(
          ran, result, "the build command left no preprocessed text with -save-temps=obj");
    }
    Optional<MarkedSuite> marked =
        MarkedSuite.write(
            reference.get().source(),
            criterion.onRequest(),
            tests.resolve(stored.build().parts().getFirst().source()),
            expanded.get(),
            folder());
    if (marked.isEmpty()) {
      return notMeasured(ran, result, TargetVerdicts.NO_MARKS);
    }
    if (marked.get().slots().length() > BoardPath.MAX_SLOTS) {
      return notMeasured(ran, result, "the decisions of its file have too many rows");
    }
    TargetVerdicts verdicts = new TargetVerdicts(result, reference.get(), marked.get());
    SuiteMeter meter =
        new SuiteMeter(
            runners, tests, stored.build(), reference.get(), marked.get(), verdicts, budget);
    meter.runOnBoard(ran.tests());
    try {
      HostPaths host = new HostPaths(tests, stored.build(), folder());
      BitSet slots =
          host.build(reference.get(), criterion.onRequest())
              .map(MarkedSuite::slots)
              .orElseGet(BitSet::new);
      meter.compare(ran.tests(), host, slots);
    } catch (IOException | DiagnosticException e) {
      meter.notes.add("paths are not compared, because the host's run failed: " + message(e));
    }
    return new BoardTrace.Suite(
        ran.folder(), ran.file(), hashes, verdicts.targets(), meter.differences, meter.notes);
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
                  hashes.put(out.relativize(ProjectFiles.real(root.resolve(file))).toString(), hash));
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

  private static BoardTrace.Suite notMeasured(BoardRun.Suite ran, JsonNode result, String reason) {
    return new BoardTrace.Suite(
        ran.folder(),
        ran.file(),
        Map.of(),
        TargetVerdicts.notMeasured(result, reason),
        List.of(),
        List.of());
  }
}
