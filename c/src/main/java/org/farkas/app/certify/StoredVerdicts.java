package org.farkas.app.certify;

import java.util.List;
import org.farkas.certificate.Certificate;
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

  static boolean bearsOut(Certificate certificate, StoredResult.Item item) {
    return certificate.claims().stream().anyMatch(claim -> claim.target().equals(item.id()))
        && certificate.assumptions().stream()
            .allMatch(each -> item.assumptions().stream().anyMatch(each::statedBy));
  }
}
