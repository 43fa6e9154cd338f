package org.farkas.report.json;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import org.farkas.base.SourceSpan;
import org.farkas.report.Totals;
import org.jspecify.annotations.NullMarked;

/** The members that {@code result.json} and {@code project.json} have in common. */
@NullMarked
final class CommonMembers {
  private CommonMembers() {}

  static void place(JsonGenerator json, SourceSpan where) throws IOException {
    json.writeStringField("file", where.file());
    json.writeNumberField("line", where.line());
    json.writeNumberField("column", where.column());
  }

  static void finding(
      JsonGenerator json, String kind, SourceSpan where, String message, String test)
      throws IOException {
    json.writeStringField("kind", kind);
    place(json, where);
    json.writeStringField("message", message);
    json.writeStringField("test", test);
  }

  static void counts(JsonGenerator json, Totals totals) throws IOException {
    json.writeNumberField("total", totals.all());
    json.writeNumberField("covered", totals.covered());
    json.writeNumberField("infeasible", totals.infeasible());
    json.writeNumberField("open", totals.open());
    json.writeNumberField("notInSuite", totals.notInSuite());
  }

  /** Writes a member that is left out unless it is true. */
  static void flag(JsonGenerator json, String name, boolean value) throws IOException {
    if (value) {
      json.writeBooleanField(name, true);
    }
  }
}
