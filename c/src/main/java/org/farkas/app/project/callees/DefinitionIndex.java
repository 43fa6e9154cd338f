package org.farkas.app.project.callees;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.base.DebugLog;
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

  /** Comments, literals and directives, which are skipped; or a word or a bracket. */
  private static final Pattern TOKEN =
      Pattern.compile(
          "//[^\\n]*+|/\\*(?s:.*?)\\*/|\"(?:[^\"\\\\\\n]++|\\\\.)*+\"|'(?:[^'\\\\\\n]++|\\\\.)*+'"
              + "|#(?:[^\\n\\\\]++|\\\\\\r?(?s:.))*+|([\\w$]++|[{}();=\\[,])");

  /** By name, the files in which it is followed by a parameter list and a body. */
  private final Map<String, SequencedSet<ModuleSource>> functions = new HashMap<>();

  /** The same for other names at file scope: variables, prototypes and the arguments of macros. */
  private final Map<String, SequencedSet<ModuleSource>> others = new HashMap<>();

  /** The same for the macro arguments in the heads of functions, as in {@code API(open)(…) {…}}. */
  private final Map<String, SequencedSet<ModuleSource>> parts = new HashMap<>();

  DefinitionIndex(Path root, List<ModuleSource> files) {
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
    for (Matcher token = TOKEN.matcher(text); token.find(); ) {
      if (token.start(1) < 0) {
        continue;
      }
      char first = text.charAt(token.start());
      if (first == '}') {
        // Branches of #if may open more braces than they close.
        boolean atLineStart = token.start() > 0 && text.charAt(token.start() - 1) == '\n';
        depth = atLineStart ? 0 : Math.max(0, depth - 1);
      } else if (depth == 0 && (first == '{' || first == ';')) {
        add(head, first == '{' && !head.isEmpty() && head.getLast().equals(")"), file);
        head.clear();
      } else if (depth == 0) {
        head.add(token.group());
      }
      depth += first == '{' ? 1 : 0;
    }
    add(head, false, file);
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
