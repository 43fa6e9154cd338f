package org.farkas.app.questions;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.ScratchFolder;
import org.farkas.app.committed.CommittedFolder;
import org.farkas.app.committed.OutputCopy;
import org.farkas.app.existing.TreeCopy;
import org.farkas.base.ContentHash;
import org.farkas.base.DiagnosticException;
import org.farkas.base.ProjectFiles;
import org.farkas.job.existing.MeasurementFile;
import org.farkas.job.options.Option;
import org.farkas.job.options.Options;
import org.farkas.job.options.Setting;
import org.farkas.job.options.Settings;
import org.farkas.job.options.Values;
import org.farkas.model.OpenReason;
import org.farkas.report.DiffReport;
import org.farkas.report.coverage.Site;
import org.farkas.report.coverage.TargetResult;
import org.jspecify.annotations.NullMarked;

/**
 * A project that answers questions. Jobs run on a copy of its output folder, so no committed file
 * changes. Their results serve until a file of the project changes. For one thread at a time.
 */
@NullMarked
public final class OpenProject {
  private static final int MAX_KEPT_RESULTS = 16;

  private final Path root;
  final Path out;
  final boolean isJava;
  private final Settings configured;
  private final SequencedMap<List<Object>, FileResults> results = new LinkedHashMap<>();
  private String state = "";

  /**
   * Opens a folder.
   *
   * @param configured the options of the command line and of {@code farkas.yaml}
   */
  public OpenProject(Path root, boolean isJava, Settings configured) {
    this.root = ProjectFiles.real(root);
    this.out = ProjectFiles.real(configured.get(Options.OUT));
    this.isJava = isJava;
    this.configured = configured;
  }

  /** This project with its results, unless an edit of {@code farkas.yaml} has made it another. */
  public OpenProject orIfOptionsDiffer(OpenProject fresh) {
    return fresh.out.equals(out) && fresh.isJava == isJava && fresh.configured.equals(configured)
        ? this
        : fresh;
  }

  /** What the tests miss in a file, from a line on. */
  public Answers.Gaps gaps(String name, int fromLine, Jobs jobs) {
    FileResults found = checked(file(name), "", jobs);
    List<Answers.Gap> gaps = new ArrayList<>();
    Integer next = null;
    for (Site site : found.file().sites()) {
      for (Site.Gap gap : site.line() < fromLine ? List.<Site.Gap>of() : site.gaps()) {
        if (!gap.status().counts() || next != null) {
          continue;
        } else if (gaps.size() >= Answers.MAX_ITEMS && gaps.getLast().line() < site.line()) {
          next = site.line();
          continue;
        }
        gaps.add(
            new Answers.Gap(
                site.line(),
                site.function(),
                Answers.cut(gap.targets().stream().map(TargetResult::title).toList()),
                why(gap)));
      }
    }
    return new Answers.Gaps(
        found.file().name(),
        found.file().counts().text(),
        found.suite().map(it -> shown(it.path())).orElse(""),
        Answers.cut(
            found.changes().values().stream()
                .flatMap(List::stream)
                .map(it -> it.test() + ": " + it.cause())
                .toList()),
        gaps,
        next);
  }

  /** A check does not search, so only a stored result has a reason. */
  private static String why(Site.Gap gap) {
    String reason = gap.explanation().summary();
    return reason.startsWith(OpenReason.Kind.NOT_TRIED.label())
        ? "no test covers it; reach searches for a test or a proof"
        : reason;
  }

  /** A test, a proof or a reason for each target of a line. */
  public Answers.Reach reach(String name, int line, long millis, Jobs jobs) {
    return new LineSearch(this, file(name), line, jobs).answer(millis);
  }

  /** Tries the code of a test in the suite of a file. */
  public Answers.Judgement judge(String name, String code, Jobs jobs) {
    return new TestJudge(this, file(name), jobs).judgement(code);
  }

  /** Compares the work tree with a revision, or with a folder of the project. */
  public Answers.Comparison compare(String old, List<String> functions, long millis, Jobs jobs) {
    Path folder = root.resolve(Values.path(old));
    String version =
        Files.isDirectory(folder) || Files.isDirectory(Values.path(old))
            ? inside(old).toString()
            : old;
    try (ScratchFolder scratch = ScratchFolder.create()) {
      DiffReport report =
          jobs.diff(
              version,
              functions,
              scratch.path().resolve("diff"),
              settings(Map.of(Options.TOTAL_BUDGET, millis + "ms")));
      return new Answers.Comparison(
          report.summary(),
          report.functions().stream()
              .limit(Answers.MAX_ITEMS)
              .map(
                  it ->
                      new Answers.Change(
                          it.name(),
                          it.place().file(),
                          it.place().line(),
                          it.verdict().toString(),
                          it.details()))
              .toList(),
          report.functions().size() > Answers.MAX_ITEMS
              ? report.functions().size() - Answers.MAX_ITEMS
              : null,
          Answers.cut(report.notCompared()),
          Answers.cut(report.errors()));
    }
  }

