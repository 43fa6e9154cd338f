package org.farkas.frontend.clang.text;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Makes of clang's preprocessor output ({@code -E -dD -fkeep-system-includes}) a text that gcc and
 * clang both compile to what the original meant.
 *
 * <p>The {@code #include} lines of system headers stay, so those headers must see the user's macros
 * as they were there ({@code _GNU_SOURCE}, {@code NDEBUG}): the user's {@code #define} lines stay
 * up to the last place that needs them. What is expanded must not be expanded again: a macro that
 * names itself ({@code sa_handler} of {@code <signal.h>}) would be. The caller finds such names by
 * parsing the text, and asks again with them as {@code conflicts}.
 */
public final class PreprocessedText {
  private static final String KEPT_INCLUDE = " /* clang -E -fkeep-system-includes */";
  private static final Pattern MACRO = Pattern.compile("#(define|undef) ([\\w$]+).*");
  private static final Pattern OWN_NAME = Pattern.compile("(?m)^#define (\\w++) \\1$");
  private static final Pattern IDENTIFIER = Pattern.compile("[A-Za-z_$][\\w$]*");

  private final Set<String> conflicts;
  private final StringBuilder out = new StringBuilder();

  private PreprocessedText(Set<String> conflicts) {
    this.conflicts = conflicts;
  }

  /**
   * Cleans the preprocessor's output.
   *
   * @param raw the output, one byte a char
   * @param conflicts names that the text must not take for macros
   */
  public static String of(String raw, Set<String> conflicts) {
    return new PreprocessedText(conflicts).clean(userLines(raw));
  }

  /**
   * The macros that stand for their own names, as {@code stderr} does, and that the output names.
   *
   * @param definitions those of all macros, one on each line
   */
  public static Set<String> likelyConflicts(String raw, String definitions) {
    Set<String> names =
        OWN_NAME.matcher(definitions).results().map(it -> it.group(1)).collect(Collectors.toSet());
    return userLines(raw).stream()
        .filter(line -> !line.startsWith("#"))
        .flatMap(line -> IDENTIFIER.matcher(line).results())
        .map(MatchResult::group)
        .filter(names::contains)
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  /** The user's {@code #define} and {@code #undef} lines in the preprocessor's output. */
  public static String macros(String raw) {
    return userLines(raw).stream()
        .filter(MACRO.asMatchPredicate())
        .map(line -> line + "\n")
        .collect(Collectors.joining());
  }

  /** The lines, with everything from {@code <built-in>} and {@code <command line>} left out. */
  private static List<String> userLines(String raw) {
    List<String> lines = new ArrayList<>();
    boolean user = true;
    for (String line : raw.split("\n", -1)) {
      Matcher marker = LineMarkers.PATTERN.matcher(line);
      if (marker.matches()) {
        user = !marker.group(2).startsWith("<");
      }
      if (user || line.endsWith(KEPT_INCLUDE)) { // also a system header of -include

        lines.add(line);
      }
    }
    return lines;
  }

  private String clean(List<String> lines) {
    int lastUse = lastUseOfMacros(lines);
    Set<String> live = new LinkedHashSet<>();
    undefine(conflicts);
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i);
      Matcher macro = MACRO.matcher(line);
      if (macro.matches()) {
        macro(line, macro, i < lastUse, live);
      } else if (line.endsWith(KEPT_INCLUDE)) {
        append(line.substring(0, line.length() - KEPT_INCLUDE.length()));
        undefine(conflicts);
      } else {
        append(withoutReturnFlag(line));
      }
      if (i == lastUse) {
        undefine(live);
        remark(lines, i);
      }
    }
    out.setLength(out.length() - 1); // split() made an empty line of what follows the last newline
    return out.toString();
  }

  private void macro(String line, Matcher macro, boolean used, Set<String> live) {
    String name = macro.group(2);
    if (macro.group(1).equals("undef")) {
      live.remove(name);
      append(line);
    } else if (used && !conflicts.contains(name)) {
      live.add(name);
      append(line);
    } else {
      append("");
    }
  }

  /** Index of the last line that looks at the user's macros, -1 if none does. */
  private static int lastUseOfMacros(List<String> lines) {
    int last = -1;
    Set<String> defined = new LinkedHashSet<>();
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i);
      Matcher macro = MACRO.matcher(line);
      if (macro.matches()) {
        defined.add(macro.group(2));
      } else if (line.endsWith(KEPT_INCLUDE)
          || line.startsWith("#pragma") && mentions(line, defined)) {
        last = i;
      }
    }
    return last;
  }

  /** Clang expands no macros in pragmas while it preprocesses. */
  private static boolean mentions(String line, Set<String> names) {
    return IDENTIFIER.matcher(line).results().anyMatch(r -> names.contains(r.group()));
  }

  private void undefine(Set<String> names) {
    names.forEach(name -> append("#undef " + name));
  }

  /** After inserted lines: where the next line of the user's text comes from. */
  private void remark(List<String> lines, int index) {
    int count = 0;
    for (int i = index; i >= 0; i--) {
      if (LineMarkers.PATTERN.matcher(lines.get(i)).matches()) {
        String[] parts = lines.get(i).split(" ", 3);
        append(withoutReturnFlag("# " + (Long.parseLong(parts[1]) + count) + " " + parts[2]));
        return;
      }
      count++;
    }
  }

  /** Clang rejects the flag 2 ("back from an included file") where the include has gone. */
  private static String withoutReturnFlag(String line) {
    Matcher marker = LineMarkers.PATTERN.matcher(line);
    if (!marker.matches() || !marker.group(3).contains(" 2")) {
      return line;
    }
    return line.substring(0, marker.start(3)) + marker.group(3).replace(" 2", "");
  }

  private void append(String line) {
    out.append(line).append('\n');
  }
}
