package org.farkas.certificate.legacy;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.farkas.source.CppCall;
import org.farkas.source.CppEntry;
import org.farkas.source.FunctionInfo;
import org.farkas.source.cpp.CallHistory;
import org.farkas.source.cpp.EntryWriter;
import org.farkas.source.cpp.EntryWriter.Place;
import org.jspecify.annotations.NullMarked;

/**
 * The lines of one entry. Line markers tell which call a compiler's error is about. Parts of a
 * large entry go into {@link SharedFunctions}.
 */
@NullMarked
final class EntryLines {
  private static final int MANY_OBJECTS = 6;

  private final FunctionInfo function;
  private final SharedFunctions shared;
  private final String unitLine;

  /** Whether the entry is large. Further calls would slow down the proofs for a small one. */
  private final boolean shares;

  /** By the name of a variable, the type of a parameter that takes it. */
  private final Map<String, String> variables = new HashMap<>();

  private StringBuilder out = new StringBuilder();

  /** The id of the call that the last marker names; empty for the whole entry. */
  private String current = "";

  /** Present while the lines go into a shared function. */
  private Optional<Part> part = Optional.empty();

  private record Part(int base, List<Place> places) {}

  EntryLines(FunctionInfo function, CppEntry entry, SharedFunctions shared) {
    this.function = function;
    this.shared = shared;
    this.shares = entry.instances().size() >= MANY_OBJECTS || !CallHistory.of(function).isEmpty();
    this.unitLine =
        "# %d %s".formatted(function.where().line(), EntryText.quoted(function.where().file()));
  }

  /** The entry, after the shared functions that no earlier entry has defined. */
  String finish() {
    return shared.takeDefinitions() + out;
  }

  @SuppressWarnings("AnnotateFormatMethod") // the annotation is no dependency of Farkas
  void line(String format, Object... values) {
    out.append(values.length == 0 ? format : format.formatted(values)).append('\n');
  }

  /** Tells how a shared function takes a variable of the entry. */
  void passes(String variable, String parameterType) {
    variables.put(variable, parameterType);
  }

  String current() {
    return current;
  }

  /** Blames errors in the following lines on a call, or on the whole entry if the id is empty. */
  void mark(String call) {
    current = call;
    String name = function.name() + (call.isEmpty() ? "" : "/" + call);
    if (part.isPresent()) {
      name = SharedFunctions.OWN_NAME + "/" + part.get().places().size();
      part.get().places().add(place());
    }
    line("# 1 \"" + EntryWriter.MARKER + name + "\"");
  }

  /** Writes something under a marker of its own. */
  void marked(String call, Runnable writer) {
    String outer = current;
    mark(call);
    writer.run();
    mark(outer);
  }

  /** Writes a statement that has the line of the unit. */
  void atUnit(String statement) {
    line(part.isPresent() ? SharedFunctions.UNIT_LINE : unitLine);
    line(statement);
    mark(current);
  }

  /** The expression for the id of a call. */
  String id(int call) {
    return part.map(each -> SharedFunctions.BASE + " + " + (call - each.base()))
        .orElse(Integer.toString(call));
  }

  /**
   * Writes statements, or a call of the shared function that has them.
   *
   * @param base the id of their first call
   * @param declares whether they declare a variable themselves
   */
  void statements(int base, Predicate<String> declares, Runnable writer) {
    if (!shares) {
      writer.run();
      return;
    }
    StringBuilder outerText = out;
    Optional<Part> outerPart = part;
    List<Place> places = new ArrayList<>(List.of(place()));
    out = new StringBuilder();
    part = Optional.of(new Part(base, places));
    writer.run();
    String text = out.toString();
    out = outerText;
    part = outerPart;
    // The machine reports a bound in the function at the line of its call.
    atUnit(call(new SharedFunctions.Body("void", text, places, id(base)), declares) + ";");
  }

  /** An expression that makes a call, or a call of the shared function that evaluates it. */
  String expression(CppCall call, String type, String text) {
    if (!shares || !SharedFunctions.hasTemporaries(call)) {
      return text;
    }
    String body = "return (%s)(%s);\n".formatted(type, text);
    return call(new SharedFunctions.Body(type, body, List.of(place()), ""), _ -> false);
  }

  private String call(SharedFunctions.Body body, Predicate<String> declares) {
    return shared.call(
        body,
        name -> Optional.ofNullable(variables.get(name)).filter(_ -> !declares.test(name)),
        unitLine);
  }

  private Place place() {
    return new Place(function.name(), current);
  }
}
