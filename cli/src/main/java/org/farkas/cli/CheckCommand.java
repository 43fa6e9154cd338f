package org.farkas.cli;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.farkas.app.committed.CommittedFolder;
import org.farkas.app.committed.StoredOptions;
import org.farkas.app.config.RunConfiguration;
import org.farkas.base.Diagnostic;
import org.farkas.base.DiagnosticException;
import org.farkas.base.SourceSpan;
import org.farkas.cli.options.OptionSpecs;
import org.farkas.job.ExitStatus;
import org.farkas.job.options.Option;
import org.farkas.job.options.Options;
import org.farkas.job.options.Setting;
import org.farkas.job.options.Settings;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;

/** {@code farkas check}. */
@Command(
    name = "check",
    description = {
      "Runs the committed suites, and checks the proofs and --require. It changes no committed"
          + " file.",
      "PATH and the options default to those that farkas generate has stored. So that a script can"
          + " give both commands the same options, check also accepts those of generate that change"
          + " no committed file."
    },
    customSynopsis = "farkas check [OPTION]... [PATH] [-- CLANG-FLAG...]")
@NullMarked
final class CheckCommand extends Subcommand {
  private static final List<Option<?>> LISTED =
      List.of(
          Options.REQUIRE,
          Options.REQUIRE_EXISTING,
          Options.FUNCTION,
          Options.CLASS,
          Options.INCLUDE,
          Options.EXCLUDE,
          Options.OUT,
          Options.FORMAT,
          Options.ALL_FINDINGS,
          Options.REQUIREMENTS,
          Options.BUILD,
          Options.CLASS_PATH,
          Options.TEST_COMMAND,
          Options.RUN_TIMEOUT,
          Options.CONFIG,
          Options.JOBS,
          Options.ALLOW_UNCONTAINED);

  private static final Map<Option<?>, String> OWN_HELP =
      Map.of(
          Options.FUNCTION, "Check only this function (repeatable).",
          Options.CLASS, "Check only this class, such as com.acme.Account (repeatable).",
          Options.INCLUDE, "Check only the files that match (repeatable).",
          Options.OUT, "The folder that generate wrote (default: farkas-out).");

  private static final List<Option<?>> REFUSED =
      List.of(
          Options.FORGET,
          Options.ACCEPT,
          Options.ACCEPT_ONLY,
          Options.PRUNE,
          Options.POLISH,
          Options.FORCE,
          Options.INSTALL,
          Options.SEEDS,
          Options.SPARK,
          Options.SPARK_CONF);

  /** A replay runs none of the project's own tests, and writes no report. */
  private static final List<Option<?>> NOT_REPLAYED =
      List.of(Options.REQUIRE_EXISTING, Options.REQUIREMENTS);

  @Mixin FileArguments file = new FileArguments();

  /**
   * It also takes the other options of {@code generate}, so that a script can give both the same.
   */
  @Mixin
  CommandSpec options =
      OptionSpecs.withHidden(
          LISTED,
          OWN_HELP,
          Options.declared().stream()
              .filter(it -> !REFUSED.contains(it) && !LISTED.contains(it))
              .toList());

  CheckCommand(Session session) {
    super(session);
  }

  @Override
  ExitStatus call() {
    Settings given = OptionSpecs.given(options);
    Optional<String> path = Optional.ofNullable(file.file);
    file.file = path.orElse(".");
    if (!Files.exists(file.path())) {
      throw DiagnosticException.user("file-missing", "there is no file " + file.path(), "");
    }

    // The language of the working folder need not be that of the stored path.
    Settings places =
        given.filter(it -> List.of(Options.OUT, Options.CONFIG).contains(it.option()));
    Path out =
        CodeUnderTest.of(file, path.isPresent() ? given : places)
            .configuration()
            .settings()
            .get(Options.OUT);
    return new OutputFolders(session).reading(out, it -> check(it, path, given));
  }

