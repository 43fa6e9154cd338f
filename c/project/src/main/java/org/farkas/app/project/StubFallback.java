package org.farkas.app.project;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.project.callees.Callees;
import org.farkas.app.project.callees.LinkWrappers;
import org.farkas.app.project.module.ModuleOptions;
import org.farkas.app.project.module.ModuleRun;
import org.farkas.app.project.store.ProjectLayout;
import org.farkas.app.search.StaticHelpers;
import org.farkas.base.Deadline;
import org.farkas.base.DebugLog;
import org.farkas.base.DiagnosticException;
import org.farkas.base.json.RecordJson;
import org.farkas.cfg.CallGraph;
import org.farkas.frontend.clang.Program;
import org.farkas.frontend.clang.lowering.Demangler;
import org.farkas.job.ExitStatus;
import org.farkas.job.Suggestions;
import org.farkas.job.project.ProjectOptions;
import org.farkas.job.queue.QueuedFile;
import org.farkas.job.queue.Rank;
import org.farkas.report.ModuleReport;
import org.farkas.source.SourceModel;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps {@code --callees auto} from covering less than stubs do. A real callee may fail only in a
 * state that no test can build, or fault on an invented one. So the functions with uncovered
 * targets are searched again with stubs for their linked callees, and the better result is kept.
 *
 * @param functions the module's own
 */
@NullMarked
record StubFallback(
    LinkedFiles linked,
    ProjectLayout layout,
    ProjectOptions project,
    ModuleOptions options,
    List<String> functions) {
  /** In a module's folder: the callees that stay stubs, because stored tests need them as such. */
  static final String FILE_NAME = "stubbed.json";

  /** With less left of a total budget, opening the module again would overrun it. */
  private static final long LEAST_MILLIS = 5_000;

  record Stored(List<String> functions) {}

  /**
   * A module with more stubs.
   *
   * @param hashes see {@link ModuleSurvey#hashes}
   */
  record Relinked(ReadTask program, Map<String, String> hashes) {}

  /** The result that is kept, with one relinking at most. Those of its functions are stored. */
  record Outcome(ModuleRun.Result result, List<Relinked> relinked) {}

  static List<String> stored(Path moduleFolder) {
    return RecordJson.read(moduleFolder.resolve(FILE_NAME), Stored.class)
        .map(Stored::functions)
        .orElse(List.of());
  }

  /**
   * Tries to improve on the result of a module, which may be closed already.
   *
   * @param committed whether it had a suite before; other stubs would change what its tests expect
   */
  Outcome after(
      LinkedFiles.Opened module, ModuleRun.Result first, boolean committed, QueuedFile time) {
    ReadTask program = module.program();
    Outcome same = new Outcome(first, List.of());
    if (linked.callees() != Callees.AUTO
        || program.link().files().isEmpty()
        || options.hasExtraResults()
        || first.blocked()
        || committed) {
      return same;
    }
    Set<String> suspects = suspects(module.engine().program(), first.report());
    if (suspects.isEmpty() || time.spareMillis() < LEAST_MILLIS) {
      return same;
    }
    DebugLog.log("searching %s again with stubs for %s", program.file(), suspects);
    Optional<Outcome> better = Optional.empty();
    try {
      ReadTask second =
          time.call(
              Rank.COMPILING,
              () -> linked.link(program.with(LinkWrappers.NONE).stubbing(suspects), options));
      if (!second.link().equals(program.link())) {

        better = search(second, first, time);
      }
    } catch (DiagnosticException | Deadline.Passed e) {
      DebugLog.failure("searching with more stubs", e); // the first result stands
    } finally {
      if (better.isEmpty()) {
        linked.writeOnly(program);
      }
    }
    return better.orElse(same);
  }

  /** The linked functions that the module calls from the functions with uncovered targets. */
  private static Set<String> suspects(Program program, ModuleReport report) {
    Set<String> real = program.linkedFunctions();
    CallGraph calls = CallGraph.of(program.module());
    SourceModel source = program.source();
    Set<String> shown =
        report.gaps().stream()
            .filter(gap -> gap.kind().needsJustification())
            .map(ModuleReport.Gap::function)
            .collect(Collectors.toSet());
    // A C++ function without an entry is reached through its callers. For C, StaticHelpers would
    // read a scratch file that is gone by now.
    Optional<StaticHelpers> helpers =
        Optional.of(program)
            .filter(_ -> source.language().has(Language.Trait.GENERATED_ENTRIES))
            .map(StaticHelpers::of);
    List<String> uncovered =
        source.functions().stream()
            .filter(each -> shown.contains(source.shownName(each.name())))
            .flatMap(
                each ->
                    each.callable()
                        ? Stream.of(each.name())
                        : helpers.orElseThrow().callers(each.name()).stream())
            .toList();
    return calls.reachableFrom(uncovered).stream()
        .filter(name -> !real.contains(name))
        .flatMap(name -> calls.directCallees(name).stream())
        .filter(real::contains)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private Optional<Outcome> search(ReadTask program, ModuleRun.Result first, QueuedFile time) {
    try (LinkedFiles.Opened module =
        time.call(Rank.COMPILING, () -> linked.openLinked(program, options))) {
      ModuleRun run =
          ModuleRun.tentative(
              ModuleTask.checked(module, options, functions, layout, linked.user()), project, time);
      Optional<ModuleRun.Result> second = run.run().filter(each -> isBetter(each, first));
      if (second.isEmpty()) {
        return Optional.empty();
      }
      layout.store(
          ProjectLayout.module(program.name()) + "/" + FILE_NAME,
          RecordJson.write(new Stored(program.stubbed())));
      run.store();
      linked
          .user()
          .note(
              "%s: these callees are stubs, because tests then cover more: %s"
                  .formatted(
                      program.file(),
                      Suggestions.listing(
                          program.stubbed().stream()
                              .map(Demangler::readable)
                              .distinct()
                              .toList())));
      ModuleSurvey survey = ModuleSurvey.of(module, options.general(), layout.root(), path -> path);
      return Optional.of(
          new Outcome(second.get(), List.of(new Relinked(program, survey.hashes()))));
    }
  }

  /** Stubs must not hide a likely fault that the real callees show. */
  private static boolean isBetter(ModuleRun.Result second, ModuleRun.Result first) {
    return second.status() == ExitStatus.DECIDED
        && uncovered(second.report()) < uncovered(first.report())
        && likelyFaults(second.report()) >= likelyFaults(first.report());
  }

  private static long uncovered(ModuleReport report) {
    return report.gaps().stream().filter(gap -> gap.kind().needsJustification()).count();
  }

  private static long likelyFaults(ModuleReport report) {
    return report.findings().stream().filter(it -> it.rank() == ModuleReport.Rank.FAULT).count();
  }
}
