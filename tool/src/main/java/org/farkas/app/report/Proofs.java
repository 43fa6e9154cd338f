package org.farkas.app.report;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.farkas.app.certify.CertifyResult;
import org.farkas.base.DiagnosticException;
import org.farkas.certificate.json.CertificateReader;
import org.farkas.report.coverage.Proof;
import org.jspecify.annotations.NullMarked;

/** Reads the certificates of infeasible targets, and has {@code certify} check them. */
@NullMarked
final class Proofs {
  private final Path out;
  private final Function<Path, Optional<CertifyResult>> certify;
  private final Map<Path, Optional<String>> arguments = new HashMap<>();
  private final Map<Path, Optional<CertifyResult>> results = new HashMap<>();
  private final Map<Path, String> failures = new HashMap<>();

  /**
   * Creates a reader.
   *
   * @param certify checks the certificates of a result's folder; empty if it does not
   */
  Proofs(Path out, Function<Path, Optional<CertifyResult>> certify) {
    this.out = out;
    this.certify = certify;
  }

  /** The proofs of an infeasible item. In a module, their names start with a function's folder. */
  Stream<Proof> of(StoredUnit unit, JsonNode item) {
    return Stream.of(item.path("certificate").asText("").split(", ", -1))
        .map(name -> proof(unit, name.replace('\0', '?'), item.path("id").asText()));
  }

  private Proof proof(StoredUnit unit, String name, String target) {
    int slash = name.lastIndexOf('/');
    Path folder = unit.folder().resolve("./" + name.substring(0, slash + 1));
    String id = name.substring(slash + 1);
    Path file = folder.resolve("certificates/" + id + ".json");
    Optional<String> argument = arguments.computeIfAbsent(file, Proofs::argument);
    return new Proof(
        out.relativize(file).normalize().toString(),
        argument.orElse("The argument cannot be shown."),
        argument.isEmpty()
            ? Proof.Check.failed("the certificate is missing or damaged")
            : check(unit.folder(), folderName(folder), id, target));
  }

  private static Optional<String> argument(Path file) {
    try {
      return Optional.of(ProofWording.of(CertificateReader.read(Files.readString(file))));
    } catch (IOException | DiagnosticException | IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  private Proof.Check check(Path unit, String function, String id, String target) {
    Optional<CertifyResult> result = results.computeIfAbsent(unit, this::run);
    if (result.isEmpty()) {
      return Optional.ofNullable(failures.get(unit))
          .map(message -> Proof.Check.failed("could not run: " + message))
          .orElse(Proof.Check.NOT_RUN);
    }
    Proof.Check check =
        result.get().items().stream()
            .filter(each -> each.unit().equals(function) && each.id().equals(id))
            .map(each -> check(each.verdict(), target))
            .findFirst()
            .orElse(Proof.Check.failed("did not check this certificate"));
    return check.confirmed()
            && result.get().uncertified().contains(folderName(unit) + ": " + target)
        ? Proof.Check.failed("the certificates do not support this verdict and its assumptions")
        : check;
  }

  private Optional<CertifyResult> run(Path unit) {
    try {
      return certify.apply(unit);
    } catch (DiagnosticException e) {
      failures.put(unit, e.diagnostic().message());
      return Optional.empty();
    }
  }

  private static Proof.Check check(CertifyResult.Verdict verdict, String target) {
    return switch (verdict) {
      case CertifyResult.Confirmed each -> Proof.Check.confirmed("confirmed by " + each.solver());
      case CertifyResult.Refused each -> Proof.Check.failed("refused: " + each.why());
      case CertifyResult.NotConfirmed each
          when each.claims().stream().anyMatch(claim -> claim.target().equals(target)) ->
          Proof.Check.confirmed("confirmed, but other claims of the certificate are not");
      case CertifyResult.NotConfirmed each ->
          Proof.Check.failed(
              each.missing().stream()
                  .filter(missing -> missing.claim().target().equals(target))
                  .map(missing -> "not confirmed: " + missing.why())
                  .findFirst()
                  .orElse("not confirmed"));
    };
  }

  private static String folderName(Path folder) {
    return String.valueOf(folder.toAbsolutePath().normalize().getFileName());
  }
}
