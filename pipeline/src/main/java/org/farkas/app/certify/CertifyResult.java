package org.farkas.app.certify;

import java.util.List;
import java.util.stream.Stream;
import org.farkas.base.SourceSpan;
import org.farkas.model.Assumption;

/**
 * What became of certificates.
 *
 * @param uncertified infeasible items of results that no certificate claims, as {@code unit: id}
 */
public record CertifyResult(List<Item> items, List<String> uncertified) {
  public CertifyResult {
    items = List.copyOf(items);
    uncertified = List.copyOf(uncertified);
  }

  /**
   * One certificate.
   *
   * @param unit the folder that it lies in
   */
  public record Item(String unit, String id, Verdict verdict) {}

  /** A target that a certificate calls infeasible. */
  public record Claim(String target, SourceSpan where, String text, String outcome) {}

  /** What is said of a certificate. */
  public sealed interface Verdict {}

  /**
   * All its claims were shown again.
   *
   * @param solver who refuted the questions
   * @param questions how many were refuted
   * @param conditional whether it assumes more of the surroundings than a new run would
   */
  public record Confirmed(
      String solver,
      List<Claim> claims,
      int questions,
      List<Assumption> assumptions,
      boolean conditional)
      implements Verdict {}

  /**
   * Some claim was not shown.
   *
   * @param claims those that were
   * @param missing those that were not
   */
  public record NotConfirmed(List<Claim> claims, List<Missing> missing) implements Verdict {}

  /** A claim that was not shown, and why. */
  public record Missing(Claim claim, String why) {}

  /** It is not about this source, or says other things than the source gives. */
  public record Refused(String why) implements Verdict {}

  /** This result, followed by another. */
  public CertifyResult and(CertifyResult other) {
    return new CertifyResult(
        Stream.concat(items.stream(), other.items.stream()).toList(),
        Stream.concat(uncertified.stream(), other.uncertified.stream()).toList());
  }

  /** How many certificates are confirmed. */
  public long confirmed() {
    return items.stream().filter(item -> item.verdict() instanceof Confirmed).count();
  }

  public boolean anyRefused() {
    return items.stream().anyMatch(item -> item.verdict() instanceof Refused);
  }
}
