package org.farkas.frontend.scan;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.farkas.base.DebugLog;
import org.farkas.base.text.CLexer;
import org.jspecify.annotations.NullMarked;

/**
 * A declaration at file scope, as far as its text shows without a compiler.
 *
 * @param head its words and some punctuation, up to its body or semicolon
 * @param braces whether a body or an initialiser in braces follows
 */
@NullMarked
public record Declaration(List<String> head, boolean braces) {
  /**
   * The declarations of a file; none if it cannot be read. As a module, the file reports that
   * error.
   */
  public static List<Declaration> in(Path file, boolean cpp) {
    try {
      return in(Files.readString(file, StandardCharsets.ISO_8859_1), cpp);
    } catch (IOException e) {
      DebugLog.failure("indexing " + file, e);
      return List.of();
    }
  }

  /** The unqualified name that a C++ declaration introduces. */
  public Optional<String> name() {
    boolean type =
        !head.contains("(")
            && !Collections.disjoint(head, Set.of("class", "struct", "union", "enum"));
    int end =
        (int)
            head.stream()
                .takeWhile(
                    it -> !Set.of("(", "=", "[", "final").contains(it) && !(type && it.equals(":")))
                .count();
    return end < 2 || head.get(end - 2).equals(":") || head.contains("operator")
        ? Optional.empty()
        : Optional.of(head.get(end - 1)).filter(it -> it.matches("\\w+"));
  }

  private static List<Declaration> in(String text, boolean cpp) {
    String punctuation = cpp ? "()=[:" : "()=[,";
    List<Declaration> all = new ArrayList<>();
    List<String> head = new ArrayList<>();
    int depth = 0;
    for (CLexer.Token token : CLexer.tokens(text)) {
      char first = token.text().charAt(0);
      if (token.directive() >= 0) {
        continue;
      }
      if (first == '}') {
        // Branches of #if may open more braces than they close.
        depth = text.startsWith("\n", token.start() - 1) ? 0 : Math.max(0, depth - 1);
      } else if (depth > 0) {
        depth += first == '{' ? 1 : 0;
      } else if (first == '{' || first == ';') {
        if (!(cpp && head.contains("namespace")) && !head.equals(List.of("extern"))) {
          all.add(new Declaration(List.copyOf(head), first == '{'));
          depth += first == '{' ? 1 : 0;
        }
        head.clear();
      } else if (CLexer.isInWord(first) || punctuation.indexOf(first) >= 0) {
        head.add(token.text());
      }
    }
    all.add(new Declaration(head, false)); // a macro needs no semicolon
    return all;
  }
}
