package org.farkas.benchmarks.field.existing;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.farkas.benchmarks.field.MeasuredFile;
import org.farkas.benchmarks.field.NativeResults;
import org.farkas.benchmarks.field.SourceText;
import org.jspecify.annotations.NullMarked;

/** Reads the conditions, pairs and labels of one {@code result.json} of {@code farkas measure}. */
@NullMarked
final class FarkasPlaces {
  private final SourceText source;

  private final Map<String, Boolean> covered = new HashMap<>();
  private final Map<String, JsonNode> conditions = new HashMap<>();
  private final Map<String, Outcomes> byFunction = new HashMap<>();

  private FarkasPlaces(JsonNode result, SourceText source) {
    this.source = source;

    for (JsonNode item : result.path("items")) {
      covered.put(item.path("id").asText(), item.path("byExistingTests").asBoolean());
    }
    result.path("conditions").forEach(each -> conditions.put(each.path("id").asText(), each));
  }

  /**
   * Returns the outcomes of a file. The instances of a template count as one.
   *
   * @param site gives the place at which an outcome is compared
   */
  static Outcomes of(NativeResults results, MeasuredFile file, UnaryOperator<Place> site)
      throws IOException {
    Outcomes all = new Outcomes();
    for (JsonNode result : results.functions()) {
      FarkasPlaces reader = new FarkasPlaces(result, file.source());
      result
          .path("decisions")
          .valueStream()
          .filter(each -> results.fileOf(each).equals(file.path()))
          .forEach(reader::readDecision);
      result
          .path("items")
          .valueStream()
          .filter(each -> each.path("kind").asText().equals("case"))
          .filter(each -> results.fileOf(each).equals(file.path()))
          .forEach(reader::readLabel);
      reader.byFunction.values().forEach(all::unite);
    }
    return all.movedBy(site);
  }

  private void readDecision(JsonNode decision) {
    List<String> ids = decision.path("conditions").valueStream().map(JsonNode::asText).toList();
    for (String id :
        ids.stream().filter(each -> covered.containsKey(each + ".value.true")).toList()) {
      int start = offset(conditions.getOrDefault(id, decision));
      Place place = Place.at(source, start, Place.Kind.CONDITION);
      List<Boolean> values = List.of(isCovered(id + ".value.true"), isCovered(id + ".value.false"));
      add(decision, place, place.isNegatedFrom(source, start) ? values.reversed() : values);
      if (ids.size() > 1) {
        int first = offset(conditions.getOrDefault(ids.getFirst(), decision));
        add(
            decision,
            Place.at(source, first, Place.Kind.DECISION),
            List.of(isCovered(id + ".unique-cause")));
      }
    }
  }

  private void readLabel(JsonNode item) {
    add(
        item,
        Place.at(source, offset(item), Place.Kind.LABEL),
        List.of(isCovered(item.path("id").asText())));
  }

  private boolean isCovered(String id) {
    return covered.getOrDefault(id, false);
  }

  private void add(JsonNode owner, Place place, List<Boolean> outcomes) {
    byFunction
        .computeIfAbsent(owner.path("function").asText(), _ -> new Outcomes())
        .add(place, outcomes);
  }

  private int offset(JsonNode node) {
    return source.offset(node.path("line").asInt(), Math.max(1, node.path("column").asInt()));
  }
}
