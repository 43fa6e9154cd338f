package org.farkas.cli.manual;

import java.util.Collection;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Turns the plain text of the help into Markdown. */
@NullMarked
final class Markdown {
  /** Quoted examples, flags, placeholders, and words with characters that Markdown interprets. */
  private static final Pattern CODE =
      Pattern.compile(
          "(?<!\\w)'([^']+)'(?!\\w)|(?<![\\w-])--?[A-Za-z]([\\w=.-]*\\w)?|\\{\\w+}"
              + "|[\\w$~/.]*[_$~]([\\w/.]*\\w)?");

  private Markdown() {}

  static String text(String plain) {
    return CODE.matcher(plain)
        .replaceAll(
            it -> Matcher.quoteReplacement(code(it.group(1) == null ? it.group() : it.group(1))));
  }

  static String code(String text) {
    return "`" + text + "`";
  }

  static String codes(Collection<String> texts) {
    return texts.stream().map(Markdown::code).collect(Collectors.joining(", "));
  }

  static String item(String term, String... description) {
    return "* %s: %s\n".formatted(code(term), text(String.join(" ", description)));
  }
}
