package org.farkas.app.jvm;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.farkas.app.jvm.existing.ClassGap;
import org.farkas.base.ProjectFiles;
import org.farkas.criteria.Contradiction;
import org.farkas.criteria.Ledger;
import org.farkas.job.ExitStatus;
import org.farkas.job.UserInterface;
import org.farkas.trace.ExistingCoverage;
import org.jspecify.annotations.NullMarked;

/** Compares the stored certificates of a class with what the project's own tests reach. */
@NullMarked
final class RefutedProofs {
  private RefutedProofs() {}

  /** Reports the contradictions. Call it before a search replaces the certificates. */
  static ExitStatus report(OpenClass subject, Path folder, UserInterface user) {
    ExistingCoverage tests = subject.gap().map(ClassGap::coverage).orElseThrow();
    Ledger all =
        Ledger.of(
            subject.model(), JavaOptions.provable(subject.unit()), subject.model().functionNames());
    List<Contradiction> found =
        ProjectFiles.below(folder.resolve(JavaCertificate.FOLDER), ".json").stream()
            .flatMap(file -> JavaCertificate.read(file).stream())
            .filter(each -> each.basis().classHash().equals(subject.unit().hash()))
            .flatMap(each -> Contradiction.between(tests, all, each.id(), claims(each)).stream())
            .toList();
    return found.isEmpty() ? ExitStatus.DECIDED : user.failed("", Contradiction.error(found));
  }

  private static Set<String> claims(JavaCertificate certificate) {
    return certificate.claims().stream()
        .map(JavaCertificate.Claim::target)
        .collect(Collectors.toSet());
  }
}
