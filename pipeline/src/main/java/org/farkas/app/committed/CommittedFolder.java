package org.farkas.app.committed;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.config.RunConfiguration;
import org.farkas.base.ContentHash;
import org.farkas.base.DiagnosticException;
import org.farkas.base.OwnedFiles;
import org.farkas.base.ProjectFiles;
import org.farkas.base.json.RecordJson;
import org.farkas.job.options.Option;
import org.farkas.job.options.Options;
import org.farkas.job.options.Setting;
import org.farkas.job.options.Settings;
import org.farkas.job.output.ConflictMarkers;
import org.farkas.job.output.Manifest;
import org.farkas.job.output.OutputFile;
import org.farkas.job.output.OutputFolder;
import org.farkas.job.output.ResultFolders;
import org.farkas.report.json.ProjectJson;
import org.farkas.report.json.ResultJson;
import org.jspecify.annotations.NullMarked;

/** The output folder of a project as a part of its repository. */
@NullMarked
public record CommittedFolder(Path out) {
  public static final OutputFile ATTRIBUTES =
      OutputFile.text(
          ".gitattributes",
"""
# Farkas reads the lines of both sides of a merge.
*.jsonl merge=union linguist-generated
""",
          false);

  /** In the folder of a class, the suite that has run in place of the one there. */
  public static final String INSTALLED_COPY = ".farkas-installed.java";

  private static final String MERGE_DRIVER =
"""
# To merge new stubs and imports too: git config merge.farkas.driver 'farkas merge %O %A %B %P'
/tests/*test_*.c* merge=farkas
*Test.java merge=farkas
""";

  private static final String MERGE_OF_HEADERS =
      """
      # The stubs of a suite may stand in its header.
      /tests/test_*.h merge=farkas
      """;

  private static final String IGNORE = ".gitignore";

  private static final String IGNORED =
      """
      # Results of Farkas. In a fresh clone, farkas check makes them again.
      !/.git*
      !*.jsonl
      !/scenarios/*.json
      /.farkas-*
      /farkas[0-9]*/
      /existing/
      /project.json
      /report/
      /runs/
      """;

  private static final String IGNORED_FOR_C =
      """
      # C and C++
      /modules/
      /tests/test_*
      # The suites need these, even if the project ignores such names.
      !/generated/
      !/generated/**
      !/tests/CMakeLists.txt
      !/tests/Makefile
      !/tests/*.[ch]
      !/tests/*.cpp
      # Made again by each run
      /tests/findings_*
      /tests/board/
      /tests/board_*/
      /tests/host_*/
      /tests/build/
      /tests/obj/
      """;

  private static final String BUILD_LOG = "build.log";

  private static final String BOARDS_IN_USE =
      """
      # The suites run on a board.
      !/tests/board/
      !/tests/board/*
      """;

  private static final String IGNORED_FOR_JAVA =
      """
      # Java
      /*/.farkas-*
      /*/certificates/
      /*/module.json
      /*/outline.json
      /*/result.json
      /*/subject.json
      """;

  /** The output folder that holds the folder of a module, function or class, or is that path. */
  public static Optional<CommittedFolder> around(Path path) {
    return Stream.iterate(path, Objects::nonNull, Path::getParent)
        .limit(4)
        .map(CommittedFolder::new)
        .filter(CommittedFolder::exists)
        .findFirst()
        .filter(
            it ->
                it.out.equals(path)
                    || path.startsWith(it.out.resolve(ResultFolders.MODULES))
                    || it.records().anyMatch(file -> file.startsWith(path)));
  }

  public boolean exists() {
    return Files.exists(out.resolve(Manifest.OPTIONS_FILE));
  }

  /**
   * The options that the runs of {@code generate} have stored.
   *
   * @throws DiagnosticException if its file is damaged
   */
  public RunRecord command() {
    Path file = out.resolve(Manifest.OPTIONS_FILE);
    ConflictMarkers.requireNone(List.of(file), "it");
    return RecordJson.read(file, RunRecord.class)
        .orElseThrow(
            () ->
                DiagnosticException.user(
                    "suite-damaged",
                    file + " is damaged, or was written by a newer Farkas",
                    "restore it, or run farkas generate with --forget all and your options"));
  }

  /**
   * The options of a check of a path. With those of the last search, it can use the cached results.
   *
   * @param given its command line, whose functions or classes replace the stored ones
   */
  public Settings settings(Path path, Settings given) {
    RunRecord command = StoredScope.of(command(), path, out);
    boolean keepsFilter =
        command.hasPath(path, out)
            && !given.get(Options.ALL)
            && given.entries().stream().noneMatch(RunRecord::isFilter);
    return LastRun.read(out)
        .map(it -> it.given().settings(out, RunRecord::steersSearch))
        .orElse(Settings.NONE)
        .overriddenBy(
            command.settings(
                out, it -> RunRecord.isCommitted(it) || (keepsFilter && RunRecord.isFilter(it))));
  }

