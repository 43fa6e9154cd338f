package org.farkas.app.project.callees;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.stream.Stream;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.base.DebugLog;
import org.farkas.frontend.clang.lowering.Demangler;
import org.jspecify.annotations.NullMarked;

/** Guesses from the text of a project's C++ files which of them define a symbol. */
@NullMarked
final class CppDefinitionIndex {
  private static final int MAX_GUESSES = 4;
  private static final String OPERATOR = "operator";

  /** By {@code name}, {@code Scope::name} and {@code Scope::}, the files with a definition. */
  private final Map<String, SequencedSet<ModuleSource>> definers = new HashMap<>();

  CppDefinitionIndex(Path root, List<ModuleSource> files) {
    for (ModuleSource file : files) {
      try {
        scan(Files.readString(root.resolve(file.file()), StandardCharsets.ISO_8859_1), file);
      } catch (IOException e) {
        DebugLog.failure("indexing " + file.file(), e); // as a module it reports the error
      }
    }
  }

  private void scan(String text, ModuleSource file) {
    List<String> head = new ArrayList<>();
    int depth = 0;
    for (int at = 0, end; at < text.length(); at = end) {
      char first = text.charAt(at);
      end = DefinitionIndex.tokenEnd(text, at);
      if (first == '}') {
        // Branches of #if may open more braces than they close.
        depth = at > 0 && text.charAt(at - 1) == '\n' ? 0 : Math.max(0, depth - 1);
      } else if (depth > 0) {
        depth += first == '{' ? 1 : 0;
      } else if (first == '{' || first == ';') {
        if (!head.contains("namespace") && !head.equals(List.of("extern"))) {
          add(head, first == '{', file);
          depth += first == '{' ? 1 : 0;
        }
        head.clear();
      } else if (DefinitionIndex.isInWord(first) || "()=[:".indexOf(first) >= 0) {
        head.add(text.substring(at, end));
      }
    }
  }

  private void add(List<String> head, boolean hasBody, ModuleSource file) {
    if (head.contains("static") || (!hasBody && head.contains("extern") && !head.contains("="))) {
      return;
    }
    int depth = 0;
    for (int i = 0; i < head.size() && !head.get(i).equals("="); i++) {
      String word = head.get(i);
      String next = i + 1 < head.size() ? head.get(i + 1) : "=";
      depth += word.equals("(") ? 1 : word.equals(")") ? -1 : 0;
      if (depth == 0 && (word.equals(OPERATOR) || "(=[".contains(next))) {
        boolean qualified = i >= 3 && head.subList(i - 2, i).equals(List.of(":", ":"));
        String scope = qualified ? head.get(i - 3) + "::" : "";
        Stream.of(scope + word, scope)
            .forEach(key -> definers.computeIfAbsent(key, _ -> new LinkedHashSet<>()).add(file));
      }
    }
  }

  /** The files that may define a symbol, the likeliest first. */
  List<ModuleSource> candidates(String symbol) {
    String name =
        Demangler.readable(symbol)
            .replaceFirst("^[\\w -]+ (for|to) ", "")
            .replaceFirst("\\boperator\\b.*", OPERATOR)
            .replaceAll("\\[abi:\\w+]|~|[(<].*", "");
    List<String> parts = List.of(name.split("::", -1));
    String last = parts.getLast();
    Stream<String> keys =
        symbol.matches("_ZT[VIST].*")
            ? Stream.of(last + "::")
            : Stream.of(parts.get(Math.max(0, parts.size() - 2)) + "::" + last, last);
    return keys.flatMap(key -> definers.getOrDefault(key, new LinkedHashSet<>()).stream())
        .distinct()
        .limit(MAX_GUESSES)
        .toList();
  }
}
