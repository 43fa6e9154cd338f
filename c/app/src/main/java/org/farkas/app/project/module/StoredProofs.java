package org.farkas.app.project.module;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.farkas.app.delivery.CertificateFiles;
import org.farkas.app.project.store.FunctionState;
import org.farkas.base.DiagnosticException;
import org.farkas.certificate.Certificate;
import org.farkas.certificate.StateVariable;
import org.farkas.certificate.json.CertificateDigest;
import org.farkas.certificate.json.CertificateReader;
import org.farkas.criteria.Target;
import org.farkas.model.Assumption;
import org.farkas.report.json.LegacyResults;
import org.jspecify.annotations.NullMarked;

/** Carries a function's certificates over to a source in which only other code has changed. */
@NullMarked
final class StoredProofs {
  private StoredProofs() {}

  /**
   * The certificates with the ids and places that their targets have now.
   *
   * @param targets by their keys
   * @param sameNumbering whether conditions and literals have kept their numbers
   */
  static List<Certificate> read(
      Path folder, FunctionState state, Map<String, Target> targets, boolean sameNumbering) {
    SortedMap<String, Map<String, Target>> claims = new TreeMap<>();
    state
        .proofs()
        .forEach(
            (key, proof) ->
                Optional.ofNullable(targets.get(key))
                    .ifPresent(
                        target ->
                            claims
                                .computeIfAbsent(proof.certificate(), _ -> new HashMap<>())
                                .put(proof.claim(), target)));
    List<Certificate> certificates = new ArrayList<>();
    claims.forEach(
        (id, byOldId) ->
            read(folder.resolve(CertificateFiles.path(id)))
                .filter(each -> sameNumbering || !namesNumbers(each))
                .map(each -> renamed(each, byOldId))
                .ifPresent(certificates::add));
    return certificates;
  }

  private static Optional<Certificate> read(Path file) {
    try {
      String text = Files.readString(file);
      Certificate certificate = CertificateReader.read(text);
      return Optional.of(certificate).filter(_ -> CertificateDigest.intact(text));
    } catch (IOException | DiagnosticException _) {
      return Optional.empty(); // its targets are searched again
    }
  }

  private static boolean namesNumbers(Certificate certificate) {
    return certificate.argument() instanceof Certificate.Invariant invariant
        && invariant.variables().values().stream()
            .anyMatch(
                each ->
                    each instanceof StateVariable.Condition || each.toString().contains(".str"));
  }

  private static Certificate renamed(Certificate old, Map<String, Target> byOldId) {
    List<Certificate.Claim> claims =
        old.claims().stream()
            .flatMap(claim -> Stream.ofNullable(byOldId.get(claim.target())))
            .map(Certificate.Claim::of)
            .toList();
    List<Assumption> assumptions = LegacyResults.withForms(old.assumptions());
    return new Certificate(
        old.id(), old.file(), old.function(), claims, old.argument(), assumptions, old.checked());
  }
}
