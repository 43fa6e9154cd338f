package org.farkas.cli;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.farkas.app.certify.CertifyJob;
import org.farkas.app.certify.CertifyOptions;
import org.farkas.app.certify.CertifyResult;
import org.farkas.app.certify.SmtCertificateSolver;
import org.farkas.app.diff.c.SameCertifyJob;
import org.farkas.app.jvm.JavaCertifyJob;
import org.farkas.base.ProjectFiles;
import org.farkas.report.json.DiffJson;
import org.jspecify.annotations.NullMarked;

/** Checks the certificates of all languages; one output folder can hold both. */
@NullMarked
final class Certification {
  private Certification() {}

  static CertifyResult run(CertifyOptions options, Session session) {
    Optional<Path> diff =
        Stream.of(options.folder(), options.folder().resolve(DiffCommand.FOLDER))
            .filter(it -> Files.exists(it.resolve(DiffJson.FILE_NAME)))
            .findFirst();
    boolean hasOthers =
        diff.isPresent() && !ProjectFiles.below(options.folder(), "result.json").isEmpty();
    // A comparison gets old with the next edit, which must not fail the check of a project.
    if (diff.isEmpty() || (hasOthers && !diff.get().equals(options.folder()))) {
      return ofTargets(options, session);
    }
    CertifyResult same =
        new SameCertifyJob(options, session.console(), session.budget()).run(diff.get());
    return hasOthers ? same.and(ofTargets(options, session)) : same;
  }

  private static CertifyResult ofTargets(CertifyOptions options, Session session) {
    CertifyResult ofC =
        new CertifyJob(options, session.engines()::open, session.console(), session.budget())
            .run(JavaCertifyJob::isClassFolder);
    SmtCertificateSolver solver =
        new SmtCertificateSolver(options, session.console(), session.budget());
    return ofC.and(
        new JavaCertifyJob(solver, session.console(), session.budget()).run(options.folder()));
  }
}
