package org.farkas.frontend.clang.mutants;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.farkas.model.Mutant;
import org.jspecify.annotations.NullMarked;

/**
 * Where a mutant differs from the preprocessed text. It outlives the syntax tree.
 *
 * @param start byte offset of the expression that is replaced
 * @param replacement an expression of the same type; empty if a statement is deleted
 */
@NullMarked
public record Change(Mutant mutant, int start, int end, List<Piece> replacement) {
  /** A part of a replacement. */
  public sealed interface Piece {}

  /** New text. */
  public record Words(String text) implements Piece {}

  /** A stretch of the preprocessed text. */
  public record Excerpt(int start, int end) implements Piece {}

  /** The same with another {@link Mutant#id}. */
  public Change numbered(int id) {
    return new Change(
        new Mutant(
            id,
            mutant.function(),
            mutant.kind(),
            mutant.where(),
            mutant.text(),
            mutant.replacement()),
        start,
        end,
        replacement);
  }

  /** The replacement as text on one line, given the text of each excerpt. */
  public String text(Function<Excerpt, String> excerpts) {
    return replacement.stream()
        .map(
            piece ->
                switch (piece) {
                  case Words words -> words.text();
                  case Excerpt excerpt ->
                      excerpts
                          .apply(excerpt)
                          .lines()
                          .filter(line -> !line.startsWith("#"))
                          .collect(Collectors.joining(" "));
                })
        .collect(Collectors.joining());
  }
}
