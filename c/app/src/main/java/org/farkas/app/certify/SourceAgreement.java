package org.farkas.app.certify;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.CheckedProgram;
import org.farkas.app.GeneratedFrom;
import org.farkas.certificate.Certificate;
import org.farkas.certificate.CertificateBasis;
import org.farkas.criteria.Criterion;
import org.farkas.criteria.Target;
import org.farkas.criteria.catalog.Criteria;
import org.farkas.criteria.catalog.ProbeCriterion;
import org.farkas.exec.library.MathRanges;
import org.farkas.model.Assumption;
import org.farkas.model.Condition;
import org.farkas.model.Evaluation;
import org.farkas.source.FunctionInfo;
import org.farkas.source.SourceModel;
import org.jspecify.annotations.NullMarked;

/**
 * Compares what a certificate says about its source with the source. Assumptions are compared by
 * kind and subject, so the wording that is shown to the user is taken from the source too.
 */
@NullMarked
final class SourceAgreement {
  private final SourceModel source;
  private final Certificate certificate;

  private final Optional<String> obstacle;
  private final Map<String, Target> targets = new HashMap<>();
  private final Supplier<List<Assumption>> expected;

  SourceAgreement(CheckedProgram engine, Certificate certificate, CertificateBasis basis) {
    this.source = engine.source();
    this.obstacle = engine.proofObstacle(certificate.function());
    this.certificate = certificate;

    this.expected =
        () ->
            asListed(
                engine.assumptions(certificate.function(), basis.shapes(), basis.precondition()));
    Criterion criterion = Criteria.named(basis.criterion()).orElseThrow();
    Set<String> functions =
        source.functions().stream().map(FunctionInfo::name).collect(Collectors.toSet());
    for (SourceModel each : List.of(withMessagesAsConditions(source), source)) {
      criterion.targets(each, functions).forEach(target -> targets.put(target.id(), target));
      criterion.auxiliary(each, functions).forEach(target -> targets.put(target.id(), target));
    }
    targets.values().removeIf(target -> !ProbeCriterion.provable(source, target));
  }

  /** A checked certificate lists what the user has accepted instead of what the provers assume. */
  private List<Assumption> asListed(List<Assumption> ofProvers) {
    if (certificate.checked().isEmpty()) {
      return ofProvers;
    }
    return Stream.concat(
            ofProvers.stream().filter(each -> !ListedSurroundings.needsAcceptance(each, source)),
            certificate.assumptions().stream()
                .filter(each -> each.kind() == Assumption.Kind.ACCEPTED))
        .toList();
  }

  /**
   * Released versions gave targets to the literal in {@code assert(x && "text")}, and to
   * compile-time code.
   */
  private static SourceModel withMessagesAsConditions(SourceModel source) {
    return source.withMarks(
        source.decisions().stream().map(it -> it.with(Evaluation.RUN_TIME)).toList(),
        source.conditions().stream()
            .map(it -> new Condition(it.id(), it.decision(), it.where(), it.text(), it.constant()))
            .toList(),
        source.switches().stream().map(it -> it.with(Evaluation.RUN_TIME)).toList());
  }

  /** The first statement of the certificate that the source does not support. */
  Optional<String> difference() {
    if (source.function(certificate.function()).filter(FunctionInfo::defined).isEmpty()) {
      return Optional.of("the source defines no function '" + certificate.function() + "'");
    }
    if (!source.file().endsWith(certificate.file())) {
      return Optional.of("it is for another file: " + certificate.file());
    }
    for (Certificate.Claim claim : certificate.claims()) {
      Target target = targets.get(claim.target());
      if (target == null || !isAbout(claim, target)) {
        return Optional.of(
            "the source has no target %s `%s` %s at %s"
                .formatted(claim.target(), claim.text(), claim.outcome(), claim.where()));
      }
    }
    return obstacle.or(() -> assumptionDifference(expected.get()));
  }

  /** The target of a claim; only valid if there is no {@link #difference}. */
  Target target(Certificate.Claim claim) {
    return Objects.requireNonNull(targets.get(claim.target()));
  }

  /** What the proof rests on, in today's words, including the data model. */
  List<Assumption> assumptions() {
    boolean intervals = certificate.argument() instanceof Certificate.Intervals;
    return expected.get().stream()
        .filter(
            each ->
                each.namedByEveryProof() || isNamed(each) || (each.mayBeOmitted() && !intervals))
        .toList();
  }

  /** The same file has other names in other folders. */
  private boolean isAbout(Certificate.Claim claim, Target target) {
    return target.text().equals(claim.text())
        && target.outcome().equals(claim.outcome())
        && target.where().line() == claim.where().line()
        && target.where().column() == claim.where().column()
        && GeneratedFrom.sameFile(target.where().file(), claim.where().file());
  }

  /** A proof by intervals may name less: it looks at single functions, whatever is around them. */
  private Optional<String> assumptionDifference(List<Assumption> ofSource) {
    for (Assumption named : certificate.assumptions()) {
      if (ofSource.stream().noneMatch(each -> each.statedBy(named.toString()))) {
        return Optional.of(
            (named.fixedByUser()
                    ? "its assumptions do not match its recorded options: "
                    : "it makes an assumption that the source does not need: ")
                + named);
      }
    }
    boolean intervals = certificate.argument() instanceof Certificate.Intervals;
    return ofSource.stream()
        .filter(each -> !isNamed(each) && (each.namedByEveryProof() || !intervals))
        .filter(each -> !each.mayBeOmitted())

        // The checker uses these ranges only if the certificate names them.
        .filter(each -> !each.subject().equals(MathRanges.SUBJECT))
        .min(Comparator.comparing(each -> !each.fixedByUser()))
        .map(
            each ->
                (each.fixedByUser()
                        ? "it omits an assumption of its recorded options: "
                        : "it omits an assumption that proofs for this source need: ")
                    + each);
  }

  private boolean isNamed(Assumption assumption) {
    return certificate.assumptions().stream()
        .map(Assumption::toString)
        .anyMatch(assumption::statedBy);
  }
}
