package org.farkas.app.jvm;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.farkas.app.certify.CertificateSolver;
import org.farkas.app.certify.CertifyResult;
import org.farkas.app.jvm.kept.MethodProof;
import org.farkas.base.Budget;
import org.farkas.base.SourceSpan;
import org.farkas.criteria.Ledger;
import org.farkas.criteria.Target;
import org.farkas.job.SuiteUnit;
import org.farkas.job.Version;
import org.farkas.job.output.OutputFile;
import org.farkas.jvm.classes.Goal;
import org.farkas.jvm.classes.LoopFact;
import org.farkas.jvm.classes.MethodFacts;
import org.farkas.jvm.relaxed.DeadBranches;
import org.farkas.model.Assumption;
import org.farkas.model.OpenReason;
import org.farkas.report.TargetKeys;
import org.jspecify.annotations.NullMarked;

/** Enters the dead branches of a class in its ledger, with a certificate for each method. */
@NullMarked
final class ClassProofs {
  private final OpenClass subject;
  private final SuiteUnit unit;
  private final DeadBranches dead;
  private final TargetKeys keys;

  /** By dead branch, the loop facts that its proof uses. */
  private final Map<Integer, List<LoopFact>> proved = new HashMap<>();

  private final List<MethodProof> recorded = new ArrayList<>();

  ClassProofs(OpenClass subject, SuiteUnit unit, DeadBranches dead) {
    this.subject = subject;
    this.unit = unit;
    this.dead = dead;
    this.keys = new TargetKeys(subject.model());
  }

  /**
   * Tries the targets that the suite leaves open, and records all proofs.
   *
   * @param committed the targets of those that the checker confirms need no search
   * @param budgets starts the budget of that search
   * @return the certificates
   * @throws org.farkas.base.DiagnosticException if the suite covers a target that is proved
   */
  List<OutputFile> conclude(List<MethodProof> committed, Supplier<Budget> budgets) {
    Ledger ledger = unit.ledger();
    BitSet open = new BitSet();
    ledger.undecided().forEach(target -> open.set(goal(target)));
    committed.forEach(this::confirm);
    proved.keySet().forEach(open::clear);
    dead.prove(open, budgets.get());
    dead.proved().forEach(proved::putIfAbsent);
    Map<MethodFacts, List<Target>> byMethod =
        ledger.targets().stream()
            .filter(target -> proved.containsKey(goal(target)))
            .collect(Collectors.groupingBy(this::method, LinkedHashMap::new, Collectors.toList()));
    List<OutputFile> files = new ArrayList<>();
    byMethod.forEach(
        (method, targets) ->
            record("relaxed-" + (files.size() + 1), method, targets).ifPresent(files::add));
    return files;
  }

  /** What to commit of the proofs that {@link #conclude} has recorded. */
  List<MethodProof> toCommit() {
    return List.copyOf(recorded);
  }

  private void confirm(MethodProof proof) {
    List<Target> targets =
        unit.ledger().undecided().stream()
            .filter(it -> isProvable(it) && proof.targets().contains(ordinal(it)))
            .filter(it -> JavaCertificate.nameOf(method(it)).equals(proof.method()))
            .toList();
    if (targets.isEmpty()) {
      return;
    }
    JavaCertificate certificate =
        certificate("committed", method(targets.getFirst()), targets, proof.loopFacts());
    CertifyResult.Verdict verdict =
        new ClaimsOfClass(subject.unit(), new PlainCertificateSolver(unit.whole()))
            .check(certificate.id(), certificate);
    targets.stream()
        .filter(it -> whyNot(verdict, it).isEmpty())
        .forEach(it -> proved.put(goal(it), proof.loopFacts()));
  }

  private boolean isProvable(Target target) {
    List<Goal> goals = subject.unit().goals();
    int goal = goal(target);
    return goal >= 0 && goal < goals.size() && goals.get(goal).isProvable();
  }

  private MethodFacts method(Target target) {
    return subject.unit().goals().get(goal(target)).method();
  }

  private String ordinal(Target target) {
    String key = keys.of(target);
    return key.substring(key.lastIndexOf(':') + 1);
  }

  /** Enters the claims that the checker confirms, and returns their certificate. */
  private Optional<OutputFile> record(String id, MethodFacts method, List<Target> targets) {
    List<LoopFact> facts =
        targets.stream()
            .flatMap(target -> proved.getOrDefault(goal(target), List.of()).stream())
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
    if (confirmed.isEmpty()) {
      return Optional.empty();
    }
    recorded.add(
        new MethodProof(
            JavaCertificate.nameOf(method),
            confirmed.stream().map(this::ordinal).sorted().toList(),
            facts));
    return Optional.of(certificate(id, method, confirmed, facts).toFile(solver.name()));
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
