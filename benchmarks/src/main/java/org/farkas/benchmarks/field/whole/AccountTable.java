package org.farkas.benchmarks.field.whole;

import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.farkas.base.ShortList;
import org.jspecify.annotations.NullMarked;

/** Prints where the targets and the time of some runs have gone, and which runs are clean. */
@NullMarked
final class AccountTable {
  private AccountTable() {}

  static void print(String title, Map<String, WholeResult> runs, Duration budget, PrintStream out) {
    out.println(
        "\n| "
            + title
            + " | clean | "
            + String.join(" | ", RunAccount.FATES)
            + " | open | time / budget | seconds |");
    out.println("|---".repeat(RunAccount.FATES.size() + 5) + "|");
    List<String> notes = new ArrayList<>();
    runs.forEach(
        (name, run) -> {
          RunAccount account = run.account();
          if (account == null) {
            notes.add("* " + name + ": its stored run has no account");
            return;
          }
          Map<String, Long> open = new TreeMap<>(account.targets());
          RunAccount.FATES.forEach(open::remove);
          out.printf(
              Locale.ROOT,
              "| %s | %s | %s | %s | %.2f | %s |%n",
              name,
              account.problems().isEmpty() ? "yes" : "no",
              RunAccount.FATES.stream()
                  .map(it -> account.targets().getOrDefault(it, 0L).toString())
                  .collect(Collectors.joining(" | ")),
              largestFirst(open, 1),
              run.seconds() / (double) budget.toSeconds(),
              largestFirst(account.stageMillis(), 1_000));
          if (!account.problems().isEmpty()) {
            notes.add("* " + name + ": " + ShortList.of(account.problems()));
          }
        });
    out.printf(
        Locale.ROOT, "%n%d of %d runs are clean.%n", runs.size() - notes.size(), runs.size());
    notes.forEach(out::println);
  }

  private static String largestFirst(Map<String, Long> numbers, long unit) {
    return numbers.entrySet().stream()
        .filter(it -> it.getValue() >= unit)
        .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
        .map(it -> it.getKey() + " " + it.getValue() / unit)
        .collect(Collectors.joining(", "));
  }
}