  /** The same without the stored choice of functions or classes. */
  public Settings settingsOfAllCode(Path path) {
    return settings(path, Settings.NONE).filter(it -> !RunRecord.isFilter(it));
  }

  /** What a check without a path checks, as it reads from the working folder. */
  public List<String> paths() {
    return command().commands().stream().map(it -> RunRecord.resolved(out, it.path())).toList();
  }

  /** The same for a check that may name functions or classes, which not every path holds. */
  public List<String> paths(Settings given) {
    List<RunRecord> all = command().commands();
    List<Setting> filters = given.filter(RunRecord::isFilter).entries();
    return filters.isEmpty()
        ? paths()
        : filters.stream()
            .flatMap(it -> StoredScope.choosing(all, it).stream())
            .map(it -> RunRecord.resolved(out, it.path()))
            .distinct()
            .toList();
  }

  /**
   * The folders of the modules that have a stored command of their own. Their results count,
   * although {@code project.json} lists only the files of the last run.
   */
  public List<Path> modulesOfSingleFiles() {
    Set<Path> files =
        stored().stream()
            .flatMap(it -> it.commands().stream())
            .map(it -> ProjectFiles.real(out).resolve(it.path()).normalize())
            .collect(Collectors.toSet());
    return files.size() < 2
        ? List.of()
        : RecordFile.sources(out).entrySet().stream()
            .filter(it -> files.contains(it.getValue()))
            .map(it -> out.resolve(ResultFolders.MODULES).resolve(it.getKey()))
            .toList();
  }

  private Stream<Path> records() {
    return ResultFolders.in(out).stream()
        .flatMap(it -> ProjectFiles.entries(it).stream())
        .filter(it -> it.toString().endsWith(RecordFile.ENDING));
  }

  /** A hash of its committed records. */
  public String recordsHash() {
    return new ContentHash().add(records().map(ContentHash::ofFile).toList()).toString();
  }

  /** Whether a run has written suites, even one that was stopped before it stored its options. */
  public boolean hasSuites() {
    return exists() || records().findAny().isPresent();
  }

  /** Whether it is as in a fresh clone. */
  public boolean lacksResults() {
    return records().findAny().isPresent()
        && ResultFolders.holding(out, ResultJson.FILE_NAME).isEmpty();
  }

  /** Whether one of several single files has no results, because only the others were run. */
  public boolean lacksResultsOfAFile() {
    return modulesOfSingleFiles().stream()
        .anyMatch(it -> !Files.exists(it.resolve(ResultJson.FILE_NAME)));
  }

  /** Whether other suites were checked out since the results were made. */
  public boolean hasOutdatedResults() {
    return LastRun.read(out).filter(it -> !it.records().equals(recordsHash())).isPresent();
  }

  private Optional<RunRecord> stored() {
    return RecordJson.read(out.resolve(Manifest.OPTIONS_FILE), RunRecord.class);
  }

  private static boolean generates(Settings all) {
    return !all.get(Options.ONLY_CHECK) && !all.get(Options.ONLY_MEASURE);
  }

  /**
   * Records a run, and tells Git what to ignore.
   *
   * @param flags for clang, with paths from the output folder
   */
  public void afterRun(
      Path path,
      RunConfiguration configuration,
      List<String> flags,
      Option.Language language,
      List<String> compilers) {
    if (!Files.exists(out.resolve(ProjectJson.FILE_NAME))) {
      return;
    }
    Settings all = configuration.settings();
    OutputFolder folder = new OutputFolder(out, "", true);
    if (generates(all)) {
      Settings given =
          configuration
              .given()
              .filter(
                  it ->
                      RunRecord.isCommitted(it)
                          || RunRecord.isCommand(it)
                          || RunRecord.isFilter(it));
      RunRecord now = RunRecord.of(out, path, given, flags).byFunction();
      RunRecord whole =
          stored()
              .map(it -> StoredScope.after(it.without(all.all(Options.FORGET), out), now, out))
              .orElse(now);
      folder.store(OutputFile.text(Manifest.OPTIONS_FILE, RecordJson.write(whole), false));
      if (!holds(path)) {
        addRulesForGit(language);
      }
    }
    Settings kept =
        configuration
            .given()
            .filter(RunRecord::steersSearch)
            .overriddenBy(all.filter(it -> it.option().equals(Options.REQUIREMENTS)));
    List<String> options =
        all.entries().stream()
            .filter(
                it ->
                    Options.declared().contains(it.option())
                        && !List.of(Options.SPARK, Options.SPARK_CONF, Options.JOBS, Options.OUT)
                            .contains(it.option()))
            .map(RunRecord::argument)
            .toList();
    folder.store(
        OutputFile.text(
            LastRun.FILE_NAME,
            RecordJson.write(
                new LastRun(
                    recordsHash(),
                    RunRecord.of(out, path, kept, flags),
                    options,
                    LastRun.commitOf(
                        Files.isDirectory(path) ? path : path.toAbsolutePath().resolveSibling("")),
                    compilers)),
            false));
  }

