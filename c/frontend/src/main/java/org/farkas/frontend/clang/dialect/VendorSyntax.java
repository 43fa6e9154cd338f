package org.farkas.frontend.clang.dialect;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.farkas.frontend.clang.driver.CrossTarget;
import org.jspecify.annotations.NullMarked;

/** Rewrites the vendor syntax that no macro can remove. */
@NullMarked
final class VendorSyntax {
  /** Attributes that mean something else on x86. */
  private static final Pattern ATTRIBUTE = Pattern.compile("(__)?(interrupt|naked|target)(__)?");

  /** Macros that tell a program that it runs on this machine. */
  private static final Pattern HOST_PROCESSOR =
      Pattern.compile("__(i[3-6]86|x86_64|amd64|SSE2?|MMX)(__)?");

  private static final Pattern HOST_SYSTEM = Pattern.compile("__(linux|unix|gnu_linux|GLIBC)(__)?");

  private VendorSyntax() {}

  /** The places of attributes that x86 compilers would reject or misread. */
  static List<Integer> attributes(TokenEdits tokens) {
    List<Integer> places = new ArrayList<>();
    for (int i = 0; i < tokens.size(); i++) {
      int close = tokens.at(i).startsWith("__attribute") ? tokens.closing(i + 1) : -1;
      for (int at = i + 3; at < close; at = Math.max(at, tokens.closing(at)) + 1) {
        if (ATTRIBUTE.matcher(tokens.at(at)).matches()) {
          places.add(at);
        }
      }
    }
    return places;
  }

  /** Removes those attributes, except the ones that macros rename. */
  static void removeAttributes(TokenEdits tokens, Set<String> macros) {
    for (int at : attributes(tokens)) {
      if (!macros.contains(tokens.at(at))) {
        tokens.replace(at, Math.max(at, tokens.closing(at + 1)), "");
      }
    }
  }

  /** Makes tests for this machine's macros fail. Its system headers still need the macros. */
  static void hideHost(TokenEdits tokens, CrossTarget target) {
    for (int i = 0; i < tokens.size(); i++) {
      String word = tokens.at(i);
      if (tokens.directive(i).matches("(el)?if(n?def)?")
          && ((!target.isX86() && HOST_PROCESSOR.matcher(word).matches())
              || (target.bareMetal() && HOST_SYSTEM.matcher(word).matches()))) {
        tokens.replace(i, i, "NO" + word.substring(2));
      }
    }
  }

  /**
   * Removes placements ({@code @ 0x25}, {@code @ "section"}, {@code _at_ 0x25}), and what follows a
   * C51 function's parameters.
   *
   * @param keywords those that the program uses
   */
  static void removePlacements(TokenEdits tokens, Set<String> keywords) {
    for (int i = 0; i < tokens.size(); i++) {
      String word = tokens.at(i);
      if (!tokens.isCode(i)) {
        continue;
      }
      if (isPlacement(tokens, i)) {
        int last = endOfAddress(tokens, i);
        tokens.replace(i, last, "");
        if (!tokens.at(last + 1).matches("[={]") && !tokens.at(i - 1).equals(")")) {
          makeWritable(tokens, i);
        }
      } else if (word.equals("__no_init") && keywords.contains(word)) {
        makeWritable(tokens, i);
      } else if (word.matches("interrupt|using") && tokens.isNumber(i + 1)) {
        tokens.replace(i, i + 1, "");
      } else if (word.equals("reentrant") && tokens.at(i - 1).equals(")")) {
        if (tokens.at(i + 1).equals("{")) {
          tokens.replace(i, i, "");
        }
      } else if (word.matches("sfr|sfr16|sbit") && keywords.contains(word)) {
        if (tokens.at(i + 2).equals("=")) {
          tokens.replace(i + 2, endOfAddress(tokens, i + 2), "");
        }
      } else if (word.equals("__packed") && keywords.contains(word)) {
        if (tokens.at(i + 1).matches("struct|union") && tokens.together(i, i + 1)) {
          tokens.replace(i, i + 1, tokens.at(i + 1) + " __packed"); // gcc ignores it in front
        }
      }
    }
  }

  /** The addresses at which a preprocessed text places variables, as they are spelled. */
  static List<String> addresses(TokenEdits tokens) {
    List<String> addresses = new ArrayList<>();
    for (int i = 0; i < tokens.size(); i++) {
      if (isPlacement(tokens, i) && !tokens.at(i + 1).startsWith("\"")) {
        addresses.add(tokens.spelling(i + 1, endOfAddress(tokens, i)));
      }
    }
    return addresses;
  }

  private static boolean isPlacement(TokenEdits tokens, int at) {
    return (tokens.at(at).equals("@") || tokens.at(at).equals("_at_"))
        && (tokens.isIdentifier(at - 1) || tokens.at(at - 1).matches("[\\])}]"))
        && endOfAddress(tokens, at) > at;
  }

  private static int endOfAddress(TokenEdits tokens, int before) {
    int last = before;
    while (tokens.together(before, last + 1) && !tokens.at(last + 1).matches("[;,={})]")) {
      last = Math.max(last + 1, tokens.closing(last + 1));
    }
    return last;
  }

  /** A constant without an initialiser would be zero here; on the target it holds any value. */
  private static void makeWritable(TokenEdits tokens, int within) {
    int at = within;
    while (tokens.together(within, at - 1) && !tokens.at(at - 1).matches("[;{}]")) {
      at--;
    }
    int constant = -1;
    for (; tokens.together(within, at) && !tokens.at(at).matches("[;={(\\[]"); at++) {
      constant = tokens.at(at).equals("const") ? at : tokens.at(at).equals("*") ? -1 : constant;
    }
    if (constant >= 0) {
      tokens.replace(constant, constant, "");
    }
  }
}
