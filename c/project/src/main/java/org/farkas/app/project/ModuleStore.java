package org.farkas.app.project;

import java.nio.file.Files;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.stream.Stream;
import org.farkas.app.committed.Ownership;
import org.farkas.app.committed.RecordFile;
import org.farkas.app.delivery.ModuleState;
import org.farkas.app.project.callees.Callees;
import org.farkas.app.project.module.ModuleRun;
import org.farkas.app.project.scope.ModuleScope;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.app.project.store.CommittedModule;
import org.farkas.app.project.store.ProjectLayout;
import org.farkas.app.run.ExtraSuite;
import org.farkas.base.ContentHash;
import org.farkas.base.json.RecordJson;
import org.farkas.job.ExitStatus;
import org.farkas.job.output.OutputFile;
import org.farkas.job.project.Project;
import org.farkas.job.project.ProjectOptions;
import org.farkas.replay.trial.SuiteBuild;
import org.farkas.report.ModuleReport;
import org.farkas.report.Outline;
import org.farkas.report.json.ResultJson;
import org.jspecify.annotations.NullMarked;

/** Keeps the folder of one module in step with the result of its run. */
@NullMarked
final class ModuleStore {
  private final CProject project;
  private final ModuleSource source;
  private final ProjectLayout layout;
  private final Optional<ModuleState> stored;
  private final Optional<CommittedModule> committed;
  private volatile List<SuiteBuild> build;
  private volatile List<ModuleReport.Change> orphanedTests = List.of();

  /** The functions that the module has taken, and what its result will be made from. */
  record Claim(
      ModuleFunctions seen,
      String settings,
      Map<String, String> inputs,
      Map<String, String> helpedByAuto) {
    /** The same after the wrappers of a program were replaced. */
    Claim relinked(ReadTask before, Map<String, String> hashes) {
      Map<String, String> all = new HashMap<>(inputs);
      all.keySet().removeAll(before.link().texts().keySet());
      hashes.forEach(all::putIfAbsent);
      return new Claim(seen, settings, all, helpedByAuto);
    }
  }

  ModuleStore(CProject project, ModuleSource source, Optional<ModuleState> stored) {
    this.project = project;
    this.source = source;
    this.layout = project.layout;
    this.stored = stored;
    this.committed = project.committed(source);
    this.build = committed.map(it -> it.header().build()).orElse(List.of());
  }

  /** How its suite is built: the one that stands in the output folder now. */
  List<SuiteBuild> build() {
    return build;
  }

  /** Its committed tests, if the file has lost all its functions. */
  List<ModuleReport.Change> orphanedTests() {
    return orphanedTests;
  }

  static Project.Done done(ModuleReport report, ExitStatus status) {
    return new Project.Done(
        Optional.of(report).filter(each -> !each.functions().isEmpty()), status);
  }

  /** The file has no functions. Its committed tests are deleted only with {@code --accept}. */
  void withoutFunctions() {
    if (committed.isPresent() && !project.options.onlyMeasures()) {
      orphanedTests =
          committed
              .get()
              .objections(
                  source.file() + " no longer has functions",
                  layout,
                  project.options,
                  project.user::note);
      if (orphanedTests.isEmpty() && project.options.writesSuites()) {
        committed.get().delete(layout, project.files);
      }
    }
    if (orphanedTests.isEmpty()) {
      build = List.of();
    }
  }

  boolean hasTeamText() {
    return committed.filter(it -> Ownership.of(it.text(), it.record()).hasText()).isPresent();
  }

  /** The paths of the files of its extra suites. */
  List<String> extraPaths() {
    return ExtraSuite.of(layout.resolve(""), layout.root().resolve(source.file())).stream()
        .flatMap(it -> it.paths().stream())
        .toList();
  }

  /** Whether a stored result is about these settings, sources and committed files. */
  boolean holds(ModuleState state, String settings) {
    ProjectOptions options = project.options;
    return !options.policy().revises()
        && !(options.force() && hasTeamText())
        && Stream.of(false, options.policy().checks())
            .distinct()
            .anyMatch(it -> state.holds(withCommitted(settings, it), layout.root()));
  }

  /** The result of a check serves only another check, because it has searched for no test. */
  private String withCommitted(String settings, boolean checked) {
    return new ContentHash()
        .add(settings + checked)
        .add(
            Stream.concat(committedPaths().stream(), extraPaths().stream())
                .map(it -> ContentHash.ofFile(layout.resolve(it)))
                .toList())
        .toString();
  }

