package org.farkas.cli;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import org.farkas.app.delivery.InputsFile;
import org.farkas.app.jvm.ClassReplay;
import org.farkas.app.jvm.StoredClass;
import org.farkas.app.rerun.ChangedBehaviour;
import org.farkas.app.rerun.LastEngine;
import org.farkas.app.rerun.ReplayJob;
import org.farkas.app.rerun.ReplayResult;
import org.farkas.app.run.SuiteReplay;
import org.farkas.base.DiagnosticException;
import org.farkas.cli.options.OptionSpecs;
import org.farkas.criteria.catalog.MutationCriterion;
import org.farkas.job.ExitStatus;
import org.farkas.job.UserInterface;
import org.farkas.job.options.Options;
import org.farkas.job.options.Values;
import org.farkas.job.output.ConflictMarkers;
import org.farkas.job.output.ResultFolders;
import org.farkas.replay.store.StoredResults;
import org.farkas.report.ModuleReport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;

/** {@code farkas replay}. */
@Command(
    name = "replay",
    description = "Runs a stored suite again without searching, and reports its coverage.",
    customSynopsis = "farkas replay [OPTION]... [FOLDER]")
final class ReplayCommand extends Subcommand {

  @Parameters(
      paramLabel = "FOLDER",
      defaultValue = "farkas-out",
      description =
          "The whole output folder (default: farkas-out), or the folder of one module or function"
              + " in it.")
  String folder;

  @Mixin CommandSpec options = OptionSpecs.of(List.of(Options.ALLOW_UNCONTAINED));

  private boolean allowUncontained;

  ReplayCommand(Session session) {
    super(session);
  }

  @Override
  ExitStatus call() {
    allowUncontained = OptionSpecs.given(options).get(Options.ALLOW_UNCONTAINED);
    Path given = Values.path(folder);
    ConflictMarkers.requireNone(given);
    List<Path> folders = ResultFolders.holding(given, InputsFile.PATH);
    List<Path> classes = ResultFolders.holding(given, StoredClass.FILE_NAME);
    ExitStatus ofJava = classes(classes);
    if (!classes.isEmpty() && folders.isEmpty()) {
      return ofJava;
    }
    SuiteReplay suites = new SuiteReplay(session.console(), session.budget());
    String ofLibraries = suites.runLibrariesOf(given);
    session.console().print(ofLibraries);
    if (folders.isEmpty() && !ofLibraries.isEmpty()) {
      return suites.failed() == 0 ? ExitStatus.DECIDED : ExitStatus.OPEN;
    }
    for (Path each : folders) {
      session.console().print(suites.runSuiteOf(each));
    }
    try (LastEngine engines = new LastEngine(session.engines())) {
      ExitStatus status =
          folders.isEmpty() || folders.equals(List.of(given))
              ? one(given, suites, engines)
              : all(folders, suites, engines);
      status = status.and(suites.failed() == 0 ? ExitStatus.DECIDED : ExitStatus.OPEN);
      return session.budget().cancelled() ? ExitStatus.INTERRUPTED : status.and(ofJava);
    }
  }

  private ExitStatus classes(List<Path> folders) {
    ExitStatus status = ExitStatus.DECIDED;
    try (ClassReplay replay = new ClassReplay(allowUncontained, session.console()::note)) {
      for (Path each : folders) {
        if (session.budget().cancelled()) {
          return ExitStatus.INTERRUPTED;
        }
        try {
          ClassReplay.Result result = replay.run(each);
          session.console().print(result.text());
          status = status.and(result.asBefore() ? ExitStatus.DECIDED : ExitStatus.OPEN);
        } catch (DiagnosticException e) {
          ExitStatus failure = session.console().failed(each.toString(), e);
          // The suite of a project's class that is gone no longer builds.
          boolean orphaned =
              e.diagnostic().code().equals("class-not-found")
                  && Files.exists(each.resolve(ModuleReport.FILE_NAME));
          status = status.and(orphaned ? ExitStatus.OPEN : failure);
        }
      }
    }
    return status;
  }

