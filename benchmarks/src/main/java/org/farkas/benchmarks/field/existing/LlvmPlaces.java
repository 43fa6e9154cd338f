package org.farkas.benchmarks.field.existing;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.benchmarks.field.SourceText;
import org.jspecify.annotations.NullMarked;

/**
 * What llvm-cov reports for the branches and MC/DC records of a file. Each expansion of a macro is
 * a numbered file to it, and file 0 holds the function.
 */
@NullMarked
final class LlvmPlaces {
  // The columns of a region, a branch and an MC/DC record in the output of llvm-cov export.
  private static final int REGION_FILE = 5;
  private static final int EXPANDED_FILE = 6;
  private static final int REGION_KIND = 7;
  private static final int TRUE_COUNT = 4;
  private static final int FALSE_COUNT = 5;
  private static final int BRANCH_FILE = 6;
  private static final int PAIRS = 6;

  private static final int EXPANSION = 1;
  private static final int SKIPPED = 2;
  private static final Pattern LABEL = Pattern.compile("(case|default)\\b");
  private static final Pattern SWITCH = Pattern.compile("\\bswitch[\\s\\\\]*\\(\\s*\\z");
  private static final Pattern CASE = Pattern.compile("\\bcase\\s+\\z");
  private static final int KEYWORD_CHARACTERS = 40;

  /** What an outcome is made by. */
  enum Origin {
    PROJECT,
    /** The second outcome that llvm-cov gives a switch label: another label is taken. */
    OTHER_LABEL,
    /** Clang gives an empty region to what a system header spells. */
    SYSTEM_MACRO
  }

  /** Whether each outcome is covered in any instance of its function. */
  private final Map<Origin, Outcomes> outcomes = new EnumMap<>(Origin.class);

  /** The places that the programs have more than once, in templates or in other configurations. */
  final Set<Place> repeated = new HashSet<>();

  private final MacroSites macros;

  private final SourceText source;
  private final Map<String, SourceText> texts = new HashMap<>();
  private final BitSet compiled = new BitSet();

  /** By its start, the end of each function with a macro whose use clang has not recorded. */
  private final NavigableMap<Integer, Integer> unplaced = new TreeMap<>();

  LlvmPlaces(SourceText source, List<JsonNode> functions) throws IOException {
    this.source = source;
    this.macros = new MacroSites(source);
    functions.forEach(this::readRegions);
    // The functions that one macro defines share its places, but are no instances of each other.
    Map<String, Map<Origin, Outcomes>> groups = new TreeMap<>();
    for (JsonNode function : functions) {
      boolean ofMacro = macros.addFunction(start(source, function.at("/regions/0")));
      String name =
          function.path("name").asText().replaceFirst(".*[:;]", ""); // FILE:NAME if static
      Map<Origin, Outcomes> group =
          groups.computeIfAbsent(ofMacro ? name : "", _ -> new EnumMap<>(Origin.class));
      Map<Origin, Outcomes> own = new EnumMap<>(Origin.class);
      for (JsonNode branch : function.path("branches")) {
        readBranch(function, branch, own);
      }
      readDecisions(function, own);
      Set<Place> known = of(group, Origin.PROJECT).places();
      of(own, Origin.PROJECT).places().stream().filter(known::contains).forEach(repeated::add);
      own.forEach((origin, instance) -> of(group, origin).unite(instance));
    }
    groups.values().forEach(group -> group.forEach((origin, each) -> madeBy(origin).addAll(each)));
  }

  Outcomes madeBy(Origin origin) {
    return of(outcomes, origin);
  }

  /** Whether a test program has the code at this place. */
  boolean isCompiled(Place place) {
    return compiled.get(place.offset());
  }

  /** Whether the outcomes at a place come from macros, and so have no reliable order. */
  boolean isPooled(Place place) {
    return macros.isSite(place) || unplaced.containsKey(place.offset());
  }

  /** Returns the place at which outcomes of Farkas are compared. */
  Place counterpart(Place place) {
    Place site = macros.site(place);
    Map.Entry<Integer, Integer> function = unplaced.floorEntry(site.offset());
    if (function == null || site.offset() >= function.getValue() || has(site)) {
      return site;
    }
    Place pool = new Place(function.getKey(), place.kind());
    return has(pool) ? pool : site;
  }

  private boolean has(Place place) {
    return outcomes.values().stream().anyMatch(each -> each.places().contains(place));
  }

  private void readRegions(JsonNode function) {
    BitSet code = new BitSet();
    BitSet skipped = new BitSet();
    for (JsonNode region : function.path("regions")) {
      if (region.path(REGION_FILE).asInt() == 0) {
        int start = start(source, region);

        int kind = region.path(REGION_KIND).asInt();
        (kind == SKIPPED ? skipped : code).set(start, Math.max(start, end(region)));
        if (kind == EXPANSION) {
          macros.addUse(start);
        }
      }
    }
    code.andNot(skipped);
    compiled.or(code);
  }

