package org.farkas.app.project;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.farkas.app.delivery.ModuleState;
import org.farkas.app.project.library.MeasuredFiles;
import org.farkas.app.project.module.MeasuredModule;
import org.farkas.app.project.module.ModuleOptions;
import org.farkas.app.project.scope.ModuleScope;
import org.farkas.app.project.store.ProjectLayout;
import org.farkas.frontend.clang.MeasuredSource;
import org.farkas.job.output.ResultFolders;
import org.farkas.model.DecisionModel;
import org.farkas.model.OpenReason;
import org.farkas.model.SourceFunction;
import org.farkas.report.ModuleReport;
import org.farkas.report.Untested;
import org.farkas.source.language.Language;
import org.farkas.source.marks.UnmarkedCode;
import org.jspecify.annotations.NullMarked;

/**
 * Reports the code that only library suites have tested: files that they cover fully, files that
 * the budget leaves no time to open, and functions of headers that no module has claimed.
 */
@NullMarked
final class MeasuredModules {
  private static final OpenReason ONLY_LIBRARY =
      new OpenReason.OtherBound("no library test reaches it, and no source file's suite can");

  /** To open a C++ file and try its suite takes about so many compilations of its headers. */
  private static final int HEADER_COMPILATIONS = 3;

  private final CProject project;
  private final MeasuredFiles models;

  /** The headers and the places of the functions that it has reported. */
  final Set<Path> headers = new HashSet<>();

  /** The source files that it has reported. */
  private final Set<Path> unopened = ConcurrentHashMap.newKeySet();

  private final Set<String> places = new HashSet<>();
  private final Map<Path, Optional<Integer>> left = new ConcurrentHashMap<>();
  private final IdentityHashMap<DecisionModel, MeasuredModule.Tests> tests =
      new IdentityHashMap<>();

  MeasuredModules(CProject project, MeasuredFiles models) {
    this.project = project;
    this.models = models;
  }

  private Path fileOf(SourceFunction function) {
    return project.layout.relative(Path.of(function.where().file()));
  }

  private ModuleOptions optionsOf(Path file) {
    return project.optionsOf.apply(project.root().resolve(file));
  }

  private Optional<MeasuredModule> module(Path file, Predicate<Path> definers) {
    return models
        .of(file)
        .map(
            model ->
                new MeasuredModule(
                    file,
                    model,
                    model.functions().stream()
                        .filter(it -> definers.test(fileOf(it)))
                        .map(SourceFunction.class::cast)
                        .toList(),
                    optionsOf(file),
                    testsOf(model)));
  }

  private synchronized MeasuredModule.Tests testsOf(DecisionModel model) {
    return tests.computeIfAbsent(
        model, _ -> MeasuredModule.Tests.of(model, project.chosen().getFirst().options()));
  }

  /** How many targets the library tests leave in a file and in the header of its name. */
  Optional<Integer> targetsLeft(Path file) {
    return left.computeIfAbsent(
        file,
        _ ->
            module(file, it -> it.equals(file) || project.headerOwners.belongsTo(it, file))
                .map(MeasuredModule::gap)
                .map(it -> it.targets().size() + it.pairs().size()));
  }

  /** What the headers of a file add to the time for its own suite, as measured in this run. */
  long headerMillis(Path file) {
    return HEADER_COMPILATIONS * models.headerMillis(file);
  }

  /** Whether opening a file would add nothing. */
  boolean isComplete(Path file) {
    return targetsLeft(file).equals(Optional.of(0))
        && (Language.of(file) == Language.CPP || !hasOtherWork(file));
  }

  /**
   * Whether a C file must be opened although library tests cover it: for a search of faults or
   * mutants, for the user's options, or to report the functions of headers and those that only the
   * build's compiler knows.
   */
  private boolean hasOtherWork(Path file) {
    MeasuredSource.Model model = models.of(file).orElseThrow();
    ModuleOptions options = optionsOf(file);
    return options.hasExtraResults()
        || options.hasSeeds()
        || !options.sections().options().isEmpty()
        || !options.sections().claims().isEmpty()
        || model.functions().stream()
            .anyMatch(
                it ->
                    (it.takesNumbers() && !it.internal())
                        || options.library().orElseThrow().testsPoorly(it.name())
                        || !fileOf(it).equals(file))
        || project.linked.readings.emittedFor(project.root().resolve(file)).stream()
            .flatMap(Set::stream)
            .anyMatch(it -> model.function(it).isEmpty());
  }

