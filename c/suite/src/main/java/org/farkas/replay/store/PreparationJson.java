package org.farkas.replay.store;

import static org.farkas.base.json.JsonMembers.index;
import static org.farkas.base.json.JsonMembers.list;
import static org.farkas.base.json.JsonMembers.string;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import org.farkas.base.json.JsonMembers.Damaged;
import org.farkas.source.PreparedEntry;
import org.jspecify.annotations.NullMarked;

/** The member {@code preparation} of a stored layout. */
@NullMarked
final class PreparationJson {
  private PreparationJson() {}

  static ObjectNode write(PreparedEntry entry) {
    ObjectNode node =
        JsonNodeFactory.instance
            .objectNode()
            .put("setup", entry.setup())
            .put("precondition", entry.precondition())
            .put("steps", entry.steps());
    if (entry.automatic()) {
      node.put("automatic", true);
    }
    entry.variables().forEach(node.putArray("variables")::add);
    entry.constructors().forEach(node.putArray("constructors")::add);
    entry.operations().forEach(node.putArray("operations")::add);
    return node;
  }

  static PreparedEntry read(String unit, JsonNode node) {
    int steps = index(node, "steps");
    if (steps > PreparedEntry.MAX_STEPS) {
      throw new Damaged("there are no preparations of " + steps + " steps");
    }
    return new PreparedEntry(
        unit,
        name(string(node, "setup")),
        name(string(node, "precondition")),
        list(node, "variables", each -> name(each.asText())),
        list(node, "constructors", each -> name(each.asText())),
        list(node, "operations", each -> name(each.asText())),
        steps,
        node.path("automatic").asBoolean());
  }

  /** The names become part of a C identifier. */
  private static String name(String text) {
    if (!text.isEmpty() && !PreparedEntry.accepts(text)) {
      throw new Damaged("a name in 'preparation' is not an identifier");
    }
    return text;
  }
}
