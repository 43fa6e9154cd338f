package org.farkas.cli;

import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.concurrent.Callable;
import org.farkas.app.delivery.InputsFile;
import org.farkas.app.jvm.ClassReplay;
import org.farkas.app.jvm.StoredClass;
import org.farkas.app.rerun.ChangedBehaviour;
import org.farkas.app.rerun.LastEngine;
import org.farkas.app.rerun.ReplayJob;
import org.farkas.app.rerun.ReplayResult;
import org.farkas.base.DiagnosticException;
import org.farkas.criteria.MutationCriterion;
import org.farkas.job.ExitStatus;
import org.farkas.job.UserInterface;
import org.farkas.job.options.Options;
import org.farkas.job.output.ResultFolders;
import org.farkas.replay.store.StoredResults;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;

/** {@code farkas replay}. */
@Command(
    name = "replay",
    description = "Runs a stored suite again without searching, and reports its coverage.",
    customSynopsis = "farkas replay [OPTION]... [FOLDER]",
    sortOptions = false,
    mixinStandardHelpOptions = true,
    versionProvider = VersionText.class)
final class ReplayCommand implements Callable<ExitStatus> {
  private final Session session;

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
    this.session = session;
  }

  @Override
  public ExitStatus call() {
    allowUncontained = OptionSpecs.given(options).get(Options.ALLOW_UNCONTAINED);
    Path given = FileArguments.path(folder);
    List<Path> folders = ResultFolders.holding(given, InputsFile.PATH);
    List<Path> classes = ResultFolders.holding(given, StoredClass.FILE_NAME);
    ExitStatus ofJava = classes(classes);
    if (!classes.isEmpty() && folders.isEmpty()) {
      return ofJava;
    }
    try (LastEngine engines = new LastEngine(session.engines())) {
      ExitStatus status =
          folders.isEmpty() || folders.equals(List.of(given))
              ? one(given, engines)
              : all(folders, engines);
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
          status = status.and(session.console().failed(each.toString(), e));
        }
      }
    }
    return status;
  }

  private ExitStatus one(Path unit, LastEngine engines) {
    ReplayResult result =
        new ReplayJob(unit, allowUncontained, engines, session.console(), session.budget()).run();
    session.console().print(text(result));
    return result.asBefore() ? ExitStatus.DECIDED : ExitStatus.OPEN;
  }

  /** Shows only the functions that are not as before; one that fails stops no other. */
  private ExitStatus all(List<Path> units, LastEngine engines) {
    ExitStatus status = ExitStatus.DECIDED;
    UserInterface user = session.console();
    int tests = 0;
    int others = 0;
    for (Path unit : units) {
      if (session.budget().cancelled()) {
        return ExitStatus.INTERRUPTED;
      }
      try {
        ReplayResult result =
            new ReplayJob(unit, allowUncontained, engines, user, session.budget()).run();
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
    session
        .console()
        .print(
            "%d tests of %d functions run, %s\n"
                .formatted(
                    tests,
                    units.size(),
                    others == 0 ? "all unchanged" : others + " of the functions changed"));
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
