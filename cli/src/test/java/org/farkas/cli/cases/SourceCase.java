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
 * @param gaps the targets that are not covered, as {@code open in UNIT: TEXT OUTCOME}
 * @param commands those that must succeed on its output
 */
record SourceCase(Path file, Run run, Tier tier, List<String> gaps, List<String> commands) {
  private static final Pattern DIRECTIVE =
      Pattern.compile("(?m)// ((open|infeasible) in \\S+|[a-z]+): (.+)$");

  /** The last stage that runs. */
  enum Stage {
    VERDICTS,
    SUITE,
    MUTANTS
  }

  /** What must be equal for cases to share a run. */
  record Run(boolean java, List<String> options, Stage stage) {}

  static SourceCase read(Path file) {
    try {
      return parse(file, Files.readString(file));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static SourceCase parse(Path file, String text) {
    boolean java = file.toString().endsWith(".java.txt");
    // Only the trial of its suite gives a Java class its verdicts.
    Stage stage = java ? Stage.SUITE : Stage.VERDICTS;
    Tier tier = Tier.FAST;
    List<String> options = new ArrayList<>();
    List<String> gaps = new ArrayList<>();
    List<String> commands = new ArrayList<>();
    for (MatchResult each : DIRECTIVE.matcher(text).results().toList()) {
      String value = each.group(3).strip();
      switch (each.group(2) == null ? each.group(1) : "") {
        case "" -> gaps.add(each.group(1) + ": " + value);
        case "options" -> options.addAll(List.of(value.split(" +", -1)));
        case "stage" -> stage = Stage.valueOf(value.toUpperCase(Locale.ROOT));
        case "tier" -> tier = Tier.valueOf(value.toUpperCase(Locale.ROOT));
        case "then" -> commands.add(value);
        default -> throw new IllegalArgumentException(file + ": unknown " + each.group());
      }
    }
    return new SourceCase(file, new Run(java, options, stage), tier, gaps, commands);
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
