package org.farkas.frontend.clang.driver;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Reads the rules for make in which gcc and clang name the files that they have read. */
@NullMarked
public final class MakeRules {
  /** A backslash escapes a blank. */
  private static final Pattern WORD = Pattern.compile("(?:\\\\.|[^\\s\\\\])++");

  private MakeRules() {}

  /** The files that the rules depend on. */
  public static List<String> prerequisites(String rules) {
    return WORD.matcher(rules)
        .results()
        .map(MatchResult::group)
        .filter(word -> !word.endsWith(":"))
        .map(word -> word.replaceAll("\\\\([ #])", "$1").replace("$$", "$"))
        .toList();
  }
}
