package org.farkas.app.report;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.farkas.base.json.RecordJson;
import org.farkas.criteria.MissingRowExplanation.Cause;
import org.farkas.criteria.MissingRowExplanation.Kind;
import org.farkas.report.coverage.Status;
import org.farkas.report.coverage.TestList;
import org.farkas.report.coverage.TruthTable;
import org.jspecify.annotations.NullMarked;

/** The truth table of one decision as several results see it. */
@NullMarked
final class TableMerge {
  private final List<Entry> entries = new ArrayList<>();

  /** A decision of one result, and its conditions in order. */
  private record Entry(StoredUnit unit, JsonNode decision, List<JsonNode> conditions) {}

  /** A row of one result. */
  private record Sighting(StoredUnit unit, JsonNode row) {
    Cause cause() {
      return RecordJson.read(row.path("cause"), Cause.class)
          .orElse(new Cause(Kind.NOT_REQUIRED, row.path("reason").asText()));
    }

    boolean infeasible() {
      return cause().kind() == Kind.INFEASIBLE;
    }
  }

  void add(StoredUnit unit, JsonNode decision, List<JsonNode> conditions) {
    entries.add(new Entry(unit, decision, conditions));
  }

  /**
   * The table; empty if no decision was added.
   *
   * @param justified whether the user has justified all open targets of the decision
   */
  Optional<TruthTable> table(String function, boolean justified) {
    if (entries.isEmpty()) {
      return Optional.empty();
    }
    SortedMap<String, List<Sighting>> byValues = new TreeMap<>(Comparator.reverseOrder());
    for (Entry entry : entries) {
      for (String member : List.of("rows", "missing")) {
        for (JsonNode row : entry.decision().path(member)) {
          byValues
              .computeIfAbsent(row.path("values").asText(), _ -> new ArrayList<>())
              .add(new Sighting(entry.unit(), row));
        }
      }
    }
    List<TruthTable.Row> rows = new ArrayList<>();
    byValues.forEach(
        (values, all) -> rows.add(row(rows.size() + 1, values, all, function, justified)));
    List<String> order = List.copyOf(byValues.keySet());
    Entry first = entries.getFirst();
    long unlisted =
        first.decision().path("missingCount").asLong()
            - (rows.size() - first.decision().path("rows").size());
    return Optional.of(
        new TruthTable(
            IntStream.range(0, first.conditions().size()).mapToObj(i -> column(i, order)).toList(),
            rows,
            Math.max(0, unlisted)));
  }

  private TruthTable.Row row(
      int number, String values, List<Sighting> all, String function, boolean justified) {
    TestList tests =
        TestList.of(all.stream().flatMap(each -> each.unit().tests(each.row().path("tests"))));
    boolean outcome = all.getFirst().row().path("outcome").asBoolean();
    if (!tests.all().isEmpty()) {
      Status status = tests.all().getFirst().inSuite() ? Status.COVERED : Status.NOT_IN_SUITE;
      return new TruthTable.Row(number, values, outcome, status, tests, "");
    }
    // The same rule as for targets: a proof for a direct call, or else the weakest statement.
    Sighting decisive =
        all.stream()
            .filter(each -> each.infeasible() && each.unit().function().equals(function))
            .findFirst()
            .or(() -> all.stream().filter(each -> !each.infeasible()).findFirst())
            .orElse(all.getFirst());
    Cause cause = decisive.cause();
    Status status =
        switch (cause.kind()) {
          case INFEASIBLE -> Status.INFEASIBLE;
          case OPEN -> justified ? Status.JUSTIFIED : Status.OPEN;
          case NOT_REQUIRED -> Status.NOT_REQUIRED;
        };
    return new TruthTable.Row(number, values, outcome, status, tests, cause.detail());
  }

  private TruthTable.Column column(int position, List<String> order) {
    List<JsonNode> all =
        entries.stream()
            .filter(each -> position < each.conditions().size())
            .map(each -> each.conditions().get(position))
            .toList();
    JsonNode first = all.getFirst();
    return new TruthTable.Column(
        TruthTable.letter(position),
        first.path("line").asInt(),
        first.path("column").asInt(),
        first.path("text").asText(),
        pair(all, "masking", order).orElse("none"),
        pair(all, "uniqueCause", order).orElseGet(() -> coupling(first.path("coupling"))));
  }

  private static Optional<String> pair(List<JsonNode> all, String member, List<String> order) {
    return all.stream()
        .map(each -> each.path(member))
        .filter(JsonNode::isObject)
        .map(
            pair ->
                "rows %d and %d"
                    .formatted(
                        order.indexOf(pair.at("/true/row").asText()) + 1,
                        order.indexOf(pair.at("/false/row").asText()) + 1))
        .findFirst();
  }

  private String coupling(JsonNode coupling) {
    List<String> ids =
        entries.getFirst().conditions().stream().map(each -> each.path("id").asText()).toList();
    String letters =
        coupling
            .path("conditions")
            .valueStream()
            .map(id -> ids.indexOf(id.asText()))
            .filter(position -> position >= 0)
            .map(TruthTable::letter)
            .collect(Collectors.joining(", "));
    return letters.isEmpty()
        ? "none"
        : "none: %s coupling with %s".formatted(coupling.path("kind").asText(), letters);
  }
}
