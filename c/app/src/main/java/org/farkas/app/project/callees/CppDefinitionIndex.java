package org.farkas.app.project.callees;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.stream.Stream;
import org.farkas.app.project.sources.ModuleSource;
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
      Declaration.in(root.resolve(file.file()), "()=[:")
          .forEach(each -> add(each.head(), each.braces(), file));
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
