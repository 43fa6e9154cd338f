package org.farkas.app.certify;

import java.util.List;
import java.util.Optional;
import org.farkas.certificate.Certificate;
import org.farkas.criteria.Contradiction;
import org.farkas.criteria.PairTarget;
import org.farkas.report.json.StoredResult;

/** What a {@code result.json} says that its certificates have to bear out. */
final class StoredVerdicts {
  private StoredVerdicts() {}

  /**
   * Ids of the infeasible items that no certificate claims under the assumptions which they name.
   */
  static List<String> uncertified(StoredResult result, List<Certificate> certificates) {
    return result.items().stream()
        .filter(item -> item.infeasible() && !item.outcome().equals(PairTarget.OUTCOME))
        .filter(item -> certificates.stream().noneMatch(each -> bearsOut(each, item)))
        .map(StoredResult.Item::id)
        .toList();
  }

  /**
   * A mutant that the certificate claims to be equivalent for all calls, although a test of its
   * module kills it. Tests of other functions may go beyond a proof about a helper.
   */
  static Optional<StoredResult.Item> killed(StoredResult result, Certificate certificate) {
    return result.items().stream()
        .filter(item -> isMutant(item) && !item.tests().isEmpty())
        .filter(item -> item.function().equals(Optional.of(certificate.function())))
        .filter(_ -> Contradiction.holdsForAllCalls(certificate.assumptions()))
        .filter(item -> certificate.claims().stream().anyMatch(claim -> isAbout(claim, item)))
        .findFirst();
  }

  /** The claim about a mutant is about its probe, whose outcome names the change. */
  private static boolean isAbout(Certificate.Claim claim, StoredResult.Item item) {
    return claim.target().equals(item.id())
        && (!isMutant(item)
            || (claim.text().equals(item.text())
                && claim.outcome().endsWith(" " + item.outcome())));
  }

  private static boolean isMutant(StoredResult.Item item) {
    return item.id().matches("m\\d+");
  }

  static boolean bearsOut(Certificate certificate, StoredResult.Item item) {
    return certificate.claims().stream().anyMatch(claim -> isAbout(claim, item))
        && certificate.assumptions().stream()
            .allMatch(each -> item.assumptions().stream().anyMatch(each::statedBy));
  }
}
