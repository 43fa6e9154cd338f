package org.farkas.app.certify;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.farkas.base.DiagnosticException;
import org.farkas.base.json.RecordJson;
import org.farkas.report.coverage.Proof;
import org.farkas.report.json.ResultJson;
import org.jspecify.annotations.NullMarked;

/** What {@code certify} says of the claims of one result, for reports. It runs when first asked. */
@NullMarked
public final class CertificateChecks {
  private final Path folder;
  private final Function<Path, Optional<CertifyResult>> certify;
  private boolean hasRun;
  private Optional<CertifyResult> certified = Optional.empty();
  private Proof.Check unchecked = Proof.Check.NOT_RUN;

  /**
   * Checks nothing yet.
   *
   * @param certify checks the certificates of a result's folder; empty if it does not
   */
  public CertificateChecks(Path folder, Function<Path, Optional<CertifyResult>> certify) {
    this.folder = folder;
    this.certify = certify;
  }

  /** The verdict on a claim of the certificate with this id in a function's folder. */
  public Proof.Check of(Path function, String id, String target) {
    if (!hasRun) {
      hasRun = true;
      try {
        certified = certify.apply(folder);
      } catch (DiagnosticException e) {
        unchecked = Proof.Check.failed("could not run: " + e.diagnostic().message());
      }
    }
    return certified.map(each -> check(each, function, id, target)).orElse(unchecked);
  }

  private Proof.Check check(CertifyResult result, Path function, String id, String target) {
    Proof.Check check =
        result.items().stream()
            .filter(each -> each.unit().equals(folderName(function)) && each.id().equals(id))
            .map(each -> check(each.verdict(), target))
            .findFirst()
            .orElse(Proof.Check.failed("did not check this certificate"));
    if (check.confirmed() && PairCheck.isPair(target) && !excludesPair(result, function, target)) {
      return Proof.Check.failed("the confirmed claims do not exclude every pair");
    }
    return check.confirmed() && result.uncertified().contains(folderName(folder) + ": " + target)
        ? Proof.Check.failed("the certificates do not support this verdict and its assumptions")
        : check;
  }

  private static Proof.Check check(CertifyResult.Verdict verdict, String target) {
    return switch (verdict) {
      case CertifyResult.Confirmed each
          when !PairCheck.isPair(target)
              && each.claims().stream().noneMatch(claim -> claim.target().equals(target)) ->
          Proof.Check.failed("the certificate does not claim this target");
      case CertifyResult.Confirmed each -> Proof.Check.confirmed("confirmed by " + each.solver());
      case CertifyResult.Refused each -> Proof.Check.failed("refused: " + each.why());
      case CertifyResult.NotConfirmed each
          when each.claims().stream().anyMatch(claim -> claim.target().equals(target)) ->
          Proof.Check.confirmed("confirmed, but other claims of the certificate are not");
      case CertifyResult.NotConfirmed each ->
          Proof.Check.failed(
              each.missing().stream()
                  .filter(missing -> missing.claim().target().equals(target))
                  .map(missing -> "not confirmed: " + missing.why())
                  .findFirst()
                  .orElse("not confirmed"));
    };
  }

  private boolean excludesPair(CertifyResult result, Path function, String pair) {
    Set<String> infeasible = new HashSet<>();
    for (CertifyResult.Item item : result.items()) {
      if (item.unit().equals(folderName(function))
          && item.verdict() instanceof CertifyResult.Confirmed confirmed) {
        confirmed.claims().forEach(claim -> infeasible.add(claim.target()));
      }
    }
    return PairCheck.excluded(
        RecordJson.tree(folder.resolve(ResultJson.FILE_NAME)), pair, infeasible);
  }

  private static String folderName(Path path) {
    return String.valueOf(path.toAbsolutePath().normalize().getFileName());
  }
}
