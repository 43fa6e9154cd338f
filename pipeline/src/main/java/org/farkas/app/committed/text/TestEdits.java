package org.farkas.app.committed.text;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** Changes the text of a generated test so that it compiles with changed declarations. */
@NullMarked
public final class TestEdits {
  private TestEdits() {}

  /** Renames a member wherever it follows a dot or an arrow, and its accessor in C++. */
  public static String renameMember(String text, String from, String to) {
    Tokens tokens = new Tokens(text);
    return tokens.replaced(
        i ->
            isMember(tokens, i, from)
                ? tokens.text(i).replaceFirst(Pattern.quote(from) + "$", "") + to
                : tokens.text(i));
  }

  private static boolean isMember(Tokens tokens, int i, String name) {
    return tokens.is(i, "private_" + name)
        || (tokens.is(i, name)
            && !tokens.is(i + 1, "(")
            && (tokens.is(i - 1, ".") || (tokens.is(i - 1, ">") && tokens.is(i - 2, "-"))));
  }

  /** Removes the initialisers of a member, and the statements that set or check it. */
  public static String removeMember(String text, String name) {
    Tokens tokens = new Tokens(text);
    int at =
        IntStream.range(0, tokens.size())
            .filter(i -> isMember(tokens, i, name))
            .findFirst()
            .orElse(-1);
    if (at < 0) {
      return text;
    }
    if (tokens.is(at - 1, ".") && tokens.is(at - 2, "{", ",")) {
      int end = tokens.next(at, ",", "}");
      boolean alone = tokens.is(at - 2, "{") && (tokens.is(end, "}") || tokens.is(end + 1, "}"));
      int from = tokens.start(tokens.is(at - 2, ",") ? at - 2 : at - 1);
      int to = alone || tokens.is(at - 2, ",") ? tokens.end(end - 1) : tokens.start(end + 1);
      return removeMember(text.substring(0, from) + (alone ? "0" : "") + text.substring(to), name);
    }
    int first = at;
    while (first > 0
        && !(tokens.is(first - 1, ";", "{", "}") && tokens.before(first).contains("\n"))) {
      first--;
    }
    int last = tokens.next(first, ";");
    return last < at || last >= tokens.size()
        ? text
        : removeMember(
            text.substring(0, tokens.end(first - 1)) + text.substring(tokens.end(last)), name);
  }

  /**
   * Changes the calls of a function or constructor that have so many arguments.
   *
   * @param arguments gives the new texts of the arguments from the old ones
   */
  public static String changeCalls(
      String text, String from, int count, String to, UnaryOperator<List<String>> arguments) {
    String result = text;
    Tokens tokens = new Tokens(text);
    // From the end, so that an edit moves no token that is still to be read.
    for (int i = tokens.size() - 1, body = tokens.next(0, "{"); i > body; i--) {
      int open = tokens.isWord(i + 1) ? i + 2 : i + 1;
      if (tokens.is(i, from) && tokens.is(open, "(")) {
        int close = tokens.closing(open);
        List<String> old = new ArrayList<>();
        for (int first = open + 1, end; first < close; first = end + 1) {
          end = tokens.next(first, ",", ")");
          old.add(result.substring(tokens.start(first), tokens.start(end)).strip());
        }
        if (old.size() == count) {
          List<String> now = arguments.apply(old);
          result =
              result.substring(0, tokens.start(i))
                  + to
                  + result.substring(tokens.end(i), tokens.end(open))
                  + (now.equals(old)
                      ? result.substring(tokens.end(open))
                      : String.join(", ", now) + result.substring(tokens.start(close)));
          tokens = new Tokens(result);
        }
      }
    }
    return result;
  }
}
