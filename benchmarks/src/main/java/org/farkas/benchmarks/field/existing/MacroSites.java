package org.farkas.benchmarks.field.existing;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.farkas.benchmarks.field.SourceText;
import org.jspecify.annotations.NullMarked;

/**
 * Gives all outcomes of a macro one place, because the tools locate them differently. It is the
 * macro's use, or its definition if the macro defines functions.
 */
@NullMarked
final class MacroSites {
  private static final Pattern DEFINITION =
      Pattern.compile("(?m)^[ \\t]*#[ \\t]*define[ \\t]+(\\w+)(?:\\\\\\r?\\n|[^\\n])*+");
  private static final Pattern NAME = Pattern.compile("\\w+");

  private final String text;
  private final List<MatchResult> tokens;
  private final List<MatchResult> definitions;

  /** The end of each site, by its start. */
  private final NavigableMap<Integer, Integer> ends = new TreeMap<>();

  /** The start of each macro that defines functions, by its name. */
  private final Map<String, Integer> defining = new HashMap<>();

  MacroSites(SourceText source) {
    this.text = source.text();
    this.tokens = source.tokens();
    this.definitions = DEFINITION.matcher(text).results().toList();
  }

  /** Notes where a function starts, and returns whether a macro defines it. */
  boolean addFunction(int start) {
    Optional<MatchResult> definition = definitionAt(start);
    definition.ifPresent(
        each -> {
          ends.put(each.start(), each.end());
          defining.put(each.group(1), each.start());
        });
    return definition.isPresent();
  }

  /** Notes the use of a macro, with the arguments that follow its name. */
  void addUse(int name) {
    if (!ends.containsKey(name) && definitionAt(name).isEmpty()) {
      ends.put(name, endOfUse(name));
    }
  }

  boolean isSite(Place place) {
    return ends.containsKey(place.offset());
  }

  Place site(Place place) {
    Map.Entry<Integer, Integer> site = ends.floorEntry(place.offset());
    if (site != null && place.offset() < site.getValue()) {
      return new Place(site.getKey(), place.kind());
    }
    Matcher name = NAME.matcher(text).region(place.offset(), text.length());
    return name.lookingAt()
        ? new Place(defining.getOrDefault(name.group(), place.offset()), place.kind())
        : place;
  }

  private Optional<MatchResult> definitionAt(int offset) {
    return definitions.stream()
        .filter(each -> each.start() <= offset && offset < each.end())
        .findFirst();
  }

  private int endOfUse(int name) {
    int depth = 0;
    int end = name + 1;
    for (MatchResult token : tokens) {
      if (token.start() > name) {
        if (depth == 0 && (end > name + 1 || !token.group().equals("("))) {
          break;
        }
        depth += token.group().equals("(") ? 1 : token.group().equals(")") ? -1 : 0;
        end = token.end();
      }
    }
    return end;
  }
}
