package org.farkas.app.project.library;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.farkas.app.committed.text.Tokens;
import org.farkas.base.ContentHash;
import org.farkas.base.ProjectFiles;
import org.farkas.frontend.clang.MeasuredSource;
import org.jspecify.annotations.NullMarked;

/** Short hashes of the functions of a library. An installed file lists them in its last comment. */
@NullMarked
final class FunctionChecksums {
  private static final String LABEL = "Checksums of the functions that have had their rows:";
  private static final Pattern COMMENT =
      Pattern.compile(
          "(?s)\\n*/\\*[\\s*]*" + LABEL.replace(" ", "[\\s*]+") + "(.*?)\\*/[ \\t]*\\n?");

  /** A changed function keeps its hash once in about 260,000 times for each function. */
  private static final int DIGITS = 3;

  private static final int LINE_DIGITS = 72;

  /** By the name that callers use. Overloads have several. */
  private final Map<String, SortedSet<String>> hashes = new TreeMap<>();

  FunctionChecksums(OpenLibrary library) {
    Map<String, List<MeasuredSource.Definition>> byFile =
        library
            .marks()
            .flatMap(it -> it.model().functions().stream())
            .collect(Collectors.groupingBy(it -> it.where().file()));
    byFile.forEach(
        (file, functions) -> {
          String text =
              ProjectFiles.text(library.context.root().resolve(file), StandardCharsets.ISO_8859_1);
          Tokens tokens = new Tokens(text);
          int[] starts = IntStream.range(0, tokens.size()).map(tokens::start).toArray();
          int[] lines =
              IntStream.rangeClosed(0, text.length())
                  .filter(i -> i == 0 || text.charAt(i - 1) == '\n')
                  .toArray();
          for (MeasuredSource.Definition each : functions) {
            int found =
                Arrays.binarySearch(
                    starts, lines[Math.clamp(each.where().line() - 1L, 0, lines.length - 1)]);
            hashes
                .computeIfAbsent(each.qualifiedName(), _ -> new TreeSet<>())
                .add(hash(tokens, found < 0 ? -found - 1 : found));
          }
        });
  }

  /** The hash ends with the body. In a constructor, initialisers with braces may come first. */
  private static String hash(Tokens tokens, int start) {
    int end = start - 1;
    do {
      end = tokens.next(tokens.next(end + 1, "{") + 1, "}");
    } while (tokens.is(end + 1, ",", "{"));
    ContentHash hash = new ContentHash();
    IntStream.range(start, Math.min(end, tokens.size())).mapToObj(tokens::text).forEach(hash::add);
    return Base64.getUrlEncoder()
        .encodeToString(HexFormat.of().parseHex(hash.toString(), 0, 2 * DIGITS))
        .substring(0, DIGITS);
  }

  int size() {
    return hashes.size();
  }

  /** The functions that a file does not list. If the user has deleted its list, there are none. */
  Set<String> changedSince(String file) {
    Matcher comment = COMMENT.matcher(file);
    if (!comment.find()) {
      return Set.of();
    }
    Set<String> known =
        Pattern.compile("[\\w-]{" + DIGITS + "}")
            .matcher(comment.group(1))
            .results()
            .map(MatchResult::group)
            .collect(Collectors.toSet());
    return hashes.entrySet().stream()
        .filter(it -> !known.containsAll(it.getValue()))
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }

  static String withoutList(String file) {
    return COMMENT.matcher(file).replaceFirst("\n");
  }

  /** A file with the present list at its end. */
  String listedIn(String file) {
    String all =
        hashes.values().stream()
            .flatMap(Set::stream)
            .distinct()
            .sorted()
            .collect(Collectors.joining());
    return "%s\n\n/*\n * %s\n%s */\n"
        .formatted(
            withoutList(file).stripTrailing(),
            LABEL,
            all.replaceAll("(.{1," + LINE_DIGITS + "})", " * $1\n"));
  }
}
