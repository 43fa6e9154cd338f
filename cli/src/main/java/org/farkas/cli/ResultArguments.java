package org.farkas.cli;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import org.farkas.app.c.CResult;
import org.farkas.app.c.IncludedFiles;
import org.farkas.app.certify.CertifyOptions;
import org.farkas.app.certify.CertifyResult;
import org.farkas.app.jvm.JavaResult;
import org.farkas.app.report.ReportJob;
import org.farkas.app.report.ResultLanguage;
import org.farkas.base.DiagnosticException;
import org.farkas.job.options.Values;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The arguments that {@code report} and {@code explain} share. */
@NullMarked
final class ResultArguments {
  static final long CERTIFY_MILLIS = 120_000;

  @Parameters(
      index = "0",
      paramLabel = "OUT",
      defaultValue = "farkas-out",
      description = "The folder that generate wrote (default for report: farkas-out).")
  String folder = "";

  @Option(
      names = "--source-root",
      paramLabel = "FOLDER",
      description = "Where the sources are, if they have moved or the classes came from a jar.")
  Optional<String> sourceRoot = Optional.empty();

  @Option(
      names = "--no-certify",
      description = "Do not check the certificates of infeasible targets.")
  boolean noCertify;

  ReportJob job(Session session) {
    Optional<Path> sources = sourceRoot.map(Values::path);
    if (sources.filter(each -> !Files.isDirectory(each)).isPresent()) {
      throw DiagnosticException.user(
          "file-missing", "there is no folder " + sources.get(), "correct --source-root");
    }
    return new ReportJob(
        Values.path(folder), sources, languages(session, !noCertify), session.console());
  }

  /** Certificates are checked only if {@code checked} is set and a report asks for it. */
  static ResultLanguage.Choice languages(Session session, boolean checked) {
    Function<Path, Optional<CertifyResult>> certify =
        checked ? certify(session) : _ -> Optional.empty();
    return CResult.unlessJava(JavaResult::new, certify, new IncludedFiles(session.engines()));
  }

  /** Runs {@code certify} with its defaults on the folder of one result. */
  private static Function<Path, Optional<CertifyResult>> certify(Session session) {
    return unit -> {
      if (session.budget().cancelled()) {
        return Optional.empty();
      }
      CertifyOptions options =
          new CertifyOptions(unit, Optional.empty(), Optional.empty(), CERTIFY_MILLIS, false);
      return Optional.of(Certification.run(options, session))
          .filter(_ -> !session.budget().cancelled());
    };
  }
}