  /** The result of a source file that is not opened; empty if it belongs to no library. */
  Optional<ModuleReport> of(Path file, String name) {
    models.of(file).ifPresent(_ -> unopened.add(file));
    return module(file, file::equals)
        .map(it -> it.store(name, new OpenReason.NoTime(), project.layout));
  }

  /** Whether a file only includes headers, and {@link #ofHeaders} reports all their functions. */
  boolean hasHeadersOf(Path file) {
    return models.isHost(file);
  }

  private static String place(String key) {
    return key.replaceFirst("^(.*?:\\d+:\\d+):.*", "$1");
  }

  private String placeOf(SourceFunction function) {
    return place(ModuleScope.key(fileOf(function), function.where(), ""));
  }

  /** Whether it has reported a function, which is given by its {@link ModuleScope#key}. */
  boolean hasReported(String key) {
    return places.contains(place(key));
  }

  /**
   * Reports the functions of headers that are left after all modules.
   *
   * @param seen the keys of those that an open module has left untested, with a reason
   */
  List<ModuleReport> ofHeaders(Set<String> seen, boolean lacksTime) {
    deleteEarlierResults();
    Set<String> claimed =
        project.headerFunctions.stream().map(MeasuredModules::place).collect(Collectors.toSet());
    Set<String> explained = seen.stream().map(MeasuredModules::place).collect(Collectors.toSet());
    Map<Path, MeasuredModule> best = new TreeMap<>();
    ModuleOptions options = project.chosen().getFirst().options();
    for (DecisionModel model : models.all()) {
      Set<String> executed = testsOf(model).executed();
      Map<Path, List<SourceFunction>> byHeader =
          model.functions().stream()
              .filter(it -> !claimed.contains(placeOf(it)))
              .filter(it -> executed.contains(it.name()) || !explained.contains(placeOf(it)))
              .collect(Collectors.groupingBy(this::fileOf));
      byHeader.forEach(
          (header, functions) -> {
            if (Language.of(model.file()) == Language.CPP
                && project.isOwnHeader(header)
                && project.headerOwners.isSelected(header)
                && Files.exists(project.root().resolve(header))) {
              best.merge(
                  header,
                  new MeasuredModule(header, model, functions, options, testsOf(model)),
                  (one, other) -> other.functions().size() > one.functions().size() ? other : one);
            }
          });
    }
    List<ModuleReport> reports = new ArrayList<>();
    best.forEach(
        (header, module) -> {
          headers.add(header);
          module.functions().forEach(it -> places.add(placeOf(it)));
          reports.add(
              module.store(
                  header.toString().replaceAll("\\W", "_"),
                  lacksTime ? new OpenReason.NoTime() : ONLY_LIBRARY,
                  project.layout));
        });
    return reports;
  }

  /**
   * The code without targets in the files that only library suites have measured.
   *
   * @param named what the open modules have left untested
   */
  List<Untested> unmarkedBesides(List<Untested> named) {
    Set<String> seen =
        named.stream().map(Untested::place).collect(Collectors.toCollection(HashSet::new));
    List<Untested> more = new ArrayList<>();
    for (MeasuredSource.Model model : models.all()) {
      for (UnmarkedCode code : model.unmarked()) {
        Path file = project.layout.relative(Path.of(code.where().file()));
        // The name of a measured C++ function ends with its number.
        String owner =
            model
                .function(code.owner())
                .map(MeasuredSource.Definition::qualifiedName)
                .orElse(code.owner());
        Untested untested =
            Untested.estimated(file.toString(), code.where().line(), owner, code.reason());
        boolean isLeft =
            unopened.contains(file)
                || headers.contains(file)
                || (!unopened.isEmpty()
                    && project.isOwnHeader(file)
                    && project.headerOwners.isSelected(file));
        if (isLeft && seen.add(untested.place())) {
          more.add(untested);
        }
      }
    }
    return more;
  }

  /** A module may have claimed the functions of a header since. */
  private void deleteEarlierResults() {
    for (Path folder : ResultFolders.in(project.layout.resolve(ProjectLayout.MODULES))) {
      if (ModuleState.read(folder)
          .filter(it -> it.settings().equals(MeasuredModule.SETTINGS))
          .filter(it -> project.isOwnHeader(Path.of(it.report().file())))
          .isPresent()) {
        project
            .layout
            .out()
            .deleteFolder(ProjectLayout.module(String.valueOf(folder.getFileName())));
      }
    }
  }
}