  private Path inside(String name) {
    Path path = ProjectFiles.real(root.resolve(Values.path(name)));
    if (!path.startsWith(root)) {
      throw DiagnosticException.user(
          "outside-project", name + " is outside the project", "give a path below " + root);
    }
    return path;
  }

  private Path file(String name) {
    Path path = inside(name);
    if (!Files.isRegularFile(path)) {
      throw DiagnosticException.user(
          "file-missing", "there is no file " + name, "give its path from " + root);
    }
    return path;
  }

  /** A path of the output folder, as it reads from the project's root. */
  String shown(String inOutput) {
    return root.relativize(out.resolve(inOutput)).toString();
  }

  static Settings settings(Map<Option<?>, String> values) {
    return new Settings(
        values.entrySet().stream().map(it -> new Setting(it.getKey(), it.getValue())).toList());
  }

  /** The results of the committed tests, with a further criterion unless that is empty. */
  FileResults checked(Path file, String criterion, Jobs jobs) {
    String now = state();
    if (!now.equals(state)) {
      results.clear();
      state = now;
    }
    List<Object> key = List.of(file, criterion);
    FileResults found = results.get(key);
    if (found == null) {
      try (OutputCopy copy = new OutputCopy(out, true, jobs::read)) {
        found = run(copy, file, criterion, Map.of(Options.ONLY_CHECK, "true"), jobs);
      }
    }
    results.putLast(key, found);
    if (results.size() > MAX_KEPT_RESULTS) {
      results.pollFirstEntry();
    }
    return found;
  }

  /** Runs a job for one file, with the options of the committed suites. */
  FileResults run(
      OutputCopy copy, Path file, String criterion, Map<Option<?>, String> more, Jobs jobs) {
    CommittedFolder committed = new CommittedFolder(copy.path());
    Settings stored = committed.exists() ? committed.settingsOfAllCode(root) : Settings.NONE;
    Settings known = configured.overriddenBy(stored);
    Map<Option<?>, String> values = new LinkedHashMap<>(more);
    values.put(Options.OUT, copy.path().toString());
    values.put(Options.FORMAT, "none");
    values.put(
        Options.INCLUDE,
        root.relativize(file).toString().replaceAll("[\\\\*?\\[\\]{},]", "\\\\$0"));
    if (isJava) {
      values.put(Options.INSTALL, "false");
    }
    if (!criterion.isEmpty()) {
      Stream<String> usual =
          known.has(Options.CRITERION)
              ? known.of(Options.CRITERION).stream()
                  .flatMap(it -> Stream.of(it.text().split(",", -1)))
              : Stream.of(isJava ? "branch" : "mcdc");
      values.put(
          Options.CRITERION,
          Stream.concat(usual, Stream.of(criterion)).distinct().collect(Collectors.joining(",")));
    }
    // The project's own tests would run outside the sandbox, so only their stored results count.
    boolean measured =
        known.get(Options.EXISTING) && Files.exists(out.resolve(MeasurementFile.PATH));
    values.put(Options.EXISTING, String.valueOf(measured));
    if (measured) {
      values.putAll(Map.of(Options.TEST_COMMAND, "none", Options.MERGE, out.toString()));
    }
    jobs.run(
        copy.path(),
        stored
            .filter(it -> !it.option().equals(Options.REQUIRE_EXISTING))
            .overriddenBy(settings(values)));
    return FileResults.read(copy.path(), file, jobs.reports(copy.path()));
  }

  /** Changes with the size or the time of any file of the project. */
  private String state() {
    ContentHash hash = new ContentHash();
    for (Path top : out.startsWith(root) ? List.of(root) : List.of(root, out)) {
      ProjectFiles.walk(
          top,
          it -> it.equals(top) || isWatched(it),
          it ->
              hash.add("%s %d %d".formatted(it, it.toFile().length(), it.toFile().lastModified())));
    }
    return hash.toString();
  }

  /** The builds that Farkas starts write into the other folders. */
  private static boolean isWatched(Path folder) {
    return !folder.endsWith(".git")
        && !folder.endsWith(".gradle")
        && !ScratchFolder.hasNameOfOne(folder)
        && !TreeCopy.isBuiltForJava(folder);
  }
}
