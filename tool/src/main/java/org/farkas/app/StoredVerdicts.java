package org.farkas.app;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.farkas.base.DiagnosticException;
import org.farkas.criteria.Certificate;
import org.farkas.criteria.PairTarget;
import org.farkas.replay.StoredJson;
import org.farkas.testcase.Assumption;

/** What a {@code result.json} says that its certificates have to bear out. */
final class StoredVerdicts {
  private StoredVerdicts() {}

  /** The function that results are about, if they are there and say so. */
  static Optional<String> function(Path file) {
    return read(file).map(root -> root.path("unit").path("function").textValue());
  }

  /**
   * Ids of the infeasible items that no certificate claims under the assumptions which they name.
   */
  static List<String> uncertified(Path file, List<Certificate> certificates) {
    List<String> ids = new ArrayList<>();
    read(file)
        .ifPresent(
            root ->
                root.path("items")
                    .forEach(
                        item -> {
                          if (item.path("verdict").asText().equals("infeasible")
                              && !item.path("outcome").asText().equals(PairTarget.OUTCOME)
                              && certificates.stream().noneMatch(each -> bearsOut(each, item))) {
                            ids.add(item.path("id").asText());
                          }
                        }));
    return ids;
  }

  private static boolean bearsOut(Certificate certificate, JsonNode item) {
    Set<String> named = new HashSet<>();
    item.path("assumptions").forEach(each -> named.add(each.asText()));
    return certificate.claims().stream()
            .anyMatch(claim -> claim.target().equals(item.path("id").asText()))
        && certificate.assumptions().stream().map(Assumption::toString).allMatch(named::contains);
  }

  private static Optional<JsonNode> read(Path file) {
    try {
      return Files.exists(file)
          ? Optional.of(StoredJson.mapper().readTree(file.toFile()))
          : Optional.empty();
    } catch (JsonProcessingException e) {
      throw DiagnosticException.user(
          "suite-damaged", "the results in " + file + " are damaged", "generate them again");
    } catch (IOException e) {
      throw CertifyJob.unreadable(file);
    }
  }
}