  private void readBranch(JsonNode function, JsonNode branch, Map<Origin, Outcomes> own)
      throws IOException {
    int file = branch.path(BRANCH_FILE).asInt();
    SourceText spelling = file == 0 ? source : text(function.path("filenames").path(file).asText());
    int spelled = start(spelling, branch);
    int start = file == 0 ? spelled : use(function, file);
    List<Boolean> taken =
        List.of(branch.path(TRUE_COUNT).asLong() > 0, branch.path(FALSE_COUNT).asLong() > 0);
    // A macro after `case` may hold more labels. An implicit default is the operand of its switch.
    if (isLabel(spelling, spelled)
        || follows(CASE, source, start)
        || follows(SWITCH, spelling, spelled)
        || (follows(SWITCH, source, start) && isWholeMacro(branch, function))) {
      Place place = macros.site(Place.at(source, start, Place.Kind.LABEL));
      of(own, Origin.PROJECT).add(place, taken.subList(0, 1));
      of(own, Origin.OTHER_LABEL).add(place, taken.subList(1, 2));
    } else {
      Place place = Place.at(source, start, Place.Kind.CONDITION);
      of(own, origin(branch))
          .add(macros.site(place), place.isNegatedFrom(source, start) ? taken.reversed() : taken);
    }
  }

  private static boolean isLabel(SourceText text, int offset) {
    return LABEL.matcher(text.text()).region(offset, text.text().length()).lookingAt();
  }

  private static boolean follows(Pattern keyword, SourceText text, int offset) {
    return keyword
        .matcher(text.text())
        .region(Math.max(0, offset - KEYWORD_CHARACTERS), offset)
        .find();
  }

  /** Whether a branch is all that a macro in the function's own text expands to. */
  private static boolean isWholeMacro(JsonNode branch, JsonNode function) {
    int file = branch.path(BRANCH_FILE).asInt();
    List<JsonNode> regions = function.path("regions").valueStream().toList();
    return regions.stream()
            .anyMatch(
                each ->
                    each.path(EXPANDED_FILE).asInt() == file && each.path(REGION_FILE).asInt() == 0)
        && regions.stream()
            .filter(each -> each.path(REGION_FILE).asInt() == file)
            .allMatch(each -> isWithin(each, branch));
  }

  /** A record does not name its file. Records of the same text are in the order of their files. */
  private void readDecisions(JsonNode function, Map<Origin, Outcomes> own) {
    Map<List<Long>, Integer> seen = new HashMap<>();
    for (JsonNode record : function.path("mcdc_records")) {
      int earlier =
          seen.merge(List.of(position(record, 0), position(record, 2)), 1, Integer::sum) - 1;
      List<Integer> files = filesWithConditionsIn(record, function);
      int file = files.isEmpty() ? 0 : files.get(Math.min(earlier, files.size() - 1));
      int start = file == 0 ? start(source, record) : use(function, file);
      of(own, origin(record))
          .add(
              macros.site(Place.at(source, start, Place.Kind.DECISION)),
              record.path(PAIRS).valueStream().map(JsonNode::asBoolean).toList());
    }
  }

  private static List<Integer> filesWithConditionsIn(JsonNode record, JsonNode function) {
    Stream<Integer> branches =
        function
            .path("branches")
            .valueStream()
            .filter(each -> isWithin(each, record))
            .map(each -> each.path(BRANCH_FILE).asInt());
    Stream<Integer> expansions =
        function
            .path("regions")
            .valueStream()
            .filter(each -> each.path(REGION_KIND).asInt() == EXPANSION && isWithin(each, record))
            .map(each -> each.path(REGION_FILE).asInt());
    return Stream.concat(branches, expansions).distinct().sorted().toList();
  }

  private static Origin origin(JsonNode range) {
    return position(range, 0) == position(range, 2) ? Origin.SYSTEM_MACRO : Origin.PROJECT;
  }

  private static boolean isWithin(JsonNode inner, JsonNode outer) {
    return position(outer, 0) <= position(inner, 0) && position(inner, 2) <= position(outer, 2);
  }

  private static long position(JsonNode range, int index) {
    return (range.path(index).asLong() << 32) + range.path(index + 1).asLong();
  }

  /**
   * Returns the offset at which the outermost macro of an expansion is used. Clang omits the use of
   * some macros that end with another macro; their offset is that of the function.
   */
  private int use(JsonNode function, int file) {
    for (JsonNode region : function.path("regions")) {
      if (region.path(REGION_KIND).asInt() == EXPANSION
          && region.path(EXPANDED_FILE).asInt() == file) {
        int outer = region.path(REGION_FILE).asInt();
        return outer == 0 ? start(source, region) : use(function, outer);
      }
    }
    JsonNode body = function.at("/regions/0");
    unplaced.put(start(source, body), end(body));
    return start(source, body);
  }

  private SourceText text(String file) throws IOException {
    SourceText text = texts.get(file);
    if (text == null) {
      text = SourceText.read(Path.of(file));
      texts.put(file, text);
    }
    return text;
  }

  private static Outcomes of(Map<Origin, Outcomes> all, Origin origin) {
    return all.computeIfAbsent(origin, _ -> new Outcomes());
  }

  private int end(JsonNode range) {
    return source.offset(range.path(2).asInt(), range.path(3).asInt());
  }

  private static int start(SourceText text, JsonNode range) {
    return text.offset(range.path(0).asInt(), range.path(1).asInt());
  }
}
