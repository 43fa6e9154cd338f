package org.farkas.replay.store;

import static org.farkas.base.json.JsonMembers.constant;
import static org.farkas.base.json.JsonMembers.flag;
import static org.farkas.base.json.JsonMembers.index;
import static org.farkas.base.json.JsonMembers.list;
import static org.farkas.base.json.JsonMembers.longNumber;
import static org.farkas.base.json.JsonMembers.string;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.farkas.base.json.JsonMembers.Damaged;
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
import org.farkas.source.stubs.StubSummary.Success;
import org.farkas.source.stubs.StubSummary.WritesOutput;
import org.jspecify.annotations.NullMarked;

/** The member {@code stubs} of a stored layout: by the name of a stub, the list of its facts. */
@NullMarked
final class SummaryJson {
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
    return switch (fact) {
      case Allocates(int size, int count, int old, boolean zeroed) ->
          named("allocates")
              .put("size", size)
              .put("count", count)
              .put("old", old)
              .put("zeroed", zeroed);
      case Releases(int parameter) -> named("releases").put("parameter", parameter);
      case NeverNull _ -> named("neverNull");
      case ReturnsOneOf(List<Long> values) -> {
        ObjectNode node = named("returnsOneOf");
        values.forEach(node.putArray("values")::add);
        yield node;
      }
      case ReturnsRange(long least, int atMost) ->
          named("returnsRange").put("least", least).put("atMost", atMost);
      case Succeeds(Success when) -> named("succeeds").put("when", when.name());
      case SetsErrno _ -> named("setsErrno");
      case WritesOutput(int parameter) -> named("writesOutput").put("parameter", parameter);
      case OnlyReads(int parameter) -> named("onlyReads").put("parameter", parameter);
      case PointsInto(int pointer, int buffer) ->
          named("pointsInto").put("pointer", pointer).put("buffer", buffer);
      case PointsIntoItself(int structure, String pointer, String array) ->
          named("pointsIntoItself")
              .put("structure", structure)
              .put("pointer", pointer)
              .put("array", array);
      case FailsAssertion _ -> named("failsAssertion");
    };
  }

  private static ObjectNode named(String fact) {
    return JsonNodeFactory.instance.objectNode().put("fact", fact);
  }

  static StubSummaries read(JsonNode node) {
    Map<String, StubSummary> summaries = new HashMap<>();
    node.fieldNames()
        .forEachRemaining(
            name -> summaries.put(name, new StubSummary(list(node, name, SummaryJson::fact))));
    return StubSummaries.of(summaries);
  }

  private static Fact fact(JsonNode node) {
    String kind = string(node, "fact");
    return switch (kind) {
      case "allocates" ->
          new Allocates(
              index(node, "size"), index(node, "count"), index(node, "old"), flag(node, "zeroed"));
      case "releases" -> new Releases(index(node, "parameter"));
      case "neverNull" -> new NeverNull();
      case "returnsOneOf" -> new ReturnsOneOf(list(node, "values", JsonNode::asLong));
      case "returnsRange" -> new ReturnsRange(longNumber(node, "least"), index(node, "atMost"));
      case "succeeds" -> new Succeeds(constant(node, "when", Success.class));
      case "setsErrno" -> new SetsErrno();
      case "writesOutput" -> new WritesOutput(index(node, "parameter"));
      case "onlyReads" -> new OnlyReads(index(node, "parameter"));
      case "pointsInto" -> new PointsInto(index(node, "pointer"), index(node, "buffer"));
      case "pointsIntoItself" ->
          new PointsIntoItself(
              index(node, "structure"), string(node, "pointer"), string(node, "array"));
      case "failsAssertion" -> new FailsAssertion();
      default -> throw new Damaged("there is no fact '" + kind + "' about stubs");
    };
  }
}
