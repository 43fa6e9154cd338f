package org.farkas.certificate.legacy;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.farkas.base.ContentHash;
import org.farkas.base.Resources;
import org.farkas.source.CppArgument;
import org.farkas.source.CppCall;
import org.farkas.source.CppEntry;
import org.farkas.source.FunctionInfo;
import org.farkas.source.cpp.EntryWriter;
import org.jspecify.annotations.NullMarked;

/**
 * The functions that the entries of a file share. The entries of a class build the same objects
 * with the same calls, and that text would take most of the time to compile. A function's name is a
 * hash of its text, so an entry does not depend on the others.
 */
@NullMarked
final class SharedFunctions implements EntryWriter {
  /** In a body, it stands for the function's name. */
  static final String OWN_NAME = "__farkas_own_name";

  /** In a body, it stands for the line marker of the unit. */
  static final String UNIT_LINE = "#__farkas_unit_line";

  /** The parameter with the id from which a body counts its calls. */
  static final String BASE = "__farkas_base";

  /** Statements only pass variables on, and these checks would triple their size. */
  private static final String UNCHECKED =
      """
      __attribute__((no_sanitize("address", "null", "alignment", "pointer-overflow", \
      "array-bounds", "shift", "signed-integer-overflow"))) \
      """;

  /** What an entry declares: a variable, a member of one, or the storage of an object. */
  private static final Pattern VARIABLE =
      Pattern.compile(
          "__farkas_(?:(?:argument|row|object|self|owner)\\d+\\b|out\\.\\w+|guard_\\w+\\.built)"
              + "|\\(void \\*\\)&\\w+_\\d+\\b");

  /** By a function's name, the places that its line markers stand for in each entry. */
  private final Map<String, List<List<Place>>> users = new HashMap<>();

  private final StringBuilder pending = new StringBuilder();

  /**
   * Statements of an entry.
   *
   * @param places what its line markers stand for; they name their index in this list
   * @param base the value of {@link #BASE}; empty if the text returns an expression
   */
  record Body(String resultType, String text, List<Place> places, String base) {}

  @Override
  public String prelude() {
    return Resources.text(SharedFunctions.class, "guards.cpp");
  }

  @Override
  public String write(FunctionInfo function, CppEntry entry) {
    return EntryText.of(function, entry, this);
  }

  @Override
  public List<Place> blamedFor(Place marker) {
    List<List<Place>> all = users.get(marker.entry());
    if (all == null) {
      return List.of(marker);
    }
    // A bad type of a parameter is reported again where an entry declares the variable.
    return marker.call().isEmpty()
        ? List.of()
        : all.stream().map(each -> each.get(Integer.parseInt(marker.call()))).distinct().toList();
  }

  /** Whether a call builds temporary objects for its arguments, which needs much code. */
  static boolean hasTemporaries(CppCall call) {
    return call.arguments().stream()
        .anyMatch(
            each ->
                switch (each) {
                  case CppArgument.Instance it -> !it.passing().owner().isEmpty();
                  case CppArgument.Text _,
                      CppArgument.Listed _,
                      CppArgument.Composite _,
                      CppArgument.Callback _ ->
                      true;
                  default -> false;
                });
  }

  /**
   * The call of the function with a body.
   *
   * @param types the type of the parameter that takes a variable; empty if the body declares it
   */
  String call(Body body, Function<String, Optional<String>> types, String unitLine) {
    Map<String, String> names = new LinkedHashMap<>();
    String text =
        VARIABLE
            .matcher(body.text())
            .replaceAll(it -> names.computeIfAbsent(it.group(), _ -> "__farkas_" + names.size()));
    StringJoiner parameters = new StringJoiner(", ", "(", ")");
    StringJoiner arguments = new StringJoiner(", ", "(", ")");
    if (!body.base().isEmpty()) {
      parameters.add("int " + BASE);
      arguments.add(body.base());
    }
    names.forEach(
        (variable, own) ->
            types
                .apply(variable)
                .ifPresent(
                    type -> {
                      parameters.add(type + " " + own);
                      arguments.add(variable);
                    }));
    String rest =
        parameters + " {\n# 1 \"" + EntryWriter.MARKER + OWN_NAME + "/0\"\n" + text + "}\n";
    String hash = new ContentHash().add(body.resultType()).add(rest).toString();
    String name = "__farkas_shared_" + hash.substring(0, 16);
    if (!users.containsKey(name)) {
      pending.append("# 1 \"" + EntryWriter.MARKER + name + "\"\n");
      pending.append(body.base().isEmpty() ? "" : UNCHECKED);
      pending.append("static " + body.resultType() + " " + name);
      pending.append(rest.replace(OWN_NAME, name).replace(UNIT_LINE, unitLine));
    }
    users.computeIfAbsent(name, _ -> new ArrayList<>()).add(body.places());
    return name + arguments;
  }

  /** The definitions that are new since the last call of this method. */
  String takeDefinitions() {
    String text = pending.toString();
    pending.setLength(0);
    return text;
  }
}
