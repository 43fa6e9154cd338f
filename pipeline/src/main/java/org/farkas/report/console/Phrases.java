package org.farkas.report.console;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.farkas.model.Assumption;

/** Words that several parts of a summary use. */
public final class Phrases {
  private Phrases() {}

  static String joined(String claim, List<Assumption> assumptions) {
    return assumptions.isEmpty() ? claim : claim + ". " + assuming(assumptions);
  }

  static String assuming(List<Assumption> assumptions) {
    return "Assumes: " + numbered(assumptions) + ".";
  }

  /** One assumption as it is, or several as {@code (1) first; (2) second}. */
  static String numbered(List<Assumption> assumptions) {
    List<String> texts = assumptions.stream().map(Assumption::shown).distinct().toList();
    return texts.size() == 1
        ? texts.getFirst()
        : IntStream.range(0, texts.size())
            .mapToObj(i -> "(%d) %s".formatted(i + 1, texts.get(i)))
            .collect(Collectors.joining("; "));
  }

  public static String count(long number, String one, String several) {
    return number + " " + (number == 1 ? one : several);
  }

  public static String count(long number, String noun) {
    return number + " " + noun + (number == 1 ? "" : "s");
  }
}
