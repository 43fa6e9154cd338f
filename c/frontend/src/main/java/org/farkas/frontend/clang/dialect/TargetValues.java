package org.farkas.frontend.clang.dialect;

import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Finds values that the target's compiler or memory gives otherwise than this machine. */
@NullMarked
final class TargetValues {
  private TargetValues() {}

  /** Why proofs do not hold, if an attribute or a keyword leaves a value to the target. */
  static Optional<String> declaration(TokenEdits tokens) {
    for (int i = 0; i < tokens.size(); i++) {
      String word = tokens.at(i);
      if (!tokens.directive(i).isEmpty()) {
        continue;
      }
      if (word.matches("(__)?aligned(__)?")
          && tokens.at(i + 1).matches("[,)]")
          && declares(tokens, i, "__attribute__")
          && tokens.at(i - 1).matches("[,(]")) {
        return Optional.of("'aligned' without a number may mean another alignment on the target");
      }
      // Other variables are inputs, so they may hold any value.
      boolean kept = word.equals("__no_init") || word.matches("(?i)\".*no_?init.*\"");
      boolean placed =
          word.equals("at") && tokens.at(i + 1).equals("(") && declares(tokens, i, "__attribute__");
      if ((kept || placed)
          && !declares(tokens, i, "=")
          && (declares(tokens, i, "static")
              || (!word.equals("__no_init") && declares(tokens, i, "const")))) {
        return Optional.of("a variable that the target does not initialise is zero here");
      }
    }
    return Optional.empty();
  }

  /** Whether the declaration around a token has a word. */
  private static boolean declares(TokenEdits tokens, int within, String word) {
    int at = within;
    while (at > 0 && !tokens.at(at - 1).matches("[;{}]")) {
      at--;
    }
    for (; at < tokens.size() && !tokens.at(at).matches("[;{}]"); at++) {
      if (tokens.at(at).equals(word) && tokens.directive(at).isEmpty()) {
        return true;
      }
    }
    return false;
  }
}
