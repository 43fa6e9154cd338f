package org.farkas.job.project;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.farkas.report.ModuleReport;
import org.jspecify.annotations.NullMarked;

/**
 * The outcomes that lead into a branch of an {@code if}, the body of a {@code while}, or a case.
 *
 * @param lines of the condition or label
 * @param outcomes of the whole condition, and of each part that Boolean operators join
 */
@NullMarked
public record BlockEntry(Justification.Lines lines, List<Outcome> outcomes) {
  /** An expression or label without blanks, and its outcome as results name it. */
  public record Outcome(String code, String name) {}

  /** A condition that stands in the decision with and without negation matches neither outcome. */
  boolean matches(ModuleReport.Gap gap) {
    String code = Justification.compact(gap.text());
    return lines.contains(gap.where().line())
        && outcomes.stream()
            .filter(each -> each.code().equals(code))
            .map(Outcome::name)
            .collect(Collectors.toSet())
            .equals(Set.of(gap.outcome()));
  }

  /** Empty unless the token starts the first statement of such a block. */
  static Optional<BlockEntry> of(SourceTokens file, int statement) {
    int before = file.text(statement - 1).equals("{") ? statement - 2 : statement - 1;
    return switch (file.text(before)) {
      case ")" -> ofHead(file, opening(file, before) - 1, before);
      case "else" -> ofElse(file, before);
      case ":" -> ofLabel(file, before);
      default -> Optional.empty();
    };
  }

  private static Optional<BlockEntry> ofHead(SourceTokens file, int keyword, int close) {
    return file.text(keyword).matches("if|while")
        ? Optional.of(ofCondition(file, keyword + 2, close, true))
        : Optional.empty();
  }

  private static Optional<BlockEntry> ofElse(SourceTokens file, int keyword) {
    int at = keyword - 1;
    while (at >= 0 && !file.text(at).matches("if|else")) {
      at = (file.text(at).matches("[)}]") ? opening(file, at) : at) - 1;
    }
    return file.text(at).equals("if") && file.text(at + 1).equals("(")
        ? Optional.of(ofCondition(file, at + 2, closing(file, at + 1), false))
        : Optional.empty();
  }

  private static Optional<BlockEntry> ofLabel(SourceTokens file, int colon) {
    for (int at = colon - 1; at >= 0 && !file.text(at).matches("[;{}]"); at--) {
      if (file.text(at).matches("case|default")) {
        Outcome taken = new Outcome(code(file, at, colon), "taken");
        return Optional.of(
            new BlockEntry(
                new Justification.Lines(file.line(at), file.line(colon)), List.of(taken)));
      }
    }
    return Optional.empty();
  }

  private static BlockEntry ofCondition(SourceTokens file, int from, int to, boolean value) {
    List<Outcome> outcomes = new ArrayList<>();
    addParts(file, from, to, value, outcomes);
    return new BlockEntry(new Justification.Lines(file.line(from - 1), file.line(to)), outcomes);
  }

  private static void addParts(
      SourceTokens file, int from, int to, boolean value, List<Outcome> outcomes) {
    outcomes.add(new Outcome(code(file, from, to), String.valueOf(value)));
    int operator = -1;
    for (int at = from; at < to; at = (file.text(at).equals("(") ? closing(file, at) : at) + 1) {
      if (file.text(at).matches("[?,;]")) {
        return; // the other operands do not decide the outcome by themselves
      }
      if (file.text(at).matches("[&|]") && file.text(at).equals(file.text(at + 1))) {
        operator = at;
      }
    }
    if (operator >= 0) {
      addParts(file, from, operator, value, outcomes);
      addParts(file, operator + 2, to, value, outcomes);
    } else if (from < to && file.text(from).equals("!")) {
      addParts(file, from + 1, to, !value, outcomes);
    } else if (from < to && file.text(from).equals("(") && closing(file, from) == to - 1) {
      addParts(file, from + 1, to - 1, value, outcomes);
    }
  }

  private static String code(SourceTokens file, int from, int to) {
    return Justification.compact(
        IntStream.range(from, to).mapToObj(file::text).collect(Collectors.joining()));
  }

  private static int opening(SourceTokens file, int bracket) {
    return partner(file, bracket, -1);
  }

  private static int closing(SourceTokens file, int bracket) {
    return partner(file, bracket, 1);
  }

  /** The first or last token of the file if the bracket has no partner. */
  private static int partner(SourceTokens file, int bracket, int step) {
    int depth = 0;
    for (int at = bracket; ; at += step) {
      if (file.text(at).matches("[({]")) {
        depth++;
      } else if (file.text(at).matches("[)}]")) {
        depth--;
      }
      if (depth == 0 || file.text(at + step).isEmpty()) {
        return at;
      }
    }
  }
}
