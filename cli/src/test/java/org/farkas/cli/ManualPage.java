package org.farkas.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.farkas.cli.Programs.CHECKOUT;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A Markdown page, for the tests of the manual.
 *
 * @param name the path from the top of the checkout
 */
record ManualPage(String name, String text) {
  private static final Pattern FENCED = Pattern.compile("(?ms)^( *)```(\\S*)\\n(.*?)^ *```$");
  private static final Pattern FILE_NAME =
      Pattern.compile("(?:#|//) ((?:\\w[\\w.-]*/)*\\w[\\w.-]*\\.\\w+)\\n");

  /** A command of a {@code console} block, and the output that the page shows for it. */
  record Step(String command, String output) {}

  /** A fenced block. */
  record Block(String language, String text) {
    /** The file that the block shows, if its first line is a comment with only a relative path. */
    Optional<String> file() {
      Matcher name = FILE_NAME.matcher(text);
      return name.lookingAt() ? Optional.of(name.group(1)) : Optional.empty();
    }

    List<Step> steps() {
      List<Step> steps = new ArrayList<>();
      if (language.equals("console")) {
        assertThat(text).startsWith("$ ");
        for (String step : text.substring(2).split("(?m)^\\$ ", -1)) {
          int end = step.indexOf('\n');
          steps.add(new Step(step.substring(0, end), step.substring(end + 1)));
        }
      }
      return steps;
    }
  }

  static ManualPage read(String name) throws IOException {
    return new ManualPage(name, Files.readString(CHECKOUT.resolve(name)));
  }

  /** The names of the pages whose commands {@link ManualTest} runs. */
  static List<String> withCommands() throws IOException {
    try (Stream<Path> files = Files.walk(CHECKOUT.resolve("docs"))) {
      Stream<String> guides =
          files
              .map(file -> CHECKOUT.relativize(file).toString())
              .filter(name -> name.matches("docs/guides/.*\\.md"))
              .sorted();
      return Stream.concat(Stream.of("README.md", "docs/tutorial.md"), guides).toList();
    }
  }

  List<Block> blocks() {
    return FENCED
        .matcher(text)
        .results()
        .map(it -> new Block(it.group(2), it.group(3).indent(-it.group(1).length())))
        .toList();
  }

  /** The text without its fenced blocks. */
  String prose() {
    return FENCED.matcher(text).replaceAll("");
  }
}
