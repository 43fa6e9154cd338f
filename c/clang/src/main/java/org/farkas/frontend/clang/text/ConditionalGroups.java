package org.farkas.frontend.clang.text;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.base.text.CLexer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The groups of lines that {@code #if}, {@code #elif} and {@code #else} control in one file. */
@NullMarked
public final class ConditionalGroups {

  private static final Pattern CONDITIONAL =
      Pattern.compile("(?md)^[ \\t]*+#[ \\t]*+((?:el)?if(?:n?def)?|else|endif)\\b.*");

  private static final Pattern LINE_DIRECTIVE =
      Pattern.compile("(?md)^[ \\t]*+#[ \\t]*+(line\\b|\\d)");

  private static final Pattern ERROR = Pattern.compile("(?md)^[ \\t]*+#[ \\t]*+error\\b");

  /** A use of gcc's version as a number. */
  private static final Pattern VERSION =
      Pattern.compile(
          "(?=__GNU)(?<!\\b(?:defined?|undef)[ \\t(]{1,9})\\b__GNU(C(_MINOR|_PATCHLEVEL)?|G)__\\b");

  private final String text;

  /** The text with blanks in place of comments, literals and line splices. */
  private final String masked;

  private final List<Group> groups = new ArrayList<>();

  /** The lines after one directive, up to the next of its conditional. */
  public static final class Group {
    private final int start;
    private final int end;
    private final int line;
    private final @Nullable Group parent;

    /** All groups of its conditional. */
    private final List<Group> siblings;

    private int endLine = Integer.MAX_VALUE;

    private Group(int start, int end, int line, @Nullable Group parent, List<Group> siblings) {
      this.start = start;
      this.end = end;
      this.line = line;
      this.parent = parent;
      this.siblings = siblings;
    }

    /** The line of its directive. */
    public int line() {
      return line;
    }

    /** The line of the directive that ends it. */
    public int endLine() {
      return endLine;
    }

    /** Whether some of these lines are its own. */
    public boolean isIn(NavigableMap<Integer, String> lines) {
      return !lines.subMap(line, false, endLine, false).isEmpty();
    }

    /** Whether a preprocessor that has kept these lines has evaluated its conditional. */
    public boolean isReachedIn(NavigableMap<Integer, String> lines) {
      return parent == null || parent.isIn(lines);
    }

    /** The group around it. */
    public Optional<Group> parent() {
      return Optional.ofNullable(parent);
    }

    /** The groups of its conditional that precede it. */
    public List<Group> before() {
      return siblings.subList(0, siblings.indexOf(this));
    }
  }

  /** Scans a text with one byte a char. */
  public ConditionalGroups(String text) {
    this.text = text;
    this.masked = CLexer.masked(text);
    Deque<Group> open = new ArrayDeque<>();
    int line = 1;
    int counted = 0;
    for (Matcher found = CONDITIONAL.matcher(masked); found.find(); ) {
      line += (int) text.substring(counted, found.start(1)).chars().filter(c -> c == '\n').count();
      counted = found.start(1);
      Group closed = found.group(1).startsWith("if") ? null : open.poll();
      if (closed != null) {
        closed.endLine = line;
      }
      if (!found.group(1).equals("endif")) {
        List<Group> siblings = closed == null ? new ArrayList<>() : closed.siblings;
        open.push(new Group(found.start(1), found.end(), line, open.peek(), siblings));
        siblings.add(open.getFirst());
        groups.add(open.getFirst());
      }
    }
  }

  public List<Group> all() {
    return groups;
  }

  /** The directive of a group, after the earlier ones of its conditional. */
  public String condition(Group group) {
    return Stream.concat(group.before().stream(), Stream.of(group))
        .map(it -> "#" + masked.substring(it.start, it.end).strip().replaceAll("\\s+", " "))
        .collect(Collectors.joining(" "));
  }

  /** The innermost group around each {@code #error}. */
  public List<Group> withErrors() {
    return ERROR
        .matcher(masked)
        .results()
        .map(it -> 1 + text.substring(0, it.end()).chars().filter(c -> c == '\n').count())
        .flatMap(
            line ->
                groups.reversed().stream()
                    .filter(each -> each.line < line && line < each.endLine)
                    .limit(1))
        .toList();
  }

  /** Whether a preprocessor's line numbers are those of the text. */
  public boolean hasOwnNumbers() {
    return !LINE_DIRECTIVE.matcher(masked).find();
  }

  /** Whether it uses gcc's version outside conditions. */
  public boolean usesVersion() {
    return versions().findAny().isPresent();
  }

  private Stream<MatchResult> versions() {
    if (!masked.contains("__GNU")) {
      return Stream.empty();
    }
    return VERSION
        .matcher(masked)
        .results()
        .filter(
            it ->
                groups.stream().noneMatch(each -> each.start < it.start() && it.end() <= each.end));
  }

  /**
   * The text with constant conditions for some groups, and with numbers for gcc's version. Every
   * line keeps its number, and code keeps its columns.
   */
  public String decided(Map<Group, Boolean> taken, Map<String, String> macros) {
    StringBuilder out = new StringBuilder(text);
    versions()
        .filter(each -> macros.containsKey(each.group()))
        .forEach(
            each ->
                out.replace(
                    each.start(),
                    each.end(),
                    ("%-" + each.group().length() + "s").formatted(macros.get(each.group()))));
    for (Group each : groups.reversed()) {
      if (taken.containsKey(each)) {
        out.replace(
            each.start,
            each.end,
            (each.before().isEmpty() ? "if " : "elif ")
                + (taken.get(each) ? "1" : "0")
                + text.substring(each.start, each.end).replaceAll("[^\\n]+", ""));
      }
    }
    return out.toString();
  }
}
