package org.farkas.cli.strategy;

import org.farkas.job.options.PublishedSystem;
import org.jspecify.annotations.NullMarked;

/** The text of {@code farkas help strategies}. */
@NullMarked
public final class StrategyHelp {
  public static final String TOPIC = "strategies";

  private StrategyHelp() {}

  public static String text() {
    StringBuilder text =
        new StringBuilder(
            """
            The default strategy, portfolio, suits most code.

            --strategy also takes the name of a published system. The name stands for
            the options below it; options that you give yourself take precedence.

            """);
    for (PublishedSystem each : PublishedSystem.ALL) {
      text.append(
          "%s (%s)\n    %s\n    %s\n"
              .formatted(
                  String.join(", ", each.names()),
                  each.languages(),
                  each.title(),
                  each.commandLine()));
    }
    return text.append("\nAll strategies and their options: farkas help generate\n").toString();
  }
}
