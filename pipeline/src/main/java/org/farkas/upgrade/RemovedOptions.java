package org.farkas.upgrade;

import static org.farkas.job.options.Options.CALLEES;
import static org.farkas.job.options.Options.DISABLE;
import static org.farkas.job.options.Options.STRATEGY;
import static org.farkas.job.options.Options.STRICT_CHECKS;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.farkas.app.config.ConfigurationFile;
import org.farkas.job.options.Option;
import org.farkas.job.options.Setting;
import org.farkas.job.options.Values;
import org.jspecify.annotations.NullMarked;

/**
 * The options and values that earlier releases accepted, with what has replaced them. The user must
 * change a command line or a {@code farkas.yaml}, so these are refused with the text to write.
 * {@link StoredOptionNames} converts the options that an output folder has stored.
 */
@NullMarked
public final class RemovedOptions {
  /** As the value of a row, any value. As the value of a replacement, the one that was given. */
  private static final String ANY = ".*";

  /** The first row that matches applies. */
  private static final List<Row> TABLE =
      List.of(
          replaced("assert-calls", "all", new Setting(STRICT_CHECKS, "all")),
          dropped("assert-calls", "tests count the calls of commands by default"),
          replaced("coarsening", "off", new Setting(DISABLE, "coarsening")),
          dropped("coarsening", "coarsening is on by default"),
          replaced("invariants", "off", new Setting(DISABLE, "invariants")),
          dropped("invariants", "the prover for invariants is on by default"),
          replaced("without", ANY, new Setting(DISABLE, ANY)),
          dropped("workers", "searches use the processors that --jobs allows"),
          replaced("callees", "stubs", new Setting(CALLEES, "stub")),
          strategy("arc-b", "arc"),
          strategy("la", "late-aliases"),
          strategy("cpa", "cpa-stdg"),
          strategy("csb", "csb-stdg"),
          strategy("egaf", "egaf-stdg"),
          strategy("ig-pr-ioocc", "jtexpert"),
          strategy("portfolio\\+.*", "portfolio"),
          replaced(
              "strategy",
              "refine-without-coarsening",
              new Setting(STRATEGY, "refine"),
              new Setting(DISABLE, "coarsening")));

  /**
   * One removed option, or one removed value.
   *
   * @param values a regular expression
   * @param reason why no replacement is needed; empty if there is one
   */
  private record Row(String name, String values, List<Setting> replacement, String reason) {
    boolean matches(String option, String value) {
      return name.equals(option)
          && Pattern.compile(values, Pattern.CASE_INSENSITIVE).matcher(value).matches();
    }

    List<Setting> replacementOf(String value) {
      return replacement.stream()
          .map(it -> it.text().equals(ANY) ? new Setting(it.option(), value) : it)
          .toList();
    }
  }

  private RemovedOptions() {}

  private static Row replaced(String name, String values, Setting... replacement) {
    return new Row(name, values, List.of(replacement), "");
  }

  private static Row dropped(String name, String reason) {
    return new Row(name, ANY, List.of(), reason);
  }

  private static Row strategy(String names, String replacement) {
    return replaced(STRATEGY.name(), names, new Setting(STRATEGY, replacement));
  }

  private static Optional<Row> row(String name, String value) {
    return TABLE.stream().filter(it -> it.matches(name, value)).findFirst();
  }

  /** The settings that replace a removed value, which may be none. Empty if it still exists. */
  static Optional<List<Setting>> replacement(String name, String value) {
    return row(name, value).map(it -> it.replacementOf(value));
  }

  /**
   * Refuses a command line that has a removed option or value.
   *
   * @param arguments without the flags for clang
   */
  public static void refuseIn(List<String> arguments) {
    for (int i = 0; i < arguments.size(); i++) {
      if (arguments.get(i).startsWith("--")) {
        String[] parts = arguments.get(i).substring(2).split("=", 2);
        String next = i + 1 < arguments.size() ? arguments.get(i + 1) : "";
        refuseArgument(parts[0], parts.length == 2 ? parts[1] : next);
      }
    }
  }

  private static void refuseArgument(String name, String value) {
    Optional<Row> row = row(name, value);
    if (row.isPresent()) {
      String flags =
          row.get().replacementOf(value).stream()
              .map(it -> it.option().flag() + " " + it.text())
              .collect(Collectors.joining(" "));
      throw Values.bad(
          "'%s' no longer exists".formatted(("--" + name + " " + value).strip()),
          flags.isEmpty() ? "remove it; " + row.get().reason() : "write instead: " + flags);
    }
  }

  /** Reads a {@code farkas.yaml}, and refuses it if it has a removed key or value. */
  public static ConfigurationFile readConfiguration(Path file) {
    return ConfigurationFile.read(file, RemovedOptions::refuseEntry);
  }

  private static void refuseEntry(ConfigurationFile.Entry entry) {
    String value = String.join(", ", entry.values());
    Optional<Row> row = row(entry.key(), value);
    if (row.isPresent()) {
      String lines =
          row.get().replacementOf(value).stream()
              .map(RemovedOptions::line)
              .collect(Collectors.joining(" and "));
      throw ConfigurationFile.wrong(
          entry.where(),
          "'%s: %s' no longer exists".formatted(entry.key(), value),
          lines.isEmpty() ? "remove it; " + row.get().reason() : "write instead: " + lines);
    }
  }

  private static String line(Setting setting) {
    boolean isList = setting.option().form() == Option.Form.LIST;
    return setting.option().name() + ": " + (isList ? "[" + setting.text() + "]" : setting.text());
  }
}
