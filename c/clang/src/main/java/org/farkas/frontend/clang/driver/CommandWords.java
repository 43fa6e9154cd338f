package org.farkas.frontend.clang.driver;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Splits a command line into words, with quotes and backslashes. */
@NullMarked
public final class CommandWords {
  private CommandWords() {}

  /** By the rules of a POSIX shell: within quotes, most backslashes stand for themselves. */
  public static List<String> ofShell(String command) {
    return split(command, false);
  }

  /** By gcc's rules: a backslash always escapes, and there are no blank words. */
  public static List<String> ofResponseFile(String text) {
    return split(text, true).stream().filter(word -> !word.isBlank()).toList();
  }

  private static List<String> split(String text, boolean alwaysEscapes) {
    List<String> words = new ArrayList<>();
    StringBuilder word = new StringBuilder();
    boolean inWord = false;
    char quote = 0;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (quote == 0 && Character.isWhitespace(c)) {
        if (inWord) {
          words.add(word.toString());
        }
        word.setLength(0);
        inWord = false;
        continue;
      }
      inWord = true;
      if (c == '\\' && i + 1 == text.length()) {
        break;
      }
      if (c == '\\'
          && (alwaysEscapes
              || quote == 0
              || (quote == '"' && "\"\\$`".indexOf(text.charAt(i + 1)) >= 0))) {
        word.append(text.charAt(++i));
      } else if (quote == 0 && (c == '"' || c == '\'')) {
        quote = c;
      } else if (c == quote) {
        quote = 0;
      } else {
        word.append(c);
      }
    }
    if (inWord) {
      words.add(word.toString());
    }
    return words;
  }
}
