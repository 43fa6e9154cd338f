package org.farkas.replay.store;

import static org.farkas.base.json.JsonMembers.list;
import static org.farkas.base.json.JsonMembers.member;
import static org.farkas.base.json.JsonMembers.string;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.lang.reflect.RecordComponent;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.farkas.base.json.JsonMembers.Damaged;
import org.farkas.base.json.RecordJson;
import org.farkas.source.stubs.StubSummaries;
import org.farkas.source.stubs.StubSummary;
import org.farkas.source.stubs.StubSummary.Allocates;
import org.farkas.source.stubs.StubSummary.Fact;
import org.farkas.source.stubs.StubSummary.FailsAssertion;
import org.farkas.source.stubs.StubSummary.NeverNull;
import org.farkas.source.stubs.StubSummary.OnlyReads;
import org.farkas.source.stubs.StubSummary.PointsInto;
import org.farkas.source.stubs.StubSummary.PointsIntoItself;
import org.farkas.source.stubs.StubSummary.Releases;
import org.farkas.source.stubs.StubSummary.ReturnsOneOf;
import org.farkas.source.stubs.StubSummary.ReturnsRange;
import org.farkas.source.stubs.StubSummary.SetsErrno;
import org.farkas.source.stubs.StubSummary.Succeeds;
import org.farkas.source.stubs.StubSummary.WritesOutput;
import org.jspecify.annotations.NullMarked;

/** The member {@code stubs} of a stored layout: by the name of a stub, the list of its facts. */
@NullMarked
final class SummaryJson {
  /** The other members of a fact are the components of its record. */
  private static final Map<Class<? extends Fact>, String> KINDS =
      Map.ofEntries(
          Map.entry(Allocates.class, "allocates"),
          Map.entry(Releases.class, "releases"),
          Map.entry(NeverNull.class, "neverNull"),
          Map.entry(ReturnsOneOf.class, "returnsOneOf"),
          Map.entry(ReturnsRange.class, "returnsRange"),
          Map.entry(Succeeds.class, "succeeds"),
          Map.entry(StubSummary.SetsOnly.class, "setsOnly"),
          Map.entry(SetsErrno.class, "setsErrno"),
          Map.entry(WritesOutput.class, "writesOutput"),
          Map.entry(OnlyReads.class, "onlyReads"),
          Map.entry(PointsInto.class, "pointsInto"),
          Map.entry(PointsIntoItself.class, "pointsIntoItself"),
          Map.entry(FailsAssertion.class, "failsAssertion"));

  private SummaryJson() {}

  static ObjectNode write(StubSummaries summaries) {
    ObjectNode node = JsonNodeFactory.instance.objectNode();
    summaries
        .byName()
        .forEach(
            (name, summary) -> {
              ArrayNode facts = node.putArray(name);
              summary.facts().forEach(fact -> facts.add(write(fact)));
            });
    return node;
  }

  private static ObjectNode write(Fact fact) {
    String kind = Objects.requireNonNull(KINDS.get(fact.getClass()));
    return JsonNodeFactory.instance
        .objectNode()
        .put("fact", kind)
        .setAll((ObjectNode) RecordJson.node(fact));
  }

  static StubSummaries read(JsonNode node) {
    Map<String, StubSummary> summaries = new HashMap<>();
    node.forEachEntry(
        (name, _) -> summaries.put(name, new StubSummary(list(node, name, SummaryJson::fact))));
    return StubSummaries.of(summaries);
  }

  private static Fact fact(JsonNode node) {
    String kind = string(node, "fact");
    Class<? extends Fact> type =
        KINDS.keySet().stream()
            .filter(each -> kind.equals(KINDS.get(each)))
            .findFirst()
            .orElseThrow(() -> new Damaged("there is no fact '" + kind + "' about stubs"));
    ObjectNode members = JsonNodeFactory.instance.objectNode();
    for (RecordComponent each : type.getRecordComponents()) {
      members.set(each.getName(), member(node, each.getName()));
    }
    return RecordJson.read(members, type)
        .orElseThrow(() -> new Damaged("the fact '" + kind + "' has an invalid member"));
  }
}
