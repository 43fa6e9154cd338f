package org.farkas.frontend.clang.dialect;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Finds values that the target's compiler or memory gives otherwise than this machine. */
@NullMarked
final class TargetValues {
  /** An offset or the size of an object may bridge so many bytes between two addresses. */
  private static final long NEAR_BYTES = 64 << 10;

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

  /** Why proofs do not hold, if a pointer made from a number may point to a placed variable. */
  static Optional<String> overlap(TokenEdits tokens) {
    List<String> placed = new ArrayList<>(VendorSyntax.addresses(tokens));
    for (int i = 0; i < tokens.size(); i++) {
      if (tokens.at(i).equals("at")
          && tokens.at(i + 1).equals("(")
          && declares(tokens, i, "__attribute__")) {
        placed.add(tokens.spelling(i + 1, Math.max(i + 1, tokens.closing(i + 1))));
      }
    }
    for (int i = 0; i < tokens.size() && !placed.isEmpty(); i++) {
      if (tokens.at(i).equals("*") && tokens.at(i + 1).equals(")")) {
        int operand = i + 2;
        while (tokens.at(operand).equals("(")) {
          operand++;
        }
        Optional<Long> address =
            tokens.isNumber(operand)
                ? number(tokens.at(operand)).filter(it -> it != 0)
                : Optional.empty();
        if (address.isPresent() && placed.stream().anyMatch(it -> isNear(it, address.get()))) {
          return Optional.of(
              "a pointer to %s may overlap a placed variable on the target, but does not here"
                  .formatted(tokens.at(operand)));
        }
      }
    }
    return Optional.empty();
  }

  /** A place that is no plain number may be anywhere. */
  private static boolean isNear(String place, long address) {
    return number(place.replaceAll("[()\\s]", ""))
        .map(it -> Math.abs(it - address) < NEAR_BYTES)
        .orElse(true);
  }

  private static Optional<Long> number(String literal) {
    try {
      return Optional.of(Long.decode(literal.replaceFirst("[uUlL]+$", "")));
    } catch (NumberFormatException _) {
      return Optional.empty();
    }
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
