package org.farkas.app.project.module;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.farkas.app.FunctionSections;
import org.farkas.app.GenerateOptions;
import org.farkas.app.SourceRequest;
import org.farkas.criteria.Scope;
import org.farkas.job.existing.Measurement;
import org.farkas.model.DecisionModel;
import org.farkas.source.FunctionInfo;
import org.farkas.testcase.recorded.RecordedCall;
import org.farkas.testcase.recorded.RecordedCalls;
import org.farkas.trace.ExistingCoverage;
import org.jspecify.annotations.NullMarked;

/**
 * The options of a module.
 *
 * @param general for the file and for functions without options of their own
 * @param settings by function, all options that change its results, as text; the file's under ""
 * @param fixedBudgets with the same keys, whether the user gave a {@code --budget}
 * @param existing what the project's own tests cover; only the rest is searched
 * @param library the same for the library suites
 * @param recorded the calls that the project's tests made
 */
@NullMarked
public record ModuleOptions(
    GenerateOptions general,
    FunctionSections sections,
    Map<String, List<String>> settings,
    Map<String, Boolean> fixedBudgets,
    Optional<Measurement> existing,
    Optional<LibraryCredit> library,
    RecordedCalls recorded) {

  public ModuleOptions withExisting(
      Optional<Measurement> measurement, Optional<LibraryCredit> ofLibrary, RecordedCalls calls) {
    return new ModuleOptions(
        general, sections, settings, fixedBudgets, measurement, ofLibrary, calls);
  }

  public ModuleOptions withSettings(Map<String, List<String>> others) {
    return new ModuleOptions(general, sections, others, fixedBudgets, existing, library, recorded);
  }

  /** The same with other flags or files. */
  public ModuleOptions with(SourceRequest request) {
    return new ModuleOptions(
        general.withSource(request), sections, settings, fixedBudgets, existing, library, recorded);
  }

  /** The same with entries only for some C++ functions. */
  public ModuleOptions only(Predicate<FunctionInfo> functions) {
    SourceRequest source = general.source();
    return with(source.withEntries(source.entries().only(functions)));
  }

  /** A function has the criterion and the program of its module. */
  public GenerateOptions of(String function) {
    return ofWholeSearch(function).withPaths(Optional.empty(), false);
  }

  /** The same for the one search that enumerates or counts its paths. */
  GenerateOptions ofWholeSearch(String function) {
    GenerateOptions own = sections.of(function, general);
    return own.with(Scope.FUNCTION, general.criterion(), own.strategy())
        .withSource(general.source())
        .withFunctions(general.functions())
        .withPaths(
            own.criterion().equals(general.criterion()) ? own.paths() : general.paths(),
            own.countPaths());
  }

  boolean enumeratesPaths() {
    return general.paths().isPresent();
  }

  /**
   * Whether a function gets one search from the start, whatever is known of it. Only that gives all
   * its paths, or all that its strategy exports.
   */
  boolean hasWholeSearch(String function) {
    return needsWholeSearch(ofWholeSearch(function));
  }

  private static boolean needsWholeSearch(GenerateOptions options) {
    return options.paths().isPresent() || options.countPaths() || options.strategy().exports();
  }

  /** Whether the user sees the whole result of the module, with its times. */
  boolean isDetailed() {
    return general.isFiltered() || enumeratesPaths() || all().anyMatch(GenerateOptions::countPaths);
  }

  private Stream<GenerateOptions> all() {
    return Stream.concat(Stream.of(general), sections.options().values().stream());
  }

  /** Whether a run gives paths or exported files, for which no other run can stand. */
  public boolean hasExtraResults() {
    return general.testComp() || all().anyMatch(ModuleOptions::needsWholeSearch);
  }

  /** Whose targets the search of a function aims at. */
  public Scope scopeOf(String function) {
    return sections.of(function, general).scope();
  }

  /** Whether tests of another run are to be kept. They may have changed since the last run. */
  public boolean hasSeeds() {
    return all().anyMatch(each -> each.contract().seeds().isPresent());
  }

  List<String> settingsOf(String function) {
    return settings.getOrDefault(function, settings.getOrDefault("", List.of()));
  }

  /** Whether the user gave a function a {@code --budget}. */
  boolean hasFixedBudget(String function) {
    return fixedBudgets.getOrDefault(function, fixedBudgets.getOrDefault("", false));
  }

  /** The same for the program that a request has built. */
  public ModuleOptions withSource(SourceRequest request, DecisionModel source) {
    return new ModuleOptions(
        general.withSource(request),
        sections.in(source),
        FunctionSections.byUniqueName(source, settings),
        FunctionSections.byUniqueName(source, fixedBudgets),
        existing,
        library,
        recorded);
  }

  /** Whether tests outside the module's suite may cover its targets. */
  boolean hasOtherTests() {
    return existing.isPresent() || library.isPresent();
  }

  /** What those tests show. */
  Optional<ExistingCoverage> otherTests(DecisionModel model) {
    return Optional.of(
            new ExistingCoverage(
                Stream.concat(
                        existing.stream().flatMap(it -> it.of(model).tests().stream()),
                        library.stream()
                            .filter(_ -> !general.testComp())
                            .map(LibraryCredit::coverage)
                            .flatMap(it -> it.of(model).tests().stream())
                            .map(
                                it ->
                                    new ExistingCoverage.Test(
                                        it.name(),
                                        it.observations(),
                                        ExistingCoverage.Origin.LIBRARY)))
                    .toList()))
        .filter(_ -> hasOtherTests());
  }

  /** The recorded calls of a function, by any of those tests. */
  List<RecordedCall> callsOf(FunctionInfo function) {
    return Stream.concat(Stream.of(recorded), library.map(LibraryCredit::calls).stream())
        .flatMap(it -> it.of(function).stream())
        .toList();
  }
}
