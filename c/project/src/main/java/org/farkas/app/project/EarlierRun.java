package org.farkas.app.project;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import org.farkas.app.delivery.ModuleState;
import org.farkas.app.project.kept.JudgedSuite;
import org.farkas.app.project.module.MeasuredModule;
import org.farkas.app.project.module.ModuleOptions;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.app.project.store.ProjectLayout;
import org.farkas.base.Budget;
import org.farkas.base.ContentHash;
import org.farkas.emit.frameworks.SuiteFormat;
import org.farkas.frontend.clang.driver.BuildToolchain;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/**
 * What earlier runs have left of a module: whether its suite passes, and its results still hold.
 */
@NullMarked
final class EarlierRun {
  private final CProject project;
  private final ModuleSource source;
  private final String file;
  private final ProjectLayout layout;
  private final Optional<ModuleState> stored;
  private final ModuleStore store;

  /** The run of the committed suite, if there is one. */
  private CompletableFuture<Optional<JudgedSuite>> judged =
      CompletableFuture.completedFuture(Optional.empty());

  EarlierRun(
      CProject project, ModuleSource source, Optional<ModuleState> stored, ModuleStore store) {
    this.project = project;
    this.source = source;
    this.file = source.file().toString();
    this.layout = project.layout;
    this.stored = stored;
    this.store = store;
  }

  /** Runs the committed suite. Call it before anything in the output folder is written. */
  void startCommittedSuite(Budget whole, Executor threads) {
    judged = CompletableFuture.supplyAsync(() -> runCommittedSuite(whole), threads);
  }

  /** Whether a replay leaves out the module. */
  boolean isSkipped() {
    boolean hasTests =
        project.committed(source).isPresent()
            || stored.filter(it -> !it.settings().equals(MeasuredModule.SETTINGS)).isPresent();
    return project.options.policy().skips(source.name(), hasTests);
  }

  /** Waits for the run of the committed suite. */
  Optional<JudgedSuite> judged() {
    try {
      return judged.join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }

  private Optional<JudgedSuite> runCommittedSuite(Budget whole) {
    boolean same =
        !project.options.policy().checks()
            && stored.filter(it -> it.hasSameSources(layout.root())).isPresent();
    project.user.status(file, "running the suite of " + file);
    Optional<JudgedSuite> run =
        project
            .committed(source)
            .filter(_ -> !isSkipped())
            .map(it -> JudgedSuite.of(it, layout, same, whole));
    project.user.finished(file);
    run.filter(JudgedSuite::isExcused)
        .ifPresent(
            it ->
                project.user.note(
                    it.module().build().orElseThrow().parts().getFirst().source()
                        + " "
                        + it.outcome().problem()));
    return run;
  }

  boolean hasPassed() {
    return judged().map(JudgedSuite::hasPassed).orElse(true);
  }

  /** A hash of all that decides the results, apart from the texts of the sources. */
  String settings(ModuleOptions options) {
    ModuleRequest request = new ModuleRequest(project, source, options);
    List<String> flags = request.withFlags().flags();
    ContentHash hash = new ContentHash().add(file).add(flags).add(project.excludes);
    BuildToolchain toolchain = BuildToolchain.of(Language.of(source.file()), flags);
    hash.add(toolchain.identity()).add(new TreeMap<>(toolchain.macros()).toString());
    hash.add(project.headerPlaces.of(request.withFlags()));

    hash.add(layout.relative(layout.resolve("")).toString());
    hash.add(options.general().format().map(SuiteFormat::name).orElse(""));
    new TreeMap<>(options.settings())
        .forEach((function, settings) -> hash.add(function).add(settings));
    if (options.general().isFiltered()) {
      hash.add("filtered"); // such a result does not stand for the module
    }
    options.existing().ifPresent(each -> hash.add(each.fingerprint()));
    options.library().ifPresent(each -> hash.add(each.fingerprint()));
    if (!project.linked.candidates().isEmpty()) {
      hash.add(project.linked.candidates().toString());
    }
    return hash.toString();
  }

  Optional<ModuleState> unchanged(ModuleOptions options, String settings) {
    return stored.filter(
        state ->
            !options.hasSeeds()
                && !options.hasExtraResults()
                && !options.general().isFiltered()
                && !project.options.onlyMeasures()
                && hasPassed()
                && !state.goesOnWith(project.options.askedMillis())
                && state.build().stream()
                    .allMatch(it -> it.program().equals("test_" + source.suite()))
                && store.holds(state, settings)
                && state.outputs().stream().allMatch(project.files::isCurrent));
  }

  boolean hasSameHeaderFunctions(ModuleState state) {
    return state.headerFunctions().entrySet().stream()
        .allMatch(each -> each.getValue() != project.headerFunctions.contains(each.getKey()));
  }
}
