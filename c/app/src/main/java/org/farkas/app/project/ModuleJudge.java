package org.farkas.app.project;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.farkas.app.ScratchFolder;
import org.farkas.app.delivery.InputsFile;
import org.farkas.app.delivery.ModuleState;
import org.farkas.app.project.module.SuiteJudge;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.app.project.store.CommittedTests;
import org.farkas.app.project.store.ProjectLayout;
import org.farkas.app.run.CommittedSuite;
import org.farkas.base.Budget;
import org.farkas.emit.SharedRuntimeStyle;
import org.farkas.job.output.OutputFile;
import org.farkas.job.output.OutputFolder;
import org.farkas.replay.trial.SuiteBuild;
import org.farkas.report.ModuleReport;
import org.jspecify.annotations.NullMarked;

/**
 * Runs the committed suite of a module before anything is written. If its stored build is out of
 * date, the suite also runs later, with the flags, linked files and copies of the new suite.
 */
@NullMarked
final class ModuleJudge implements SuiteJudge {
  private final CProject project;
  private final ModuleSource source;
  private final Budget whole;
  private final Path tests;
  private final Optional<CommittedSuite> suite;
  private final List<ModuleReport.Change> failures = new ArrayList<>();
  private boolean needsNewBuild;

  /** Whether {@code --force} would overwrite the user's edits, which may have added tests. */
  private final boolean overwritesEdits;

  ModuleJudge(CProject project, ModuleSource source, Optional<ModuleState> stored, Budget whole) {
    this.project = project;
    this.source = source;
    this.whole = whole;
    this.tests = project.layout.resolve(ProjectLayout.TESTS);
    this.suite = stored.flatMap(state -> CommittedSuite.of(tests, state));
    this.overwritesEdits =
        ownFiles()
            .anyMatch(
                it -> Files.exists(project.layout.resolve(it)) && !project.files.isCurrent(it));
    if (suite.isEmpty()) {
      // Without its module.json, a suite is built like its successor.
      needsNewBuild =
          Stream.of(".c", ".cpp")
              .anyMatch(ending -> Files.exists(tests.resolve("test_" + source.suite() + ending)));
      return;
    }
    project.user.status(source.file().toString(), "running " + suite.get().name());
    CommittedSuite.Outcome outcome = suite.get().run(whole);
    project.user.finished(source.file().toString());
    if (outcome instanceof CommittedSuite.StaleCopies) {
      needsNewBuild = true;
    } else if (outcome instanceof CommittedSuite.Unavailable missing
        && stored.orElseThrow().hasSameSources(project.layout.root())) {
      project.user.note(suite.get().name() + " " + missing.failures().getFirst().difference());
    } else {
      failures.addAll(outcome.failures());
    }
  }

  private Stream<String> ownFiles() {
    return suite.stream()
        .flatMap(each -> each.build().ownParts().stream())
        .map(part -> ProjectLayout.TESTS + "/" + part.source());
  }

  /** Takes note of how the module is compiled and linked now. */
  void compare(ReadTask program) {
    String linked = String.join("\n", program.linked().stream().map(Path::toString).toList());
    needsNewBuild |=
        suite.isPresent()
            && new CommittedTests(project.layout.resolve(ProjectLayout.module(source.name())))
                .any()
                .filter(
                    before ->
                        !before.flags().equals(program.flags())
                            || !before
                                .settings()
                                .getOrDefault(InputsFile.OTHERS, "")
                                .equals(linked))
                .isPresent();
  }

  /** A failing suite that the user has edited stays, even with {@code --accept}. */
  Optional<String> editedAndFailing() {
    return failures.isEmpty()
        ? Optional.empty()
        : ownFiles().filter(project.files::isEdited).findFirst();
  }

  @Override
  public boolean hasPassed() {
    return failures.isEmpty() && !needsNewBuild && !overwritesEdits;
  }

  @Override
  public List<ModuleReport.Change> changes(List<OutputFile> files, Optional<SuiteBuild> build) {
    List<ModuleReport.Change> changes = new ArrayList<>(failures);
    if (build.isEmpty()) {
      return changes; // all its tests are dropped
    }
    if (needsNewBuild && failures.isEmpty()) {
      changes.addAll(inCopy(files, folder -> runAgain(folder, build.get())));
    }
    if (overwritesEdits) {
      CommittedSuite old = suite.orElseThrow();
      List<String> titles =
          inCopy(files, folder -> new CommittedSuite(folder, build.get(), "", List.of()).titles());
      for (String title : old.titles()) {
        if (!titles.contains(title)) {
          String function = old.change(title, "").function();
          changes.add(ModuleReport.Change.dropped(function, title, "--force overwrites its file"));
        }
      }
    }
    return changes;
  }

  /** Puts the committed files in place of the new ones in a folder, and runs them. */
  private List<ModuleReport.Change> runAgain(Path folder, SuiteBuild next) {
    SuiteBuild build = suite.map(each -> each.build().withSourcesOf(next)).orElse(next);
    OutputFolder copy = new OutputFolder(folder, "", true);
    List<String> names = new ArrayList<>(List.of(SharedRuntimeStyle.HEADER));
    build.ownParts().forEach(part -> names.add(part.source()));
    try {
      for (String name : names) {
        if (Files.isRegularFile(tests.resolve(name))) {
          copy.store(new OutputFile(name, Files.readAllBytes(tests.resolve(name)), false));
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    List<String> functions = suite.map(CommittedSuite::functions).orElse(List.of());
    CommittedSuite.Outcome outcome =
        new CommittedSuite(folder, build, source.file().toString(), functions).run(whole);
    return outcome.failures();
  }

  /** Writes a new suite beside the tests folder, where its relative paths mean the same. */
  private <T> T inCopy(List<OutputFile> files, Function<Path, T> work) {
    try (ScratchFolder scratch = ScratchFolder.createIn(project.layout.resolve(""))) {
      OutputFolder copy = new OutputFolder(scratch.path(), "", true);
      for (OutputFile file : files) {
        Path name = Path.of(ProjectLayout.TESTS).relativize(Path.of(file.path()));
        copy.store(new OutputFile(name.toString(), file.content(), false));
      }
      return work.apply(scratch.path());
    }
  }
}
