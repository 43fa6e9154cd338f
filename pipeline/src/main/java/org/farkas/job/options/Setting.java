package org.farkas.job.options;

import java.util.Locale;
import java.util.function.Function;
import org.farkas.base.SourceSpan;
import org.jspecify.annotations.NullMarked;

/**
 * One value that a user gave to an option.
 *
 * @param text NAME=VALUE for the entry of a mapping; true or false for a switch
 * @param where its place in {@code farkas.yaml}; unknown for the command line
 */
@NullMarked
public record Setting(Option<?> option, String text, SourceSpan where) {
  /** A value of the command line. */
  public Setting(Option<?> option, String text) {
    this(option, text, SourceSpan.UNKNOWN);
  }

  public boolean isFromFile() {
    return !where.equals(SourceSpan.UNKNOWN);
  }

  /** Whether it applies to a language. The languages share the key of the framework. */
  public boolean isFor(Option.Language language) {
    return option.equals(Options.FRAMEWORK)
        ? text.toLowerCase(Locale.ROOT).startsWith("junit") == (language == Option.Language.JAVA)
        : option.isFor(language);
  }

  boolean replaces(Setting lower, Function<String, Object> identity) {
    return option.equals(lower.option)
        && switch (option.form()) {
          case SWITCH, VALUE, PATH, WHOLE_LIST, PAIRS -> true;
          case LIST, PATHS -> text.equals(lower.text);
          case BY_NAME -> identity.apply(name()).equals(identity.apply(lower.name()));
        };
  }

  private String name() {
    return text.substring(0, Math.max(0, text.indexOf('=')));
  }
}
