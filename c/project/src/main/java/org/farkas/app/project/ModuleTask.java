package org.farkas.app.project;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.farkas.app.c.ClangEngine;
import org.farkas.app.campaign.TaskPlace;
import org.farkas.app.config.ContractCheck;
import org.farkas.app.config.SetupCheck;
import org.farkas.app.project.kept.ChosenFunctions;
import org.farkas.app.project.kept.JudgedSuite;
import org.farkas.app.project.module.LibraryCredit;
import org.farkas.app.project.module.ModuleOptions;
import org.farkas.app.project.module.ModuleRun;
import org.farkas.app.project.module.OpenModule;
import org.farkas.app.project.store.ProjectLayout;
import org.farkas.base.Category;
import org.farkas.base.DiagnosticException;
import org.farkas.base.json.RecordJson;
import org.farkas.frontend.clang.driver.ClangFlags;
import org.farkas.job.Suggestions;
import org.farkas.job.UserInterface;
import org.farkas.job.output.OutputFolder;
import org.farkas.job.project.Parcel;
import org.farkas.job.project.Project;
import org.farkas.job.project.ProjectOptions;
import org.farkas.job.queue.QueuedFile;
import org.farkas.source.SourceModel;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/**
 * The search of a C or C++ module as a task of a campaign. The driver has already chosen its flags,
 * its linked files and its functions.
 *
 * @param settings see {@link ModuleOptions}
 * @param programHash of the program as it was read before
 * @param committed empty or one, like {@code library}
 */
@NullMarked
public record ModuleTask(
    ReadTask program,
    LinkedFiles.Shared shared,
    List<String> functions,
    Map<String, List<String>> settings,
    String programHash,
    List<JudgedSuite> committed,
    List<LibraryCredit.Packed> library) {

  /** Files that are found from the project's root travel; executors must have the others. */
  Parcel pack(
      ReadTask.Result read,
      ProjectLayout layout,
      Function<StubFallback.Outcome, Project.Done> write) {
    Map<Boolean, Set<Path>> travels =
        read.files().stream()
            .map(Path::of)
            .collect(
                Collectors.partitioningBy(
                    each -> each.startsWith(layout.root()), Collectors.toSet()));
    Set<Path> sent = new HashSet<>(travels.getOrDefault(true, Set.of()));
    sent.add(Path.of(shared.fileList()));
    return new Parcel(
        this,
        ProjectLayout.module(program.name()),
        read.size(),
        sent,
        travels.getOrDefault(false, Set.of()),
        List.of(Language.of(Path.of(program.file())).gnuCompiler()),
        json -> write.apply(RecordJson.parse(json, StubFallback.Outcome.class)));
  }

  /** Runs the module on an executor. */
  public Record run(
      TaskPlace place, ProjectOptions project, Function<Path, ModuleOptions> optionsOf) {
    ProjectLayout layout =
        new ProjectLayout(place.of(program.root()), new OutputFolder(project.out(), "", true));
    ModuleOptions given = optionsOf.apply(layout.root().resolve(program.file()));
    try (LinkedFiles linked = shared.at(place, program.root());
        LinkedFiles.Opened opened = reopen(linked, given)) {
      if (!opened.engine().programHash(program.flags()).equals(programHash)) {
        throw TaskPlace.differs("reads %s differently than before".formatted(program.file()));
      }
      ModuleOptions options =
          given
              .withSettings(settings)
              .withExisting(
                  given.existing(),
                  library.stream().findFirst().map(it -> it.at(layout.root())),
                  given.recorded());
      OpenModule module = checked(opened, options, functions, layout, place.user());
      QueuedFile time = place.file(project);
      ModuleRun.Result first =
          new ModuleRun(module, project, time, committed.stream().findFirst()).run().orElseThrow();
      return new StubFallback(linked, layout, project, options, functions)
          .after(opened, first, !committed.isEmpty(), time);
    }
  }

  /** The program has compiled before, so an error in it is one of this executor. */
  private LinkedFiles.Opened reopen(LinkedFiles linked, ModuleOptions options) {
    try {
      return linked.openLinked(program, options);
    } catch (DiagnosticException e) {
      throw e.diagnostic().category() == Category.USER
          ? TaskPlace.differs(
              "cannot compile %s: %s".formatted(program.file(), e.diagnostic().message()))
          : e;
    }
  }

  /**
   * Checks the options against an open program, and tells the user what they should know of it.
   *
   * @throws DiagnosticException if the options do not fit
   */
  static OpenModule checked(
      LinkedFiles.Opened opened,
      ModuleOptions given,
      List<String> functions,
      ProjectLayout layout,
      UserInterface user) {
    ReadTask program = opened.program();
    ClangEngine engine = opened.engine();
    ModuleOptions options = optionsOf(opened, given, layout);
    if (options.general().paths().isPresent()
        && !engine.source().language().has(Language.Trait.PATH_CRITERIA)) {
      throw ClangFlags.notForCpp(
          "paths are not supported for C++", "use another criterion, such as branch or mcdc");
    }
    ChosenFunctions chosen =
        ChosenFunctions.of(engine, options.general().functions(), options::scopeOf, functions);
    new ContractCheck(engine.source(), options.general(), options.sections())
        .check(chosen.searched());
    engine.projectNotes().forEach(user::note);
    List<String> others =
        options.existing().stream()
            .flatMap(each -> each.builtDifferently(engine.source()).stream())
            .filter(each -> functions.contains(each.function()))
            .map(each -> layout.portable(each.where()).toString())
            .distinct()
            .toList();
    if (!others.isEmpty()) {
      user.note(
          "warning: the tests are built with flags that give these decisions other conditions, so"
              + " they earn no coverage there: "
              + Suggestions.listing(others));
    }
    SetupCheck.problem(
            engine.source(), given.general().source().entries().preparations(), chosen.searched())
        .ifPresent(
            problem -> {
              if (options.general().isFiltered()) {
                throw problem;
              }
              user.note(problem.diagnostic().message() + ", so these tests call no setup function");
            });
    engine.projectRemark(options.general(), program.file()).ifPresent(user::note);
    return new OpenModule(
        program.source(),
        program.linked(),
        program.stubbed(),
        engine,
        opened.callees(),
        options,
        chosen,
        layout,
        user);
  }

  /**
   * Checks the options of the functions that the user names.
   *
   * @throws DiagnosticException if they do not fit
   */
  static void checkNamed(LinkedFiles.Opened opened, ModuleOptions given, ProjectLayout layout) {
    ModuleOptions options = optionsOf(opened, given, layout);
    SourceModel source = opened.engine().source();
    List<String> named = ChosenFunctions.named(opened.engine(), options.general().functions());
    new ContractCheck(source, options.general(), options.sections()).check(named);
    Optional<DiagnosticException> problem =
        SetupCheck.problem(source, given.general().source().entries().preparations(), named);
    if (problem.isPresent()) {
      throw problem.get();
    }
  }

  private static ModuleOptions optionsOf(
      LinkedFiles.Opened opened, ModuleOptions given, ProjectLayout layout) {
    return given.withSource(
        opened.program().request(layout.root(), given), opened.engine().source());
  }
}
