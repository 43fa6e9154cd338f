package org.farkas.cli;

import org.farkas.app.certify.CertifyJob;
import org.farkas.app.certify.CertifyOptions;
import org.farkas.app.certify.CertifyResult;
import org.farkas.app.certify.SmtCertificateSolver;
import org.farkas.app.jvm.JavaCertifyJob;
import org.jspecify.annotations.NullMarked;

/** Checks the certificates of all languages; one output folder can hold both. */
@NullMarked
final class Certification {
  private Certification() {}

  static CertifyResult run(CertifyOptions options, Session session) {
    CertifyResult ofC =
        new CertifyJob(options, session.engines()::open, session.console(), session.budget())
            .run(JavaCertifyJob::isClassFolder);
    SmtCertificateSolver solver =
        new SmtCertificateSolver(options, session.console(), session.budget());
    return ofC.and(
        new JavaCertifyJob(solver, session.console(), session.budget()).run(options.folder()));
  }
}
