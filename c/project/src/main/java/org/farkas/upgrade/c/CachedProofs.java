package org.farkas.upgrade.c;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.farkas.app.delivery.CertificateFiles;
import org.farkas.app.project.store.FunctionState;
import org.farkas.base.DiagnosticException;
import org.farkas.base.ProjectFiles;
import org.farkas.base.json.RecordJson;
import org.farkas.certificate.Certificate;
import org.farkas.certificate.ProofHint;
import org.farkas.certificate.json.CertificateReader;
import org.jspecify.annotations.NullMarked;

/** Turns the certificates in the cache of a function into the proofs of a record. */
@NullMarked
final class CachedProofs {
  private CachedProofs() {}

  static List<ProofHint> in(Path folder, String function) {
    Map<String, List<String>> targets =
        RecordJson.tree(folder.resolve(FunctionState.FILE_NAME))
            .path("proofs")
            .propertyStream()
            .collect(
                Collectors.groupingBy(
                    it -> it.getValue().path("certificate").asText(),
                    TreeMap::new,
                    Collectors.mapping(Map.Entry::getKey, Collectors.toList())));
    return targets.entrySet().stream()
        .map(
            it ->
                proof(folder.resolve(CertificateFiles.path(it.getKey())), function, it.getValue()))
        .toList();
  }

  /**
   * Reads a certificate for its argument. Format 2 has the members of format 3, but other texts of
   * claims and assumptions, so the checker cannot confirm it as it is.
   */
  static Certificate certificate(String text) {
    return CertificateReader.read(
        RecordJson.tree(text) instanceof ObjectNode root && root.path("format").asInt() == 2
            ? root.put("format", 3).toString()
            : text);
  }

  /** Without a readable certificate, the checker tries to follow all paths. */
  private static ProofHint proof(Path file, String function, List<String> targets) {
    try {
      Certificate old = certificate(ProjectFiles.text(file, StandardCharsets.UTF_8));
      return new ProofHint(old.function(), targets, old.argument());
    } catch (DiagnosticException _) {
      return new ProofHint(function, targets, Certificate.Exhaustion.WITHOUT_TREE);
    }
  }
}
