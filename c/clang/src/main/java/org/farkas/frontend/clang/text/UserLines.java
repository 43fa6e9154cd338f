package org.farkas.frontend.clang.text;

import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.base.SourceSpan;
import org.jspecify.annotations.NullMarked;

/**
 * The lines of the user's files in a preprocessor's output. Files have absolute paths.
 *
 * @param inclusions for each file, and each time that it is read, its lines by their numbers
 */
@NullMarked
public record UserLines(Map<Path, List<NavigableMap<Integer, String>>> inclusions) {
  /** Compilers print these differently, and they change no code. */
  private static final Pattern IGNORED =
      Pattern.compile(
          "\\s*(#\\s*pragma(?!\\s+(pack|%s|GCC\\s+%s)).*)?"
              .formatted(CompilerSpecifics.LAYOUT_PRAGMA, CompilerSpecifics.MEANINGFUL_OPTION));

  private static final Pattern BLANKS = Pattern.compile("\\s+");
  private static final Pattern DIRECTIVE = Pattern.compile("(?s)\\s*#(?!\\s*pragma).*");
  private static final Pattern ATTRIBUTE = Pattern.compile("__attribute__\\s*\\(\\(|\\[\\[");

  /** The attributes that change layouts or behaviour. */
  private static final Pattern MEANINGFUL =
      Pattern.compile(
          "packed|aligned|mode|vector_size|cleanup|alias|weak|structor|storage_order|transparent"
              + "|_struct|no_unique_address|assume|hardbool|noinit|persistent|\\bcopy\\b|"
              + CompilerSpecifics.MEANINGFUL_OPTION);

  /** Reads an output with one byte a char. */
  public static UserLines of(String output) {
    Map<Path, List<NavigableMap<Integer, String>>> inclusions = new LinkedHashMap<>();
    Map<String, Path> paths = new HashMap<>();
    Map<Path, Deque<NavigableMap<Integer, String>>> open = new HashMap<>();
    Deque<Path> entered = new ArrayDeque<>();
    NavigableMap<Integer, String> current = null;
    int number = 0;
    for (String line : output.split("\n", -1)) {
      if (current == null && !line.startsWith("# ")) {
        continue; // most lines are those of system headers
      }
      Matcher marker = LineMarkers.PATTERN.matcher(line);
      if (!marker.matches()) {
        if (current != null && !IGNORED.matcher(line).matches()) {
          current.merge(number, line, String::concat);
        }
        number++;
        continue;
      }
      number = LineMarkers.line(marker);
      Path file = paths.computeIfAbsent(marker.group(2), _ -> path(marker));
      String flags = marker.group(3);
      if (flags.contains("2") && !entered.isEmpty()) {
        Optional.ofNullable(open.get(entered.pop())).ifPresent(Deque::poll);
      } else if (flags.contains("1")) {
        entered.push(file);
      }
      Deque<NavigableMap<Integer, String>> own =
          open.computeIfAbsent(file, _ -> new ArrayDeque<>());
      // Within a user's file, gcc also gives flag 3 to what a system header's macro expands to.
      boolean ofUser = !LineMarkers.isSystem(marker) && Files.isRegularFile(file);
      if (ofUser && (own.isEmpty() || flags.contains("1"))) {
        own.push(new TreeMap<>());
        inclusions.computeIfAbsent(file, _ -> new ArrayList<>()).add(own.getFirst());
      }
      current = own.peek();
    }
    // After its first inclusion, a guard leaves a file empty.
    inclusions.values().forEach(each -> each.subList(1, each.size()).removeIf(Map::isEmpty));
    return new UserLines(inclusions);
  }

  private static Path path(MatchResult marker) {
    try {
      return Path.of(LineMarkers.fileName(marker)).toAbsolutePath().normalize();
    } catch (InvalidPathException _) {
      return Path.of(""); // a name in a #line directive
    }
  }

  /** The same without the lines that match. */
  public UserLines without(Predicate<String> unwanted) {
    Map<Path, List<NavigableMap<Integer, String>>> left = new LinkedHashMap<>();
    inclusions.forEach(
        (file, all) -> {
          for (NavigableMap<Integer, String> each : all) {
            NavigableMap<Integer, String> lines = new TreeMap<>(each);
            lines.values().removeIf(unwanted);
            if (!lines.isEmpty()) {
              left.computeIfAbsent(file, _ -> new ArrayList<>()).add(lines);
            }
          }
        });
    return new UserLines(left);
  }

  /** By file and line, the code without blanks, directives and harmless attributes. */
  public Map<Path, NavigableMap<Integer, String>> code() {
    Map<Path, NavigableMap<Integer, String>> code = new LinkedHashMap<>();
    without(DIRECTIVE.asMatchPredicate())
        .inclusions
        .forEach(
            (file, all) -> {
              NavigableMap<Integer, String> lines = new TreeMap<>();
              all.forEach(
                  each -> each.forEach((n, it) -> lines.merge(n, bare(it), String::concat)));
              lines.values().removeIf(String::isEmpty);
              if (!lines.isEmpty()) {
                code.put(file, lines);
              }
            });
    return code;
  }

  /** The places at which the {@link #code} of two outputs of one compiler differs. */
  public List<SourceSpan> differences(UserLines other) {
    Map<Path, NavigableMap<Integer, String>> own = code();
    Map<Path, NavigableMap<Integer, String>> others = other.code();
    Set<Path> files = new LinkedHashSet<>(own.keySet());
    files.addAll(others.keySet());
    List<SourceSpan> places = new ArrayList<>();
    for (Path file : files) {
      Map<Integer, String> one = own.getOrDefault(file, new TreeMap<>());
      Map<Integer, String> two = others.getOrDefault(file, new TreeMap<>());
      if (!String.join("", one.values()).equals(String.join("", two.values()))) {
        Stream.concat(one.keySet().stream(), two.keySet().stream())
            .sorted()
            .distinct()
            .filter(line -> !Objects.equals(one.get(line), two.get(line)))
            .forEach(line -> places.add(new SourceSpan(file.toString(), line, 0)));
      }
    }
    return places;
  }

  private static String bare(String line) {
    StringBuilder out = new StringBuilder();
    Matcher attribute = ATTRIBUTE.matcher(line);
    int at = 0;
    while (at < line.length() && attribute.find(at)) {
      int end =
          attribute.group().equals("[[")
              ? line.indexOf("]]", attribute.end()) + 2
              : SourceLexer.endOfMacroUse(line, attribute.start());
      boolean harmless =
          end > attribute.end() && !MEANINGFUL.matcher(line).region(attribute.start(), end).find();
      out.append(line, at, harmless ? attribute.start() : attribute.end());
      at = harmless ? end : attribute.end();
    }
    return BLANKS.matcher(out.append(line, at, line.length())).replaceAll("");
  }
}
