package org.farkas.benchmarks.field;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Counts the infeasible targets of C and C++ runs, and lists those that existing tests reach. */
@NullMarked
public final class ProofTable {
  private final PrintStream out;
  private final boolean totalsOnly;
  private final List<String> rows = new ArrayList<>();
  private final List<String> contradictions = new ArrayList<>();
  private int proofs;
  private int compared;

  public ProofTable(PrintStream out, boolean totalsOnly) {
    this.out = out;
    this.totalsOnly = totalsOnly;
  }

  /**
   * Adds a code base.
   *
   * @param plain a run without {@code --existing}
   * @param existing a run that has measured the project's own tests
   */
  public void add(CodeBase base, NativeResults plain, Optional<NativeResults> existing)
      throws IOException {
    List<JsonNode> infeasible =
        plain
            .summary()
            .path("files")
            .valueStream()
            .flatMap(file -> file.path("gaps").valueStream())
            .filter(gap -> gap.path("verdict").asText().equals("infeasible"))
            .toList();
    Map<String, String> tests = existing.isPresent() ? reached(existing.get()) : Map.of();
    List<String> found =
        infeasible.stream()
            .filter(gap -> tests.containsKey(title(gap)))
            .map(
                gap ->
                    "* %s: %s is proved infeasible, but '%s' reaches it"
                        .formatted(base.repository(), title(gap), tests.get(title(gap))))
            .toList();
    int held = tests.isEmpty() ? 0 : infeasible.size();
    proofs += infeasible.size();
    compared += held;
    contradictions.addAll(found);
    rows.add(
        plain.summary().isMissingNode()
            ? "| %s | – | – | – |".formatted(base.repository())
            : row(base.repository(), infeasible.size(), held, found.size()));
  }

  /** By the title of each target that existing tests cover, one of these tests. */
  private static Map<String, String> reached(NativeResults results) throws IOException {
    Map<String, String> tests = new HashMap<>();
    for (JsonNode result : results.functions()) {
      for (JsonNode item : result.path("items")) {
        if (item.path("byExistingTests").asBoolean()) {
          tests.put(title(item), item.at("/tests/0").asText());
        }
      }
    }
    return tests;
  }

  /** The key tells apart the targets of one line. */
  private static String title(JsonNode target) {
    return "%s:%d: `%s` %s (%s)"
        .formatted(
            target.path("file").asText(),
            target.path("line").asInt(),
            target.path("text").asText(),
            target.path("outcome").asText(),
            target.path("key").asText());
  }

  private static String row(String name, int proofs, int compared, int contradicted) {
    return "| %s | %d | %d | %d |".formatted(name, proofs, compared, contradicted);
  }

  /** Prints the table, and returns whether no test contradicts a proof. */
  public boolean finish() {
    out.println("\n| code base | proofs | compared with existing tests | contradicted |");
    out.println("|---".repeat(4) + "|");
    if (!totalsOnly) {
      rows.forEach(out::println);
    }
    out.println(row("all proofs", proofs, compared, contradictions.size()));
    if (compared == 0) {
      out.println("\nNo proof was compared with existing tests.");
    }
    if (!totalsOnly && !contradictions.isEmpty()) {
      out.println("\n" + String.join("\n", contradictions));
    }
    return contradictions.isEmpty();
  }
}
