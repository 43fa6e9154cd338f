package org.farkas.app.project;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.farkas.app.delivery.ModuleState;
import org.farkas.app.project.callees.Callees;
import org.farkas.app.project.module.ModuleRun;
import org.farkas.app.project.scope.ModuleScope;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.app.project.store.ProjectLayout;
import org.farkas.app.project.store.StoredModules;
import org.farkas.base.json.RecordJson;
import org.farkas.job.ExitStatus;
import org.farkas.job.output.OutputFile;
import org.farkas.job.project.Project;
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
    this.build = stored.map(ModuleState::build).orElse(List.of());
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
    String file = source.file().toString();
    if (stored.isPresent() && !project.options.onlyMeasures()) {
      String folder = ProjectLayout.module(source.name());
      List<ModuleReport.Change> tests =
          StoredModules.allTests(
              layout.resolve(folder), stored.get(), file + " no longer has functions");
      if (project.options.accept()) {
        ModuleReport.Change.accepted(file, tests).forEach(project.user::note);
        stored.get().outputs().forEach(project.files::delete);
        layout.out().deleteFolder(folder);
      } else {
        orphanedTests = tests;
      }
    }
    if (orphanedTests.isEmpty()) {
      build = List.of();
    }
  }

  Project.Done store(ModuleRun.Result result, Claim claim) {
    if (result.blocked()) {
      return done(result.report(), result.status());
    }
    if (project.options.onlyMeasures()) {
      // Generated tests stay as they are. The next run that generates writes their result again.
      List<String> outputs = stored.map(ModuleState::outputs).orElse(List.of());
      storeReports(
          result,
          new ModuleState(
              ModuleState.FORMAT, "", Map.of(), Map.of(), outputs, build, result.report(), 0));
      return done(result.report(), result.status());
    }
    List<OutputFile> files = result.files();
    List<String> outputs = files.stream().map(OutputFile::path).toList();
    ExitStatus written = project.write(files);
    stored.stream()
        .flatMap(state -> state.outputs().stream())
        .filter(path -> !outputs.contains(path))
        .forEach(project.files::delete);
    build = result.build();
    String folder = ProjectLayout.module(source.name());
    Set<String> kept = new HashSet<>(claim.seen().names);
    kept.addAll(
        List.of(
            ModuleState.FILE_NAME, ModuleScope.FILE_NAME, ResultJson.FILE_NAME, Outline.FILE_NAME));
    if (project.linked.callees() == Callees.AUTO) {
      kept.add(StubFallback.FILE_NAME);
    }
    layout.out().retain(folder, kept);

    layout.store(folder + "/" + ModuleScope.FILE_NAME, RecordJson.write(claim.seen().scope()));
    long asked = project.options.askedMillis();
    long budgetMillis =
        stored
            .filter(it -> it.holds(claim.settings(), layout.root()) && !it.goesOnWith(asked))
            .map(ModuleState::budgetMillis)
            .orElse(asked);
    boolean complete = result.complete() && written == ExitStatus.DECIDED;
    storeReports(
        result,
        new ModuleState(
            ModuleState.FORMAT,
            claim.settings(),
            complete ? claim.inputs() : Map.of(),
            claim.seen().ofHeaders,
            outputs,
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
