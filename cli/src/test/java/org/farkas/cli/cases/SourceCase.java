package org.farkas.cli.cases;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.farkas.testing.Tier;

/**
 * A source file with its options and expected verdicts in comments. See "Cases" in
 * docs/internals/development.md.
 *
 * @param options those of {@code generate}
 * @param gaps the targets that are not covered, as {@code open in UNIT: TEXT OUTCOME}
 * @param commands those that must succeed on its output
 */
record SourceCase(
    Path file, List<String> options, Tier tier, List<String> gaps, List<String> commands) {
  private static final Pattern DIRECTIVE =
      Pattern.compile("(?m)// ((open|infeasible) in \\S+|[a-z]+): (.+)$");

  static SourceCase read(Path file) {
    try {
      return parse(file, Files.readString(file));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static SourceCase parse(Path file, String text) {
    String strengthen = "off";
    Tier tier = Tier.FAST;
    List<String> options = new ArrayList<>();
    List<String> gaps = new ArrayList<>();
    List<String> commands = new ArrayList<>();
    for (MatchResult each : DIRECTIVE.matcher(text).results().toList()) {
      String value = each.group(3).strip();
      switch (each.group(2) == null ? each.group(1) : "") {
        case "" -> gaps.add(each.group(1) + ": " + value);
        case "options" -> options.addAll(List.of(value.split(" +", -1)));
        case "strengthen" -> strengthen = value;
        case "tier" -> tier = Tier.valueOf(value.toUpperCase(Locale.ROOT));
        case "then" -> commands.add(value);
        default -> throw new IllegalArgumentException(file + ": unknown " + each.group());
      }
    }
    options.addFirst("--strengthen=" + strengthen);
    return new SourceCase(file, options, tier, gaps, commands);
  }

  boolean isJava() {
    return file.toString().endsWith(".java.txt");
  }

  /** The file's name without its suffixes. For Java, it is that of the class. */
  String name() {
    return file.getFileName().toString().replaceFirst("\\..*", "");
  }

  @Override
  public String toString() {
    return file.getParent().getFileName() + "/" + name();
  }
}