  private List<String> committedPaths() {
    return Stream.concat(
            build.stream()
                .flatMap(it -> it.ownFiles(layout.resolve(ProjectLayout.TESTS)).stream())
                .map(it -> ProjectLayout.TESTS + "/" + it),
            Stream.of(RecordFile.path(source.name())))
        .toList();
  }

  /** The suite holds the edits of its committed version. Its record is written only after it. */
  private ExitStatus write(ModuleRun.Result result) {
    List<String> before = committed.map(CommittedModule::paths).orElse(List.of());
    project.files.claim(before);
    ExitStatus status = ExitStatus.DECIDED;
    for (OutputFile file : result.files()) {
      if (file.path().startsWith(RecordFile.FOLDER)) {
        if (status == ExitStatus.DECIDED || committed.isPresent()) {
          project.files.replace(file);
        }
      } else if (before.contains(file.path()) || !file.forUser()) {
        project.files.replace(file);
      } else {
        status = status.and(project.write(List.of(file)));
      }
    }
    // Reports compare the files with those that have run.
    extraPaths().forEach(project.files::adopt);
    if (result.blocked()) {
      committed.ifPresent(it -> before.forEach(project.files::adopt));
    } else if (status == ExitStatus.DECIDED) {
      build = result.build();
      before.stream().filter(it -> !committedPaths().contains(it)).forEach(project.files::discard);
    }
    return status;
  }

  Project.Done store(ModuleRun.Result result, Claim claim) {
    if (project.options.onlyMeasures()) {
      // Generated tests stay as they are. The next run that generates writes their result again.
      List<String> outputs = stored.map(ModuleState::outputs).orElse(List.of());
      storeReports(
          result,
          new ModuleState(
              ModuleState.FORMAT, "", Map.of(), Map.of(), outputs, build, result.report(), 0));
      return done(result.report(), result.status());
    }
    boolean held = stored.filter(it -> holds(it, claim.settings())).isPresent();
    ExitStatus written = write(result);
    SequencedSet<String> outputs =
        new LinkedHashSet<>(result.files().stream().map(OutputFile::path).toList());
    outputs.addAll(committedPaths());
    for (String path : stored.map(ModuleState::outputs).orElse(List.of())) {
      if (!result.blocked() && !outputs.contains(path)) {
        project.files.delete(path);
      }
      if (Files.exists(layout.resolve(path))) {
        outputs.add(path);
      }
    }
    outputs.remove(RecordFile.path(source.name()));
    String folder = ProjectLayout.module(source.name());
    Set<String> kept = new HashSet<>(claim.seen().names);
    kept.addAll(
        List.of(
            ModuleState.FILE_NAME, ModuleScope.FILE_NAME, ResultJson.FILE_NAME, Outline.FILE_NAME));
    if (project.linked.callees() == Callees.AUTO) {
      kept.add(StubFallback.FILE_NAME);
    }
    if (project.functions.isEmpty()
        && (!result.blocked() || committed.filter(CommittedModule::lacksInputs).isEmpty())) {
      layout.out().retain(folder, kept);
    }

    layout.store(folder + "/" + ModuleScope.FILE_NAME, RecordJson.write(claim.seen().scope()));
    long asked = project.options.askedMillis();
    long budgetMillis =
        stored
            .filter(it -> held && !it.goesOnWith(asked))
            .map(ModuleState::budgetMillis)
            .orElse(asked);
    boolean complete = result.complete() && written == ExitStatus.DECIDED;
    storeReports(
        result,
        new ModuleState(
            ModuleState.FORMAT,
            withCommitted(claim.settings(), project.options.policy().checks()),
            complete ? claim.inputs() : Map.of(),
            claim.seen().ofHeaders,
            List.copyOf(outputs),
            build,
            result.report(),
            budgetMillis));
    return done(result.report(), result.status().and(written));
  }

  /** The state comes last. */
  private void storeReports(ModuleRun.Result result, ModuleState state) {
    String folder = ProjectLayout.module(source.name()) + "/";
    layout.store(folder + ResultJson.FILE_NAME, result.result());
    layout.store(folder + Outline.FILE_NAME, result.outline());
    layout.store(folder + ModuleState.FILE_NAME, RecordJson.write(state));
  }
}
