package org.farkas.app.report;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import org.farkas.report.coverage.Site;
import org.farkas.report.coverage.Status;
import org.farkas.report.coverage.TargetResult;
import org.farkas.report.coverage.TruthTable;
import org.jspecify.annotations.NullMarked;

/** One {@link Site} as several results see it. */
@NullMarked
final class SiteMerge {
  final TableMerge table = new TableMerge();
  private final Place place;
  private final String function;
  private final SequencedMap<List<Object>, TargetMerge> targets = new LinkedHashMap<>();
  private final Map<List<Object>, Integer> occurrences = new HashMap<>();

  /**
   * What identifies a site within a file. Ids do not, because they depend on the including file.
   *
   * @param function empty, except for mutants and in a class without line numbers
   * @param text of a decision; empty for other sites
   * @param occurrence tells apart equal decisions that one macro or one Java line holds
   */
  record Place(String function, int line, int column, String kind, String text, int occurrence) {}

  SiteMerge(Place place, String function) {
    this.function = function;
    this.place = place;
  }

  Place place() {
    return place;
  }

  /**
   * Adds an item of a result, and returns the index of its target in the site.
   *
   * @param conditions the ids of the decision's conditions in that result
   */
  int add(StoredUnit unit, JsonNode item, List<String> conditions) {
    String id = item.path("id").asText();
    int position = conditions.indexOf(id.replaceFirst("\\..*", ""));
    List<Object> what =
        List.of(
            position,
            id.replaceFirst("^[a-z]+\\d+", ""),
            item.path("kind").asText(),
            item.path("text").asText(),
            item.path("outcome").asText());
    List<Object> identity = List.of(what, occurrences.merge(List.of(unit, what), 1, Integer::sum));
    String letter = position < 0 ? "" : TruthTable.letter(position);
    targets
        .computeIfAbsent(identity, _ -> new TargetMerge(letter, conditions.size() > 1))
        .add(unit, item);
    return List.copyOf(targets.keySet()).indexOf(identity);
  }

  Site site(String id, Map<String, String> justified, Proofs proofs) {
    List<TargetResult> results =
        targets.values().stream().map(each -> each.result(justified, proofs)).toList();
    List<String> texts = results.stream().map(TargetResult::text).distinct().toList();
    String text =
        !place.text().isEmpty()
            ? place.text()
            : texts.size() == 1
                ? texts.getFirst()
                : results.size()
                    + (results.stream().anyMatch(TargetResult::mutant) ? " mutants" : " targets");
    boolean allJustified =
        Status.worst(results.stream().map(TargetResult::status)) == Status.JUSTIFIED;
    return new Site(
        id,
        function,
        place.kind(),
        place.line(),
        place.column(),
        text,
        results,
        table.table(function, allJustified));
  }
}
