package org.farkas.app.committed.text;

import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.base.text.CLexer;
import org.farkas.base.text.CLexer.Token;
import org.jspecify.annotations.NullMarked;

/** The tokens of some C, C++ or Java text, with their places. */
@NullMarked
public final class Tokens {
  private static final Pattern TEXT_BLOCK =
      Pattern.compile("(?s)\"\"\"[ \\t]*\\R(?:[^\"\\\\]++|\\\\.|\"(?!\"\"))*+\"\"\"");

  private final String source;
  private final List<Token> tokens;

  public Tokens(String source) {
    this.source = source;
    this.tokens =
        CLexer.tokens(
            TEXT_BLOCK
                .matcher(source)
                .replaceAll(it -> '"' + " ".repeat(it.group().length() - 2) + '"'));
  }

  public int size() {
    return tokens.size();
  }

  /** Empty before the first token and after the last. */
  public String text(int index) {
    return index < 0 || index >= size() ? "" : source.substring(start(index), end(index));
  }

  public boolean is(int index, String... texts) {
    return Arrays.asList(texts).contains(text(index));
  }

  public int start(int index) {
    return index >= size() ? source.length() : tokens.get(index).start();
  }

  public int end(int index) {
    return index < 0 ? 0 : tokens.get(index).end();
  }

  public Stream<String> texts() {
    return IntStream.range(0, size()).mapToObj(this::text);
  }

  boolean isWord(int index) {
    return !text(index).isEmpty() && Character.isJavaIdentifierStart(text(index).charAt(0));
  }

  /** The index of the {@code #} of the directive that a token is part of, or -1. */
  int directive(int index) {
    return index >= size() ? -1 : tokens.get(index).directive();
  }

  /** The white space and comments before a token. */
  String before(int index) {
    return source.substring(end(index - 1), start(index));
  }

  /** The index of the bracket that closes the one at an index; that index if it opens none. */
  int closing(int index) {
    int depth = 0;
    for (int i = index; i < size(); i++) {
      depth +=
          switch (tokens.get(i).text()) {
            case "(", "[", "{" -> 1;
            case ")", "]", "}" -> -1;
            default -> 0;
          };
      if (depth <= 0) {
        return i;
      }
    }
    return Math.max(index, size() - 1);
  }

  /** The first of some tokens from an index on, outside further brackets; else {@link #size}. */
  public int next(int from, String... texts) {
    int i = from;
    while (i < size() && !is(i, texts)) {
      i = closing(i) + 1;
    }
    return i;
  }

  public String comments() {
    return IntStream.rangeClosed(0, size())
        .mapToObj(this::before)
        .filter(it -> !it.isBlank())
        .collect(Collectors.joining("\n"));
  }

  /** The text with spaces in place of its comments. Lines and offsets stay. */
  public String withoutComments() {
    return IntStream.rangeClosed(0, size())
        .mapToObj(
            i -> (before(i).isBlank() ? before(i) : before(i).replaceAll("\\S", " ")) + text(i))
        .collect(Collectors.joining());
  }

  /** The code without all that a formatter changes, which includes the splitting of strings. */
  String code() {
    return texts().collect(Collectors.joining("\n")).replace("\"\n+\n\"", "").replace("\"\n\"", "");
  }

  /** The text with other tokens, which a function gives by their indices. */
  public String replaced(IntFunction<String> token) {
    return IntStream.range(0, size())
        .mapToObj(i -> before(i) + token.apply(i))
        .collect(Collectors.joining("", "", before(size())));
  }
}
