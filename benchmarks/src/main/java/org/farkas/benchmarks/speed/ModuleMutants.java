package org.farkas.benchmarks.speed;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.farkas.benchmarks.Measured;
import org.jspecify.annotations.NullMarked;

/** Tries a delivered suite on mutants of the output of {@code module.py}, without Farkas. */
@NullMarked
final class ModuleMutants {
  private static final int SAMPLE = 150;
  private static final Pattern STATEMENT = Pattern.compile("(if \\(|return )[^;]*;");
  private static final Pattern TOKEN =
      Pattern.compile("(?<= )([<>&+]|==|&&|\\|\\|)(?= )|\\b\\d+\\b");
  private static final Map<String, String> OPERATORS =
      Map.of("<", "<=", ">", ">=", "&", "|", "+", "-", "==", "!=", "&&", "||", "||", "&&");
  private static final String SWITCH =
      """
      #include <stdlib.h>
      int chosen_mutant;
      __attribute__((constructor)) static void choose(void) { chosen_mutant = atoi(getenv("MUTANT")); }
      """;

  /** A changed copy of the statement that starts at an offset. */
  private record Change(int offset, String statement) {}

  private ModuleMutants() {}

  /** How many of a fixed sample make the suite fail, as in "140 of 150". */
  static String killed(Path source, Path suite) throws IOException, InterruptedException {
    String text = Files.readString(source);
    List<Change> sample = sample(text);
    StringBuilder schema = new StringBuilder(text);
    for (int i = sample.size() - 1; i >= 0; i--) {
      schema.insert(
          sample.get(i).offset(),
          "if (chosen_mutant == %d) { %s } else ".formatted(i, sample.get(i).statement()));
    }
    Path folder = source.resolveSibling("");
    String program = folder.resolve("mutants").toString();
    Path chooser = Files.writeString(folder.resolve("switch.c"), SWITCH);
    Files.writeString(source, "extern int chosen_mutant;\n" + schema); // the suite includes it
    try {
      Measured.timed(
              List.of(
                  "gcc", "-w", "-O0", suite.toString(), chooser.toString(), "-lm", "-o", program),
              folder)
          .decided();
    } finally {
      Files.writeString(source, text);
    }
    Measured.timed(List.of("env", "MUTANT=-1", program), folder).decided();
    int killed = 0;
    for (int i = 0; i < sample.size(); i++) {
      killed += Measured.timed(List.of("env", "MUTANT=" + i, program), folder).exit() == 0 ? 0 : 1;
    }
    return killed + " of " + sample.size();
  }

  /** Each mutant has another operator, or a number that is greater by one. */
  private static List<Change> sample(String text) {
    List<Change> all = new ArrayList<>();
    for (MatchResult statement : STATEMENT.matcher(text).results().toList()) {
      for (MatchResult token : TOKEN.matcher(statement.group()).results().toList()) {
        String other =
            Optional.ofNullable(OPERATORS.get(token.group()))
                .orElseGet(() -> String.valueOf(Long.parseLong(token.group()) + 1));
        all.add(
            new Change(
                statement.start(),
                new StringBuilder(statement.group())
                    .replace(token.start(), token.end(), other)
                    .toString()));
      }
    }
    Collections.shuffle(all, new Random(1));
    return all.stream().limit(SAMPLE).sorted(Comparator.comparingInt(Change::offset)).toList();
  }
}
