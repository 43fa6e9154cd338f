package org.farkas.replay.store;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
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
    entry.variables().forEach(node.putArray("variables")::add);
    entry.constructors().forEach(node.putArray("constructors")::add);
    entry.operations().forEach(node.putArray("operations")::add);
    return node;
  }

  static PreparedEntry read(String unit, JsonNode node, JsonMembers members) {
    int steps = members.index(node, "steps");
    if (steps > PreparedEntry.MAX_STEPS) {
      throw members.damaged("there are no preparations of " + steps + " steps");
    }
    return new PreparedEntry(
        unit,
        name(members.text(node, "setup"), members),
        name(members.text(node, "precondition"), members),
        members.list(node, "variables", each -> name(each.asText(), members)),
        members.list(node, "constructors", each -> name(each.asText(), members)),
        members.list(node, "operations", each -> name(each.asText(), members)),
        steps);
  }

  /** The names become part of a C identifier. */
  private static String name(String text, JsonMembers members) {
    if (!text.isEmpty() && !PreparedEntry.accepts(text)) {
      throw members.damaged("a name in 'preparation' is not an identifier");
    }
    return text;
  }
}
