package org.farkas.frontend.clang.dialect;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * IAR's anonymous unions at file scope, {@code union { char PORT; bits PORT_bit; } @ 0x25;}, whose
 * members are used like variables. Each union gets a name, and each use of a member gets that name.
 */
@NullMarked
final class PlacedUnions {
  private final Map<String, String> unionOfMember = new HashMap<>();

  boolean isEmpty() {
    return unionOfMember.isEmpty();
  }

  /** Collects the members in a preprocessed text. */
  void learn(TokenEdits tokens) {
    for (int close = 0; close < tokens.size(); close++) {
      int open = opening(tokens, close);
      int depth = 0;
      for (int i = open + 1; open >= 0 && i < close; i++) {
        depth += tokens.at(i).equals("{") ? 1 : tokens.at(i).equals("}") ? -1 : 0;
        if (depth == 0 && tokens.isIdentifier(i) && tokens.at(i + 1).matches("[;,:\\[]")) {
          unionOfMember.put(tokens.at(i), name(tokens, close));
        }
      }
    }
  }

  /** Adds the replacements for one file. */
  void replace(TokenEdits tokens) {
    for (int i = tokens.size() - 1; i >= 0 && !isEmpty(); i--) {
      int open = opening(tokens, i);
      String union = unionOfMember.get(tokens.at(i));
      if (open >= 0) {
        tokens.replace(i + 1, i + 2, name(tokens, i));
        i = open;
      } else if (union != null && tokens.isCode(i) && !isSelected(tokens, i)) {
        tokens.replace(i, i, union + "." + tokens.at(i));
      }
    }
  }

  private static boolean isSelected(TokenEdits tokens, int member) {
    return tokens.at(member - 1).equals(".")
        || (member > 1 && tokens.spelling(member - 2, member - 1).equals("->"));
  }

  private static String name(TokenEdits tokens, int close) {
    return "at_" + tokens.at(close + 2);
  }

  /** The opening brace of such a union, if a token is its closing one; else -1. */
  private static int opening(TokenEdits tokens, int close) {
    if (!tokens.at(close).equals("}")
        || !tokens.at(close + 1).equals("@")
        || !tokens.isNumber(close + 2)
        || !tokens.at(close + 3).equals(";")) {
      return -1;
    }
    int depth = 0;
    for (int i = close; i >= 0; i--) {
      depth += tokens.at(i).equals("}") ? 1 : tokens.at(i).equals("{") ? -1 : 0;
      if (depth == 0) {
        return i;
      }
    }
    return -1;
  }
}
