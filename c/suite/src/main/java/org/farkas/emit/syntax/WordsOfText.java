package org.farkas.emit.syntax;

import java.util.SortedSet;
import java.util.TreeSet;
import org.farkas.base.text.CLexer;

/** Finds the names and keywords of C text, which compilers would look for among macros. */
public final class WordsOfText {

  private WordsOfText() {}

  /** All but those of comments, texts and characters. */
  public static SortedSet<String> of(String text) {
    SortedSet<String> words = new TreeSet<>();
    for (CLexer.Token token : CLexer.tokens(text)) {
      if (Character.isJavaIdentifierStart(token.text().charAt(0)) && !token.text().endsWith("\"")) {
        words.add(token.text());
      }
    }
    return words;
  }
}
