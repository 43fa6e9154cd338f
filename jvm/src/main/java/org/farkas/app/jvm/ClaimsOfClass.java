package org.farkas.app.jvm;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import org.farkas.app.certify.CertificateSolver;
import org.farkas.app.certify.CertifyResult;
import org.farkas.base.SourceSpan;
import org.farkas.criteria.Target;
import org.farkas.expr.Term;
import org.farkas.jvm.classes.ClassModel;
import org.farkas.jvm.classes.ClassUnit;
import org.farkas.jvm.classes.Goal;
import org.farkas.jvm.classes.MethodFacts;
import org.farkas.jvm.classes.TypeHierarchy;
import org.farkas.jvm.proof.MethodFormula;
import org.farkas.model.Assumption;
import org.jspecify.annotations.NullMarked;

/** Proves the claims of certificates again, from the class files of a unit. */
@NullMarked
record ClaimsOfClass(ClassUnit unit, CertificateSolver solver) {
  private static final String LOOP_FACTS = "loop-facts";

  CertifyResult.Verdict check(String folder, JavaCertificate certificate) {
    if (!unit.hash().equals(certificate.basis().classHash())) {
      return new CertifyResult.Refused("the class files have changed");
    }
    Map<JavaCertificate.Claim, Goal> branches = branches(certificate);
    for (JavaCertificate.Claim claim : certificate.claims()) {
      if (!branches.containsKey(claim)) {
        return new CertifyResult.Refused(
            "its method has no branch `%s` %s in line %d"
                .formatted(claim.text(), claim.outcome(), claim.line()));
      }
    }
    branches.keySet().retainAll(certificate.claims());
    MethodFacts method = branches.values().iterator().next().method();
    List<Assumption> assumptions = JavaCertificate.assumptionsOf(method);
    if (!assumptions.stream()
        .map(Assumption::toString)
        .toList()
        .equals(certificate.assumptions())) {
      return new CertifyResult.Refused("its assumptions are not those of this method");
    }
    Optional<MethodFormula> formula =
        MethodFormula.of(
            method, new TypeHierarchy(unit.classPath()), certificate.relaxation().loopFacts());
    if (formula.isEmpty()) {
      return new CertifyResult.Refused("its method has a loop with several entries");
    }
    SequencedMap<String, Term> queries = new LinkedHashMap<>();
    queries.put(LOOP_FACTS, formula.get().brokenFact());
    branches.forEach((claim, goal) -> queries.put(claim.target(), formula.get().covered(goal)));
    Map<String, Boolean> unrefuted = solver.unrefuted(folder, certificate.id(), queries);

    List<CertifyResult.Claim> shown = new ArrayList<>();
    List<CertifyResult.Missing> missing = new ArrayList<>();
    for (JavaCertificate.Claim each : branches.keySet()) {
      CertifyResult.Claim claim =
          new CertifyResult.Claim(
              each.target(),
              new SourceSpan(each.at(), each.line(), 0),
              each.text(),
              each.outcome());
      whyNot(each.target(), unrefuted)
          .ifPresentOrElse(
              why -> missing.add(new CertifyResult.Missing(claim, why)), () -> shown.add(claim));
    }
    int asked = (int) queries.values().stream().filter(it -> !it.isFalse()).distinct().count();
    return missing.isEmpty()
        ? new CertifyResult.Confirmed(solver.name(), shown, asked, assumptions, false)
        : new CertifyResult.NotConfirmed(shown, missing);
  }

  /** The branches of the certificate's method, by the claims that would name them. */
  private Map<JavaCertificate.Claim, Goal> branches(JavaCertificate certificate) {
    ClassModel model = new ClassModel(unit, Path.of(certificate.file()));

    Map<JavaCertificate.Claim, Goal> branches = new LinkedHashMap<>();
    for (Target target : JavaOptions.provable(unit).targets(model, model.functionNames())) {
      Goal goal = unit.goals().get(model.goalOf(target));
      if (goal.isProvable()
          && JavaCertificate.nameOf(goal.method()).equals(certificate.relaxation().method())) {
        branches.put(JavaCertificate.Claim.of(target), goal);
      }
    }
    return branches;
  }

  private static Optional<String> whyNot(String target, Map<String, Boolean> unrefuted) {
    String query = unrefuted.containsKey(LOOP_FACTS) ? LOOP_FACTS : target;
    String counterexample =
        query.equals(LOOP_FACTS)
            ? "an iteration can make a loop invariant false"
            : "the checker's model of the method reaches it";
    return Optional.ofNullable(unrefuted.get(query))
        .map(satisfiable -> satisfiable ? counterexample : "the solver gave no answer in time");
  }
}