  private ReplayResult replay(Path unit, SuiteReplay suites, LastEngine engines) {
    return new ReplayJob(
            unit,
            allowUncontained,
            suites.judges(unit),
            engines,
            session.console(),
            session.budget())
        .run();
  }

  private ExitStatus one(Path unit, SuiteReplay suites, LastEngine engines) {
    if (suites.fails(unit)) {
      return ExitStatus.OPEN;
    }
    ReplayResult result = replay(unit, suites, engines);
    session.console().print(text(result));
    return result.asBefore() ? ExitStatus.DECIDED : ExitStatus.OPEN;
  }

  /** Shows only the functions that are not as before; one that fails stops no other. */
  private ExitStatus all(List<Path> units, SuiteReplay suites, LastEngine engines) {
    ExitStatus status = ExitStatus.DECIDED;
    UserInterface user = session.console();
    int tests = 0;
    int others = 0;
    int functions = 0;
    for (Path unit : units) {
      if (session.budget().cancelled()) {
        return ExitStatus.INTERRUPTED;
      }
      if (suites.fails(unit)) {
        continue;
      }
      functions++;
      try {
        ReplayResult result = replay(unit, suites, engines);
        user.finished(result.function());
        tests += result.tests();
        if (!result.asBefore()) {
          session.console().print(text(result));
          status = status.and(ExitStatus.OPEN);
          others++;
        }
      } catch (DiagnosticException e) {
        status = status.and(user.failed(unit.toString(), e));
        others++;
      }
    }
    String unchanged = others == 0 ? "all unchanged" : others + " of the functions changed";
    String ran = "%d tests of %d functions run, %s".formatted(tests, functions, unchanged);
    if (suites.failed() == 0) {
      session.console().print(ran + "\n");
    } else {
      String failed = suites.failed() + (suites.failed() == 1 ? " suite fails" : " suites fail");
      session.console().print(failed + (functions == 0 ? "" : "; in the others: " + ran) + "\n");
    }
    return status;
  }

  private static String text(ReplayResult result) {
    StringBuilder text = new StringBuilder();
    text.append(
        "%s: %d tests run, %s; %s\n"
            .formatted(
                result.function(),
                result.tests(),
                result.deviations().isEmpty()
                    ? (result.lost().isEmpty() ? "all unchanged" : "with the same results")
                    : result.deviations().size() + " changed",
                result.criterion().equals(MutationCriterion.NAME)
                    ? "mutants are not run again"
                    : "%d of %d targets covered (%s)"
                        .formatted(
                            result.targets().size() - result.notCovered().size(),
                            result.targets().size(),
                            result.criterion().replaceAll("mutation,|,mutation", ""))));
    for (ReplayResult.Deviation each : result.deviations()) {
      if (!each.before().equals(each.now())) {
        text.append(
            "  %s: %s before, %s now\n"
                .formatted(
                    each.test(),
                    ChangedBehaviour.text(each.before()),
                    ChangedBehaviour.text(each.now())));
      }
      for (StoredResults.Difference difference : each.differences()) {
        text.append(
            "  %s: %s is %s, expected %s\n"
                .formatted(
                    each.test(),
                    difference.what(),
                    difference.actual().orElse("gone"),
                    difference.expected()));
      }
    }
    // What several criteria ask for is told once.
    SequencedSet<String> notCovered = new LinkedHashSet<>();
    for (ReplayResult.Item target : result.notCovered()) {
      notCovered.add(
          "  %s: `%s` %s not covered%s\n"
              .formatted(
                  target.where(),
                  target.text(),
                  target.outcome(),
                  result.lost().contains(target.id()) ? ", but was before" : ""));
    }
    notCovered.forEach(text::append);
    return text.toString();
  }
}
