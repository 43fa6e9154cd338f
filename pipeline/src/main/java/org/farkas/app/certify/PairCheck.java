package org.farkas.app.certify;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Checks that a condition has no unique-cause pair. Certificates claim only rows and masking
 * targets, so this last step of the proof uses the truth table in the result.
 */
@NullMarked
final class PairCheck {
  private static final String SUFFIX = ".unique-cause";

  private PairCheck() {}

  static boolean isPair(String target) {
    return target.endsWith(SUFFIX);
  }

  /** Whether no pair is left without the targets that are confirmed to be infeasible. */
  static boolean excluded(JsonNode result, String pair, Set<String> infeasible) {
    String condition = pair.substring(0, pair.length() - SUFFIX.length());
    // The condition is unmasked in both rows of a pair.
    if (infeasible.contains(condition + ".true") || infeasible.contains(condition + ".false")) {
      return true;
    }
    for (JsonNode decision : result.path("decisions")) {
      int position =
          decision
              .path("conditions")
              .valueStream()
              .map(JsonNode::asText)
              .toList()
              .indexOf(condition);
      JsonNode missing = decision.path("missing");
      if (position >= 0 && decision.path("missingCount").asLong() == missing.size()) {
        String prefix = decision.path("id").asText() + ".row.";
        List<JsonNode> rows =
            Stream.concat(decision.path("rows").valueStream(), missing.valueStream())
                .filter(row -> !infeasible.contains(prefix + row.path("values").asText()))
                .toList();
        return rows.stream()
            .noneMatch(one -> rows.stream().anyMatch(it -> pair(one, it, position)));
      }
    }
    return false;
  }

  private static boolean pair(JsonNode one, JsonNode other, int position) {
    String first = one.path("values").asText();
    String second = other.path("values").asText();
    return !one.path("outcome").equals(other.path("outcome"))
        && IntStream.range(0, Math.min(first.length(), second.length()))
            .filter(i -> first.charAt(i) != '-' && second.charAt(i) != '-')
            .filter(i -> first.charAt(i) != second.charAt(i))
            .boxed()
            .toList()
            .equals(List.of(position));
  }
}