  private ExitStatus check(Path out, Optional<String> path, Settings given) {
    CommittedFolder folder = new CommittedFolder(out);
    if (folder.exists()) {
      return check(session, out, path, given, true);
    } else if (folder.hasSuites()) {
      // Git has no rules for this folder yet, so a report would appear as a change.
      Settings options = setting(Options.FORMAT, "none").overriddenBy(given);
      return check(session, out, Optional.of(file.file), options, true);
    }
    session
        .console()
        .note(
            "exit code 1, because the suites are missing: %s holds none of a project. Run farkas generate, and commit that folder."
                .formatted(out));
    return ExitStatus.OPEN;
  }

  /**
   * Makes the results that a fresh clone lacks, for a command that reads them.
   *
   * @param current whether results are also made again if they are about other suites
   */
  static ExitStatus restore(Session session, Path folder, boolean current) {
    return CommittedFolder.around(folder)
        .filter(
            it ->
                it.lacksResults()
                    || it.lacksResultsOfAFile()
                    || (current && it.hasOutdatedResults()))
        .map(
            committed -> {
              session
                  .console()
                  .note(
                      committed.out()
                          + " has no results for its suites, so farkas check runs first");
              Session quiet =
                  new Session(
                      session.console().withoutOutput(),
                      session.engines(),
                      session.budget(),
                      List.of());
              return check(
                  quiet, committed.out(), Optional.empty(), setting(Options.FORMAT, "none"), false);
            })
        .filter(it -> it != ExitStatus.OPEN)
        .orElse(ExitStatus.DECIDED);
  }

  private static Settings setting(Option<?> option, String text) {
    return new Settings(List.of(new Setting(option, text)));
  }

  private static ExitStatus check(
      Session session, Path out, Optional<String> path, Settings given, boolean asked) {
    List<String> paths = path.map(List::of).orElseGet(() -> new CommittedFolder(out).paths(given));
    // New proofs are checked as they are found; cached ones must be checked again.
    boolean cached = asked && !new CommittedFolder(out).lacksResults();
    ExitStatus status = ExitStatus.DECIDED;
    for (String each : paths) {
      try {
        status = status.and(checkPath(session, out, each, given));
      } catch (DiagnosticException e) {
        throw path.isEmpty() && !given.has(Options.FUNCTION) ? withAdvice(e, each) : e;
      }
    }
    return cached && status == ExitStatus.DECIDED ? CertifyCommand.ofProject(session, out) : status;
  }

  /** Says what to do if a stored command names a file or function that is gone. */
  private static DiagnosticException withAdvice(DiagnosticException failure, String path) {
    Diagnostic problem = failure.diagnostic();
    if (!Files.exists(Path.of(path))) {
      return DiagnosticException.user(
          problem.code(),
          problem.message(),
          "the output folder has tests of it; to drop them, run farkas generate on its folder with"
              + " --accept");
    }
    return problem.code().equals("unknown-function") && problem.where().equals(SourceSpan.UNKNOWN)
        ? DiagnosticException.user(
            problem.code(),
            problem.message(),
            "an earlier run has named it; run farkas generate with --forget function=NAME")
        : failure;
  }

  /** Checks the suites of one path, but not the cached proofs. */
  static ExitStatus checkPath(Session session, Path out, String path, Settings given) {
    CommittedFolder folder = new CommittedFolder(out);
    FileArguments file = new FileArguments();
    file.file = path;
    Settings all =
        (folder.exists() ? folder.settings(file.path(), given) : Settings.NONE)
            .filter(it -> !given.has(Options.ONLY_REPLAY) || !NOT_REPLAYED.contains(it.option()))
            .overriddenBy(given)
            .overriddenBy(setting(Options.OUT, out.toString()))
            .overriddenBy(setting(Options.ONLY_CHECK, "true"));
    Optional<StoredOptions> stored = StoredOptions.of(all, file.path());
    List<String> flags = stored.map(it -> StoredFlags.unlessGiven(it, session)).orElse(List.of());
    if (stored.isPresent()) {
      RunConfiguration configuration = CodeUnderTest.of(file, all).configuration();
      stored.get().requireUsable(configuration.settings(), file.path());
      stored.get().announce(given, configuration, flags, session.console()::note);
    }
    return folder.preserving(
        () -> new GenerateCommand.Line(file, all).run(session.withDefaultFlags(flags)));
  }
}
