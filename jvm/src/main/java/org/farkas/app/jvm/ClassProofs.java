package org.farkas.app.jvm;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.farkas.app.certify.CertificateSolver;
import org.farkas.app.certify.CertifyResult;
import org.farkas.base.Budget;
import org.farkas.base.SourceSpan;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.Target;
import org.farkas.job.Subject;
import org.farkas.job.Version;
import org.farkas.job.output.OutputFile;
import org.farkas.jvm.classes.LoopFact;
import org.farkas.jvm.classes.MethodFacts;
import org.farkas.jvm.relaxed.DeadBranches;
import org.farkas.model.Assumption;
import org.farkas.model.OpenReason;
import org.jspecify.annotations.NullMarked;

/** Enters the dead branches of a class in its ledger, with a certificate for each method. */
@NullMarked
record ClassProofs(OpenClass subject, Subject.Unit unit, DeadBranches dead) {
  /**
   * Tries the targets that the suite leaves open, and records all proofs.
   *
   * @return the certificates
   * @throws org.farkas.base.DiagnosticException if the suite covers a target that is proved
   */
  List<OutputFile> conclude(Budget budget) {
    Ledger ledger = unit.ledger();
    BitSet open = new BitSet();
    ledger.undecided().forEach(target -> open.set(goal(target)));
    dead.prove(open, budget);
    Map<MethodFacts, List<Target>> byMethod =
        ledger.targets().stream()
            .filter(target -> dead.proved().containsKey(goal(target)))
            .collect(
                Collectors.groupingBy(
                    target -> subject.unit().goals().get(goal(target)).method(),
                    LinkedHashMap::new,
                    Collectors.toList()));
    List<OutputFile> files = new ArrayList<>();
    byMethod.forEach(
        (method, targets) ->
            record("relaxed-" + (files.size() + 1), method, targets).ifPresent(files::add));
    return files;
  }

  /** Enters the claims that the checker confirms, and returns their certificate. */
  private Optional<OutputFile> record(String id, MethodFacts method, List<Target> targets) {
    List<LoopFact> facts =
        targets.stream()
            .flatMap(target -> dead.proved().getOrDefault(goal(target), List.of()).stream())
            .distinct()
            .toList();
    CertificateSolver solver = new PlainCertificateSolver(unit.whole());
    CertifyResult.Verdict verdict =
        new ClaimsOfClass(subject.unit(), solver)
            .check(id, certificate(id, method, targets, facts));
    List<Target> confirmed = new ArrayList<>();
    for (Target target : targets) {
      Optional<String> why = whyNot(verdict, target);
      if (why.isPresent()) {
        unit.ledger().markOpen(target, OpenReason.unconfirmed(why.get()), SourceSpan.UNKNOWN);
      } else {
        unit.ledger().markInfeasible(target, id, JavaCertificate.assumptionsOf(method));
        confirmed.add(target);
      }
    }
    return confirmed.isEmpty()
        ? Optional.empty()
        : Optional.of(certificate(id, method, confirmed, facts).toFile(solver.name()));
  }

  private static Optional<String> whyNot(CertifyResult.Verdict verdict, Target target) {
    return switch (verdict) {
      case CertifyResult.Confirmed _ -> Optional.empty();
      case CertifyResult.Refused refused -> Optional.of(refused.why());
      case CertifyResult.NotConfirmed not ->
          not.missing().stream()
              .filter(each -> each.claim().target().equals(target.id()))
              .map(CertifyResult.Missing::why)
              .findFirst();
    };
  }

  private JavaCertificate certificate(
      String id, MethodFacts method, List<Target> targets, List<LoopFact> facts) {
    return new JavaCertificate(
        JavaCertificate.FORMAT,
        "java",
        id,
        subject.model().file().toString(),
        unit.function(),
        new JavaCertificate.Basis(
            Version.text(),
            subject.unit().hash(),
            classPath(),
            subject.unit().hasSourceDecisions()
                ? StoredClass.stored(subject.source(), unit.folder().path())
                : ""),
        targets.stream().map(JavaCertificate.Claim::of).toList(),
        JavaCertificate.assumptionsOf(method).stream().map(Assumption::toString).toList(),
        new JavaCertificate.Relaxation(JavaCertificate.nameOf(method), facts));
  }

  /** Lets {@code certify} find the classes of a project without running its build. */
  private List<String> classPath() {
    List<Path> entries = subject.unit().classPath().entries();
    return JavaCode.isCompiledByFarkas(entries.getFirst())
        ? List.of()
        : entries.stream().map(each -> StoredClass.stored(each, unit.folder().path())).toList();
  }

  private int goal(Target target) {
    return subject.model().goalOf(target);
  }
}
