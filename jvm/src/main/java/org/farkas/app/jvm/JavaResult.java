package org.farkas.app.jvm;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.farkas.app.certify.CertificateChecks;
import org.farkas.app.report.ResultLanguage;
import org.farkas.base.json.RecordJson;
import org.farkas.model.OpenReason;
import org.farkas.model.Remedy;
import org.farkas.model.RunFault;
import org.farkas.report.coverage.Proof;
import org.jspecify.annotations.NullMarked;

/** The stored result of a Java class, for reports. */
@NullMarked
public record JavaResult(Path folder, CertificateChecks checks) implements ResultLanguage {
  /** Has no source hash, because the result's own is that of class files. */
  @Override
  public Origin origin() {
    List<Path> roots = List.of(Path.of(""), Path.of("src/main/java"));
    JsonNode subject = RecordJson.tree(folder.resolve(StoredClass.FILE_NAME));
    return new Origin(Optional.empty(), roots, List.of(), subject.path("classPath"));
  }

  @Override
  public String advice(OpenReason.Kind kind, Remedy remedy) {
    return switch (kind) {
      case SURVIVED -> STRONGER_TEST;
      case BUDGET, NOT_REACHED -> "a longer --budget, or another --seed";
      case NOT_TRIED ->
          remedy.kind() == Remedy.Kind.ACCEPT ? "--accept, to search again" : "a longer --budget";
      case UNSUPPORTED -> "a --class-path that has the missing classes; else " + JUSTIFY;
      case BOUND, SOLVER_UNKNOWN, REPLAY_MISMATCH, UNDEFINED_BEHAVIOUR, APPROXIMATION -> JUSTIFY;
    };
  }

  @Override
  public String advice(RunFault.Kind fault) {
    return OTHER_TEST;
  }

  @Override
  public Optional<String> argument(Path certificate) {
    return JavaCertificate.read(certificate).map(JavaCertificate::argument);
  }

  @Override
  public Proof.Check check(Path function, String id, String target) {
    return checks.of(function, id, target);
  }

  @Override
  public Optional<String> source(JsonNode test) {
    return Optional.of(test.at("/inputs/source").asText());
  }
}
