package org.farkas.frontend.clang.dialect;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.farkas.base.Diagnostic;
import org.jspecify.annotations.NullMarked;

/** Recognises a compile error that an unknown keyword may have caused. */
@NullMarked
public final class KeywordHint {
  private static final Pattern UNKNOWN_TYPE = Pattern.compile("unknown type name '(\\w+)'");
  private static final Pattern SYNTAX_ERROR =
      Pattern.compile("expected |variable has incomplete type|use of undeclared identifier '_");
  private static final Pattern TYPE =
      Pattern.compile("void|char|short|int|long|float|double|(un)?signed|struct|u?int\\d+_t");
  private static final Pattern STANDARD =
      Pattern.compile(
          "const|volatile|static|extern|inline|register|restrict|typedef|auto|return|else|union"
              + "|enum|_[A-Z][a-z]\\w*|__(attribute|asm|inline|volatile|restrict|typeof|extension"
              + "|builtin_\\w+|func|FILE|LINE)(__)?");

  private KeywordHint() {}

  /**
   * The error with the advice to define the keyword away, if its line has one.
   *
   * @param text of the file that has the error
   */
  public static Diagnostic added(Diagnostic error, String text) {
    if (!error.code().equals("compile-error") || !error.advice().isEmpty()) {
      return error;
    }
    String line = text.lines().skip(Math.max(0, error.where().line() - 1)).findFirst().orElse("");
    return macro(error.message(), new TokenEdits(line))
        .map(
            macro ->
                new Diagnostic(
                    error.category(),
                    error.code(),
                    error.where(),
                    error.message(),
                    "if '%s' is a keyword of your compiler, define it away: -- %s"
                        .formatted(
                            macro.replace("(...)", ""),
                            (macro.endsWith(")") ? "'-D%s='" : "-D%s=").formatted(macro))))
        .orElse(error);
  }

  private static Optional<String> macro(String message, TokenEdits line) {
    Matcher unknown = UNKNOWN_TYPE.matcher(message);
    String named = unknown.lookingAt() ? unknown.group(1) : "";
    boolean syntax = SYNTAX_ERROR.matcher(message).lookingAt() || message.contains("\n");
    for (int i = 0; i < line.size(); i++) {
      String word = line.at(i);
      if (!line.isIdentifier(i) || STANDARD.matcher(word).matches() || isType(line, i)) {
        continue;
      }
      int close = line.closing(i + 1);
      boolean beforeType = isType(line, Math.max(i, close) + 1);
      boolean afterType =
          isType(line, i - 1)
              && !line.at(i - 1).equals("struct")
              && (line.isIdentifier(i + 1) || line.at(i + 1).equals("*"));
      boolean reserved = word.startsWith("__") && !word.endsWith("_t");
      boolean suspect =
          named.isEmpty()
              ? syntax && (reserved || afterType || (beforeType && i == 0))
              : word.equals(named) && (reserved || beforeType || line.isIdentifier(i + 2));
      if (suspect) {
        return Optional.of(close > 0 ? word + "(...)" : word);
      }
    }
    return Optional.empty();
  }

  private static boolean isType(TokenEdits line, int at) {
    return TYPE.matcher(line.at(at)).matches();
  }
}
