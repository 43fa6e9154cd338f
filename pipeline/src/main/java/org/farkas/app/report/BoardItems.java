package org.farkas.app.report;

import com.fasterxml.jackson.databind.JsonNode;
import org.jspecify.annotations.NullMarked;

/** Which items of {@code result.json} a board is expected to confirm. */
@NullMarked
public final class BoardItems {
  private BoardItems() {}

  /** Whether the generated suite covers it. The project's own tests do not run on boards. */
  public static boolean isRequired(JsonNode item) {
    return item.path("verdict").asText().equals("covered")
        && !item.path("notInSuite").asBoolean()
        && !item.path("byExistingTests").asBoolean();
  }
}
