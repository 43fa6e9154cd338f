package org.farkas.app.committed.text;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;

/**
 * Moves all that precedes the first test of a C or C++ suite into a header, so that the suite opens
 * with its tests.
 *
 * @param suite the name of the file with the tests
 * @param name that of the header
 * @param keepsSource whether the suite itself must include its source, as coverage on boards needs
 */
@NullMarked
public record SupportFile(String suite, String name, boolean keepsSource) {
  /** Less supporting code is no obstacle to a reader. */
  private static final int MOST_LINES_IN_SUITE = 40;

  /** Whether a suite that is not committed yet should get one. */
  public boolean paysFor(SuiteText text) {
    return Piece.join(support(text)).lines().count() > MOST_LINES_IN_SUITE;
  }

  /**
   * The suite with the header.
   *
   * @param shorten may change the text of the header
   */
  public SuiteText apart(SuiteText text, UnaryOperator<String> shorten) {
    List<Piece> all = Objects.requireNonNull(text.files.get(suite));
    List<Piece> support = support(text);
    int start = headLength(all);
    Map<String, String> texts = text.texts();
    texts.put(
        name,
        "/* The stubs and helpers of %s, written by Farkas. */\n".formatted(suite)
            + shorten.apply(Piece.join(support)).stripTrailing()
            + "\n");
    texts.put(
        suite,
        Piece.join(all.subList(0, start))
            + "\n#include \"%s\"\n\n".formatted(name)
            + Piece.join(all.subList(start + support.size(), all.size())).stripLeading());
    return new SuiteText(texts);
  }

  /** The pieces that stay at the top: the comment, and the paragraph that includes the source. */
  private int headLength(List<Piece> pieces) {
    int end = (int) pieces.stream().limit(1).filter(it -> it.key().equals(Piece.HEADER)).count();
    for (int i = end; keepsSource && i < pieces.size(); i++) {
      Piece piece = pieces.get(i);
      boolean includes =
          piece.isDirective()
              && piece.mentions("include")
              && piece.tokens().texts().anyMatch(it -> it.matches("\".*/.*"));
      if (includes
          || (i == end && i > 1 && piece.isDirective() && !piece.text().startsWith("\n"))) {
        end = i + 1;
      }
    }
    return end;
  }

  private List<Piece> support(SuiteText text) {
    List<Piece> all = text.files.getOrDefault(suite, List.of());
    return all.stream()
        .skip(headLength(all))
        .takeWhile(it -> text.testOf(it).isEmpty() && !it.isTable() && !it.listsTests())
        .toList();
  }
}