  private void addRulesForGit(Option.Language language) {
    append(ATTRIBUTES.path(), new String(ATTRIBUTES.content(), StandardCharsets.UTF_8));
    append(ATTRIBUTES.path(), MERGE_DRIVER);
    if (language != Option.Language.JAVA
        && ProjectFiles.entries(out.resolve("tests")).stream()
            .anyMatch(it -> String.valueOf(it.getFileName()).matches("test_.*\\.h"))) {
      append(ATTRIBUTES.path(), MERGE_OF_HEADERS);
    }
    append(IGNORE, IGNORED);
    append(IGNORE, language == Option.Language.JAVA ? IGNORED_FOR_JAVA : IGNORED_FOR_C);
    // The user may have a log of that name, which Git must keep.
    if (Files.exists(out.resolve(BUILD_LOG))
        && new OutputFolder(out, "", true).mayWrite(BUILD_LOG)) {
      append(IGNORE, "# The output of a failed build\n/" + BUILD_LOG + "\n");
    }
  }

  /**
   * A folder that holds the tested code is the user's. Rules there could hide their later files.
   */
  private boolean holds(Path tested) {
    return ProjectFiles.real(tested).startsWith(ProjectFiles.real(out));
  }

  /** Lets Git see the files for boards, if it ignores them. */
  public void trackBoards() {
    if (ProjectFiles.text(out.resolve(IGNORE), StandardCharsets.ISO_8859_1)
        .lines()
        .anyMatch("/tests/board/"::equals)) {
      append(IGNORE, BOARDS_IN_USE);
    }
  }

  /** What to do about results that Git would track. Ask before a run writes the folder. */
  public Optional<String> adviceToUntrack(Optional<Path> tested) {
    if (exists()) {
      return Optional.empty();
    }
    String remedy = " To commit only the suites, give --out a folder of its own.";
    if (tested.filter(this::holds).isPresent()) {
      return Optional.of(
          "The output folder holds your code, so Farkas adds no rules for Git to it." + remedy);
    }
    return isForeign(IGNORE)
        ? Optional.of(out.resolve(IGNORE) + " is yours, so Farkas adds no rules to it." + remedy)
        : Optional.empty();
  }

  /** A block is known by its first line, so the team may edit the others. */
  private void append(String name, String block) {
    Path file = out.resolve(name);
    String text = ProjectFiles.text(file, StandardCharsets.ISO_8859_1);
    try {
      if (!isForeign(name) && !text.contains(heading(block))) {
        OwnedFiles.rewrite(
            file,
            (text + (text.isEmpty() ? "" : "\n") + block).getBytes(StandardCharsets.ISO_8859_1));
      }
    } catch (IOException e) {
      throw new OutputFolder(out, "", true).notWritable(e);
    }
  }

  /** Whether a file of rules for Git is the user's own. Farkas's rules could hide their files. */
  private boolean isForeign(String name) {
    Path file = out.resolve(name);
    String text = ProjectFiles.text(file, StandardCharsets.ISO_8859_1);
    return Files.isSymbolicLink(file)
        || (Files.exists(file)
            && Stream.of(IGNORED, new String(ATTRIBUTES.content(), StandardCharsets.UTF_8))
                .noneMatch(block -> text.contains(heading(block))));
  }

  private static String heading(String block) {
    return block.lines().findFirst().orElseThrow();
  }

  private OutputFile read(Path file) {
    return new OutputFile(
        out.relativize(file).toString(),
        ProjectFiles.text(file, StandardCharsets.ISO_8859_1).getBytes(StandardCharsets.ISO_8859_1),
        false);
  }

  /** Copies some of its files, but no reports, builds or comparisons. */
  public void copyTo(Path folder, Predicate<Path> wanted) {
    ProjectFiles.walk(
        out,
        it -> Stream.of("report", "diff", "tests/obj").map(out::resolve).noneMatch(it::equals),
        it -> {
          if (wanted.test(it)) {
            new OutputFolder(folder, "", true).store(read(it));
          }
        });
  }

  /** Runs a check, after which the generated headers and wrappers are the committed ones again. */
  public <T> T preserving(Supplier<T> check) {
    List<OutputFile> before =
        ProjectFiles.below(out.resolve("generated"), "").stream().map(this::read).toList();
    try {
      return check.get();
    } finally {
      before.forEach(new OutputFolder(out, "", true)::store);
    }
  }
}
