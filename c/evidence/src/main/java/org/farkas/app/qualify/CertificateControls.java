package org.farkas.app.qualify;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.farkas.app.certify.CertifyResult;
import org.farkas.base.ProjectFiles;
import org.farkas.base.json.RecordJson;
import org.farkas.certificate.json.CertificateDigest;
import org.farkas.job.output.OutputFile;
import org.farkas.job.output.OutputFolder;
import org.farkas.job.output.ResultFolders;
import org.farkas.report.Qualification;
import org.farkas.report.Qualification.Check;
import org.jspecify.annotations.NullMarked;

/** Checks that the checker confirms the true certificates, and rejects forged ones. */
@NullMarked
final class CertificateControls {
  private static final String CONFIRMED = "confirmed";
  private static final String NOT_CONFIRMED = "not confirmed";
  private static final String REFUSED = "refused";

  private final Function<Path, CertifyResult> certify;
  private final OutputFolder out;

  /** The path in {@link #out} of the only certificate of {@code controls.c}. */
  private final Optional<String> certificate;

  private final Path controls;
  private final boolean proves;

  /**
   * Finds the certificate to forge.
   *
   * @param proves whether Farkas makes proofs for the board
   */
  CertificateControls(Function<Path, CertifyResult> certify, Path out, boolean proves) {
    this.certify = certify;
    this.out = new OutputFolder(out, "", true);
    this.proves = proves;
    this.controls = out.resolve(ResultFolders.MODULES).resolve(KnownProgram.CONTROLS);
    this.certificate =
        ProjectFiles.below(controls.resolve("unchanged/certificates"), ".json").stream()
            .map(file -> out.relativize(file).toString())
            .findFirst();
  }

  /** Checks all certificates, and two forgeries. The sources must be unchanged. */
  List<Check> ofCertificates() {
    return List.of(
        check("proofs", "all certificates", CONFIRMED, _ -> verdict(out.path())),
        control("a certificate that was edited", REFUSED, file -> forged(file, this::edited)),
        control(
            "a false claim with a correct digest",
            NOT_CONFIRMED,
            file -> forged(file, this::falseClaim)));
  }

  /** To be called after {@code controls.c} has changed. */
  Check ofChangedSource() {
    return control("a certificate of a changed source", REFUSED, _ -> verdict(controls));
  }

  private Check control(String name, String expected, UnaryOperator<String> actual) {
    return check(RunChecks.CONTROLS, name, expected, actual);
  }

  private Check check(String topic, String name, String expected, UnaryOperator<String> actual) {
    return proves
        ? Check.of(topic, name, expected, certificate.map(actual).orElse("no certificate"))
        : new Check(topic, name, expected, "no certificate", Qualification.Result.NOT_APPLICABLE);
  }

  private String forged(String path, Function<ObjectNode, String> forge) {
    if (!(RecordJson.tree(out.path().resolve(path)) instanceof ObjectNode original)) {
      return "no certificate";
    }
    out.store(OutputFile.text(path, forge.apply(original.deepCopy()), false));
    String verdict = verdict(controls);
    out.store(OutputFile.text(path, original.toPrettyString(), false));
    return verdict;
  }

  private String edited(ObjectNode json) {
    json.withObject("/basis").put("version", "edited");
    return json.toPrettyString();
  }

  /** Claims the outcome that every input takes. Only a new proof can show that this is false. */
  private String falseClaim(ObjectNode json) {
    ObjectNode claim = json.withObject("/claims/0");
    for (String member : List.of("target", "outcome")) {
      claim.put(member, claim.path(member).asText().replace("true", "false"));
    }
    json.remove("digest");
    return CertificateDigest.sealed(json.toPrettyString());
  }

  /** The different verdicts on the certificates in a folder. */
  private String verdict(Path folder) {
    CertifyResult result = certify.apply(folder);
    String verdicts =
        result.items().stream()
            .map(
                item ->
                    switch (item.verdict()) {
                      case CertifyResult.Confirmed _ -> CONFIRMED;
                      case CertifyResult.NotConfirmed _ -> NOT_CONFIRMED;
                      case CertifyResult.Refused _ -> REFUSED;
                    })
            .distinct()
            .collect(Collectors.joining(" and "));
    return verdicts.equals(CONFIRMED) && !result.uncertified().isEmpty()
        ? "no certificate for " + String.join(", ", result.uncertified())
        : verdicts;
  }
}
