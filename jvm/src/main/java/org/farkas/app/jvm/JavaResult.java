package org.farkas.app.jvm;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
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
  private static final String SOURCES = "src/main/java";

  /** Where Maven and Gradle put the classes and the jar of a module. */
  private static final Pattern CLASS_FOLDER =
      Pattern.compile("/(target/classes|build/classes/java/main|(target|build/libs)/[^/]+\\.jar)$");

  /** Has no source hash, because the result's own is that of class files. */
  @Override
  public Origin origin() {
    JsonNode subject = RecordJson.tree(folder.resolve(StoredClass.FILE_NAME));
    Stream<Path> besideClasses =
        Stream.concat(Stream.of(subject.path("path")), subject.path("classPath").valueStream())
            .map(each -> StoredClass.resolved(each.asText().replace('\0', '?'), folder).toString())
            .map(each -> CLASS_FOLDER.matcher(each).replaceFirst("/" + SOURCES))
            .filter(each -> each.endsWith(SOURCES))
            .map(Path::of);
    List<Path> roots =
        Stream.concat(besideClasses, Stream.of(Path.of(""), Path.of(SOURCES))).toList();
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
      case BOUND,
          SOLVER_UNKNOWN,
          REPLAY_MISMATCH,
          UNDEFINED_BEHAVIOUR,
          APPROXIMATION,
          ASSUMPTION,
          UNCONFIRMED ->
          JUSTIFY;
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
