package org.farkas.app.project.callees;

import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.source.Language;
import org.jspecify.annotations.NullMarked;

/**
 * Guesses from the text of a project's files which of them define a symbol, so that only a few have
 * to be compiled.
 */
@NullMarked
final class DefinitionIndex {
  /** A shorter word occurs in too many names by chance. */
  private static final int MIN_PART_LENGTH = 4;

  private static final int MAX_GUESSES = 4;

  /** By name, the files in which it is followed by a parameter list and a body. */
  private final Map<String, SequencedSet<ModuleSource>> functions = new HashMap<>();

  /** The same for other names at file scope: variables, prototypes and the arguments of macros. */
  private final Map<String, SequencedSet<ModuleSource>> others = new HashMap<>();

  /** The same for the macro arguments in the heads of functions, as in {@code API(open)(…) {…}}. */
  private final Map<String, SequencedSet<ModuleSource>> parts = new HashMap<>();

  DefinitionIndex(Path root, List<ModuleSource> files) {
    for (ModuleSource file : ProjectCode.in(Language.C, files)) {
      for (Declaration each : Declaration.in(root.resolve(file.file()), "()=[,")) {
        List<String> head = each.head();
        add(head, each.braces() && !head.isEmpty() && head.getLast().equals(")"), file);
      }
    }
  }

  private void add(List<String> head, boolean hasBody, ModuleSource file) {
    if (head.contains("static") || (!hasBody && head.contains("extern"))) {
      return;
    }
    int depth = 0;
    for (int i = 0; i < head.size(); i++) {
      String word = head.get(i);
      String next = i + 1 < head.size() ? head.get(i + 1) : ";";
      depth += word.equals("(") ? 1 : word.equals(")") ? -1 : 0;
      if (depth == 0 && "(=[,;".contains(next)) {
        add(hasBody && next.equals("(") ? functions : others, word, file);
      } else if (depth == 1 && next.equals(")") && head.get(i - 1).equals("(")) {
        add(parts, word, file);
      }
    }
  }

  private static void add(
      Map<String, SequencedSet<ModuleSource>> map, String word, ModuleSource file) {
    map.computeIfAbsent(word, _ -> new LinkedHashSet<>()).add(file);
  }

  /** Whether some file has the text of an external function of this name. */
  boolean hasFunction(String name) {
    return functions.containsKey(name);
  }

  /** The files that may define a symbol, the likeliest first. */
  List<ModuleSource> candidates(String symbol) {
    Stream<ModuleSource> guesses =
        Stream.concat(
            in(others, symbol),
            partsOf(symbol).flatMap(part -> Stream.concat(in(parts, part), in(functions, part))));
    return Stream.concat(in(functions, symbol), guesses.distinct().limit(MAX_GUESSES))
        .distinct()
        .toList();
  }

  /** What a macro may have made a name from, the longest first: at least half of it. */
  private static Stream<String> partsOf(String name) {
    int least = Math.max(MIN_PART_LENGTH, name.length() / 2);
    return IntStream.iterate(name.length(), length -> length >= least, length -> length - 1)
        .boxed()
        .flatMap(
            length ->
                IntStream.rangeClosed(0, name.length() - length)
                    .mapToObj(start -> name.substring(start, start + length)));
  }

  private static Stream<ModuleSource> in(Map<String, SequencedSet<ModuleSource>> map, String word) {
    return Optional.ofNullable(map.get(word)).stream().flatMap(Collection::stream);
  }
}
