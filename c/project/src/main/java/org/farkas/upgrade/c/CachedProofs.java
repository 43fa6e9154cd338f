package org.farkas.upgrade.c;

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

  /** Without a readable certificate, the checker tries to follow all paths. */
  private static ProofHint proof(Path file, String function, List<String> targets) {
    try {
      Certificate old = CertificateReader.read(ProjectFiles.text(file, StandardCharsets.UTF_8));
      return new ProofHint(old.function(), targets, old.argument());
    } catch (DiagnosticException _) {
      return new ProofHint(function, targets, Certificate.Exhaustion.WITHOUT_TREE);
    }
  }
}
