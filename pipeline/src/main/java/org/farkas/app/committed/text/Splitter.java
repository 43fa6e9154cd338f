package org.farkas.app.committed.text;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.farkas.base.text.CLexer;
import org.jspecify.annotations.NullMarked;

/** Cuts any text into pieces. Joined again, they are that text. */
@NullMarked
final class Splitter {
  private final String text;
  private final Tokens tokens;
  private final List<Piece> pieces = new ArrayList<>();
  private int done;

  private Splitter(String text) {
    this.text = text;
    this.tokens = new Tokens(text);
  }

  /** The declarations of a file, also those in namespaces, and the members of a Java class. */
  static List<Piece> declarations(String text, boolean java) {
    Splitter splitter = new Splitter(text);
    Tokens tokens = splitter.tokens;
    boolean inClass = false;
    for (int first = 0, last; first < tokens.size(); first = last + 1) {
      splitter.cutComments(first);
      int open = tokens.next(first, "{", ";", "#");
      boolean enters =
          tokens.is(open, "{")
              && (java
                  ? !inClass
                  : tokens.is(first, "namespace")
                      || (tokens.is(first, "extern") && open == first + 2));
      if (tokens.is(first, "}")) {
        last = first;
      } else if (tokens.directive(first) >= 0) {
        last = splitter.endOfDirective(first);
      } else {
        last = enters ? open : splitter.endOfDeclaration(first, java);
        inClass |= enters;
      }
      splitter.cutAfter(last);
    }
    return splitter.finish();
  }

  /** The rows of a table or the statements of a function, between its head and its end. */
  static List<Piece> rows(Piece list) {
    Splitter splitter = new Splitter(list.text());
    Tokens tokens = splitter.tokens;
    OptionalInt table =
        IntStream.range(0, tokens.size())
            .filter(i -> tokens.is(i, "{") && tokens.is(i - 1, "=") && tokens.is(i - 2, "]"))
            .findFirst();
    int open = table.orElseGet(() -> tokens.next(0, "{"));
    splitter.cutAfter(open);
    for (int first = open + 1, end = tokens.closing(open), last; first < end; first = last + 1) {
      if (tokens.directive(first) >= 0) {
        last = splitter.endOfDirective(first);
      } else {
        last = table.isPresent() ? tokens.next(first, ",") : splitter.endOfDeclaration(first, true);
      }
      splitter.cutAfter(Math.min(last, end - 1));
    }
    return splitter.finish();
  }

  /** A conditional reaches to its {@code #endif}. */
  private int endOfDirective(int first) {
    int depth = 0;
    for (int i = first; i < tokens.size(); i++) {
      if (tokens.directive(i) == i) {
        depth += tokens.is(i + 1, "if", "ifdef", "ifndef") ? 1 : tokens.is(i + 1, "endif") ? -1 : 0;
      }
      if (depth <= 0 && tokens.directive(i + 1) != tokens.directive(i)) {
        return i;
      }
    }
    return tokens.size() - 1;
  }

  private int endOfDeclaration(int first, boolean withoutMacros) {
    if (!withoutMacros && tokens.is(first + 1, "(") && !tokens.text(first).startsWith("__")) {
      int close = tokens.closing(first + 1);
      if (startsLine(close + 1) && !tokens.is(close + 1, "{", ";", ":")) {
        return close;
      }
    }
    for (int i = tokens.next(first, ";", "{");
        i < tokens.size();
        i = tokens.next(i + 1, ";", "{")) {
      boolean function = tokens.is(i - 1, ")");
      i = tokens.closing(i);
      if (tokens.is(i + 1, "END_TEST")) {
        return i + 1;
      } else if (tokens.is(i, ";")
          || (!tokens.is(i + 1, ";", ",", ".", "{", "catch", "else")
              && (function || startsLine(i + 1)))) {
        return i;
      }
    }
    return tokens.size() - 1;
  }

  private boolean startsLine(int token) {
    return token >= tokens.size() || tokens.before(token).contains("\n");
  }

  /** Comments stand by themselves if an empty line follows, or if they start the file. */
  private void cutComments(int token) {
    int end = tokens.start(token);
    for (int at = done, next; at < end; at = next) {
      next = Math.max(at + 1, CLexer.endOfBlank(text, at));
      boolean heads = done == 0 && next == end && tokens.is(token, "#");
      if ((text.startsWith("\n\n", at) || heads) && !text.substring(done, at).isBlank()) {
        cut(next);
      }
    }
  }

  /** The rest of a token's line belongs to it. */
  private void cutAfter(int token) {
    int at = tokens.end(token);
    while (at < tokens.start(token + 1) && text.charAt(at - 1) != '\n') {
      at = Math.max(at + 1, CLexer.endOfBlank(text, at));
    }
    cut(at);
  }

  private void cut(int end) {
    if (end > done) {
      pieces.add(new Piece(text.substring(done, end)));
      done = end;
    }
  }

  private List<Piece> finish() {
    cut(text.length());
    return pieces;
  }
}
