package org.farkas.frontend.clang.dialect;

import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** Finds values that the target's library, compiler or memory gives otherwise than this machine. */
@NullMarked
final class TargetValues {
  /** Macros of the C library and the compiler. The numbers of errors up to 34 are the same. */
  private static final Pattern CONSTANT =
      Pattern.compile(
          "\\b(?:E(?:NOMSG|IDRM|DEADLK|NOLCK|NOSTR|NODATA|TIME|NOSR|NOLINK|PROTO\\w*|MULTIHOP|BADMSG|NOSYS"
              + "|NOTEMPTY|NAMETOOLONG|LOOP|OPNOTSUPP|[AP]FNOSUPPORT|CONN[A-Z]+|NOBUFS|NOTSOCK|NOPROTOOPT|SHUTDOWN"
              + "|ADDR[A-Z]+|NET(?:UNREACH|DOWN|RESET)|TIMEDOUT|HOST[A-Z]+|INPROGRESS|ALREADY|DESTADDRREQ|MSGSIZE"
              + "|ISCONN|NOTCONN|DQUOT|STALE|NOTSUP|NOMEDIUM|ILSEQ|OVERFLOW|CANCELED|NOTRECOVERABLE|OWNERDEAD)"
              + "|U?INT_FAST(?:8|16|32)_M(?:IN|AX)|W(?:CHAR|INT)_M(?:IN|AX)|LDBL_[A-Z_0-9]+|BUFSIZ|L_tmpnam"
              + "|(?:FILENAME|FOPEN|TMP|PATH|NAME|MB_LEN)_MAX|CLOCKS_PER_SEC|O_(?:CREAT|APPEND|TRUNC|EXCL|NONBLOCK)"
              + "|SIG(?:BUS|USR[12]|CHLD)|__BIGGEST_ALIGNMENT__|max_align_t)\\b");

  private TargetValues() {}

  /**
   * Why proofs do not hold, if one of the user's files names such a constant.
   *
   * @param preprocessed the program, with the user's own {@code #define} lines
   */
  static Optional<String> constant(String text, String preprocessed) {
    if (!CONSTANT.matcher(text).find()) {
      return Optional.empty();
    }
    TokenEdits tokens = new TokenEdits(text);
    return IntStream.range(0, tokens.size())
        .filter(i -> tokens.isCode(i) && CONSTANT.matcher(tokens.at(i)).matches())
        .mapToObj(tokens::at)
        .distinct()
        .filter(name -> !preprocessed.contains("#define " + name + " ") || name.startsWith("__"))
        .findFirst()
        .map("%s may have another value on the target"::formatted);
  }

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
