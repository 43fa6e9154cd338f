package org.farkas.job.board;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.farkas.base.Shell;
import org.jspecify.annotations.NullMarked;

/**
 * A shell command with placeholders such as {@code {image}}. The values reach the shell as
 * arguments, so it never reads them as code, wherever a placeholder stands.
 */
@NullMarked
public record CommandTemplate(String text) {
  private static final Pattern TOKEN =
      Pattern.compile("\\\\[\"\\\\]|['\"]|\\\\'|(?<!\\S)#|\n|(?<!\\$)\\{([a-z]+)}");

  public boolean has(String placeholder) {
    return TOKEN.matcher(text).results().anyMatch(token -> placeholder.equals(token.group(1)));
  }

  /**
   * The command line that runs it. Other names in braces stay as they are.
   *
   * @param words the placeholders that are one word
   * @param lists those that are several; inside quotes they give text for another shell
   */
  public List<String> filled(Map<String, String> words, Map<String, List<String>> lists) {
    List<String> arguments = new ArrayList<>();
    StringBuilder script = new StringBuilder();
    String quote = "";
    Matcher token = TOKEN.matcher(text);
    while (token.find()) {
      String replacement = token.group();
      String name = Objects.requireNonNullElse(token.group(1), "");
      String word = words.get(name);
      List<String> values = word == null ? lists.get(name) : List.of(word);
      if (values == null) {
        quote = quoteAfter(quote, token.group());
      } else if (quote.isEmpty()) {
        replacement =
            values.stream()
                .map(value -> '"' + parameter(value, arguments) + '"')
                .collect(Collectors.joining(" "));
      } else {
        String joined = values.stream().map(Shell::word).collect(Collectors.joining(" "));
        String parameter = parameter(word == null ? joined : word, arguments);
        replacement = quote.equals("'") ? "'\"" + parameter + "\"'" : parameter;
      }
      token.appendReplacement(script, Matcher.quoteReplacement(replacement));
    }
    arguments.addAll(0, List.of("/bin/sh", "-c", token.appendTail(script).toString(), "sh"));
    return arguments;
  }

  /** A comment counts as a quote. A backslash escapes nothing between single quotes. */
  private static String quoteAfter(String quote, String token) {
    if (quote.isEmpty()) {
      return token.length() == 1 && !token.equals("\n") ? token : "";
    }
    if (quote.equals("#")) {
      return token.equals("\n") ? "" : quote;
    }
    return token.equals(quote) || (quote.equals("'") && token.equals("\\'")) ? "" : quote;
  }

  private static String parameter(String value, List<String> arguments) {
    arguments.add(value);
    return "${" + arguments.size() + "}";
  }
}
