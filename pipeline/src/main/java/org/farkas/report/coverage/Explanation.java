package org.farkas.report.coverage;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Why the suite does not cover a target. Parts that do not apply are empty.
 *
 * @param reason why it is open, or not in the suite
 * @param advice what to try next
 * @param justification the user's reason for leaving it uncovered
 * @param assumed whether a proof rests on an assumption that the user has accepted
 */
@NullMarked
public record Explanation(
    String reason,
    String advice,
    String justification,
    List<Proof> proofs,
    List<String> assumptions,
    boolean assumed) {

  public static final Explanation NONE = new Explanation("", "", "", List.of(), List.of(), false);

  /** For a target without a proof. One that is justified needs no advice. */
  public static Explanation of(String reason, String advice, String justification) {
    String shown = justification.isEmpty() ? advice : "";
    return new Explanation(reason, shown, justification, List.of(), List.of(), false);
  }

  /** One line, for tables and messages. */
  public String summary() {
    if (!proofs.isEmpty()) {
      return proofs.stream()
          .map(each -> "%s (certify: %s)".formatted(each.certificate(), each.check().text()))
          .collect(Collectors.joining(", "));
    }
    return justification.isEmpty() ? reason : justification;
  }

  /** Everything, as plain paragraphs. */
  public List<String> paragraphs() {
    List<String> all = new ArrayList<>();
    add(all, "Justification: ", justification);
    add(all, "Reason: ", reason);
    add(all, "Try: ", advice);
    for (Proof proof : proofs) {
      add(all, "Proof: ", proof.argument());
      add(all, "Certificate: ", proof.certificate());
      add(all, "certify: ", proof.check().text());
    }
    assumptions.forEach(each -> add(all, "Assumes: ", each));
    return all;
  }

  private static void add(List<String> all, String heading, String text) {
    if (!text.isEmpty()) {
      all.add(heading + text);
    }
  }
}
