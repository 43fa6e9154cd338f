package org.farkas.app.project.scope;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.farkas.app.project.sources.PlainFolder;
import org.farkas.base.GitIgnore;
import org.farkas.base.ProjectFiles;
import org.farkas.base.text.CLexer;
import org.farkas.base.text.Include;
import org.farkas.search.Corpus;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * How a project uses its functions, as far as the text of its files shows: which are public, what
 * callers pass, and which framework its tests use. No verdict rests on it. Safe for several
 * threads.
 */
@NullMarked
public final class ProjectUsage {
  private static final int MAX_VISITED_FILES = 20_000;
  private static final long MAX_FILE_BYTES = 400_000;
  private static final long MAX_BYTES = 6_000_000;
  private static final int MAX_LITERALS = 16;
  private static final Pattern HEADER = Pattern.compile(".*\\.h(h|pp|xx)?");
  private static final Pattern CODE = Pattern.compile(".*\\.[ch](c|h|pp|xx)?");
  private static final Pattern INTERNAL =
      Pattern.compile(
          "(?i)(.*[-_/.])?(internals?|priv(ate)?|impl|details?)([-_/.].*)?|.*[-_](int|p)\\.h");
  private static final Pattern EXPORTED = Pattern.compile("(?i)(.*/)?(include|public|api)/.*");
  private static final Pattern NUMBER =
      Pattern.compile(
          "(-?(?:[1-9]\\d{0,14}(?:\\.\\d+)?|0\\.\\d+|0[xX]\\p{XDigit}{1,12}))[uUlLfF]*");
  private static final Pattern STRING =
      Pattern.compile("\"((?:[ !#-\\[\\]-~]|\\\\[nrt\"\\\\]){1,60})\"");
  private static final Pattern FRAMEWORK =
      Pattern.compile(
          "(?:.*/)?(catch|doctest|gtest|cmocka|unity|CppUTest)(?:2?/.*|(?:_amalgamated)?\\.h(?:pp)?)");

  private final Path root;
  private @Nullable List<Path> files;
  private @Nullable Map<String, Set<String>> headersByFunction;
  private @Nullable Map<List<Object>, Set<Object>> literals;

  public ProjectUsage(Path root) {
    this.root = root;
  }

  /**
   * Whether a public header declares a function. A file that has no header at all, or whose names
   * come from macros, is taken to be public.
   *
   * @param siblings the functions with external linkage in its file
   */
  public synchronized boolean isPublic(String function, Collection<String> siblings) {
    Map<String, Set<String>> all = headers();
    Set<String> own = all.getOrDefault(function, Set.of());
    Set<String> ofFile =
        siblings.stream()
            .flatMap(it -> all.getOrDefault(it, Set.of()).stream())
            .collect(Collectors.toSet());
    boolean exports =
        files().stream().map(Path::toString).anyMatch(it -> it.startsWith("include/"))
            || ofFile.stream().anyMatch(EXPORTED.asMatchPredicate());
    return (own.isEmpty() && ofFile.isEmpty())
        || own.stream()
            .anyMatch(
                it ->
                    !INTERNAL.matcher(it).matches()
                        && (!exports || EXPORTED.matcher(it).matches()));
  }

  /** Those of a library's headers, named from the root, whose paths say that they are public. */
  public static List<Path> publicHeaders(List<Path> headers) {
    List<Path> open =
        headers.stream().filter(it -> !INTERNAL.matcher(it.toString()).matches()).toList();
    List<Path> exported =
        open.stream().filter(it -> EXPORTED.matcher(it.toString()).matches()).toList();
    return exported.isEmpty() ? open : exported;
  }

  private Map<String, Set<String>> headers() {
    if (headersByFunction == null) {
      Map<String, Set<String>> found = new HashMap<>();
      read(
          it -> HEADER.matcher(it.toString()).matches() && !TestFiles.isTest(it),
          (file, text) ->
              CLexer.tokens(text)
                  .forEach(
                      it ->
                          found
                              .computeIfAbsent(it.text(), _ -> new HashSet<>())
                              .add(file.toString())));
      headersByFunction = found;
    }
    return headersByFunction;
  }

  /** See {@link Corpus.Literals}. It leaves out 0 and 1, which hide mistakes. */
  public synchronized List<Object> literals(String function, int count, int position) {
    if (literals == null) {
      Map<List<Object>, Set<Object>> found = new HashMap<>();
      List<Path> callers =
          files().stream()
              .filter(
                  it ->
                      !HEADER.matcher(it.toString()).matches()
                          && !Files.isSymbolicLink(root.resolve(it)))
              .toList();
      read(
          Set.copyOf(GitIgnore.unignored(root, callers))::contains,
          (_, text) -> addCalls(text, found));
      literals = found;
    }
    return List.copyOf(literals.getOrDefault(List.of(function, count, position), Set.of()));
  }

  private static void addCalls(String text, Map<List<Object>, Set<Object>> found) {
    List<CLexer.Token> tokens = CLexer.tokens(text);
    // For each open bracket, its index and those of its commas.
    Deque<List<Integer>> open = new ArrayDeque<>();
    for (int i = 1; i < tokens.size(); i++) {
      String token = tokens.get(i).text();
      if (token.equals("(") || token.equals("{")) {
        open.push(new ArrayList<>(List.of(i)));
      } else if (!open.isEmpty() && token.equals(",")) {
        open.element().add(i);
      } else if (!open.isEmpty() && (token.equals(")") || token.equals("}"))) {
        List<Integer> marks = open.pop();
        marks.add(i);
        for (int k = 0; token.equals(")") && k + 1 < marks.size(); k++) {
          List<Object> key = List.of(tokens.get(marks.getFirst() - 1).text(), marks.size() - 1, k);
          if (marks.get(k + 1) - marks.get(k) <= 5
              && found.getOrDefault(key, Set.of()).size() < MAX_LITERALS) {
            literal(
                    text.substring(
                            tokens.get(marks.get(k)).end(), tokens.get(marks.get(k + 1)).start())
                        .strip())
                .ifPresent(it -> found.computeIfAbsent(key, _ -> new LinkedHashSet<>()).add(it));
          }
        }
      }
    }
  }

  private static Optional<Object> literal(String text) {
    Matcher number = NUMBER.matcher(text);
    if (number.matches()) {
      double value =
          text.contains(".")
              ? Double.parseDouble(number.group(1))
              : Long.decode(number.group(1)).doubleValue();
      return value == 0 || Math.abs(value) == 1 ? Optional.empty() : Optional.of(value);
    }
    return Optional.of(STRING.matcher(text))
        .filter(Matcher::matches)
        .map(it -> it.group(1).translateEscapes());
  }

  /** The value of {@code --framework} for what most of the project's tests include. */
  public synchronized Optional<String> framework() {
    Map<String, Integer> counts = new TreeMap<>();
    read(
        it -> TestFiles.isTest(it) && !HEADER.matcher(it.toString()).matches(),
        (_, text) ->
            Include.namesIn(text).stream()
                .map(FRAMEWORK::matcher)
                .filter(Matcher::matches)
                .findFirst()
                .map(it -> it.group(1))
                .or(() -> Optional.of("check").filter(_ -> text.contains("tcase_add_test")))
                .ifPresent(it -> counts.merge(it, 1, Integer::sum)));
    return counts.entrySet().stream()
        .max(Map.Entry.comparingByValue())
        .map(
            it ->
                Map.of("catch", "catch2", "gtest", "googletest")
                    .getOrDefault(it.getKey(), it.getKey().toLowerCase(Locale.ROOT)));
  }

  private void read(Predicate<Path> wanted, BiConsumer<Path, String> reader) {
    long left = MAX_BYTES;
    for (Path file : files().stream().filter(wanted).toList()) {
      long bytes = root.resolve(file).toFile().length();
      if (bytes > 0 && bytes <= Math.min(left, MAX_FILE_BYTES)) {
        left -= bytes;
        reader.accept(file, ProjectFiles.text(root.resolve(file), StandardCharsets.ISO_8859_1));
      }
    }
  }

  private List<Path> files() {
    if (files == null) {
      List<Path> all = new ArrayList<>();
      ProjectFiles.walk(
          root,
          folder ->
              folder.equals(root)
                  || (all.size() < MAX_VISITED_FILES
                      && !ProjectFiles.name(folder).startsWith(".")
                      && !PlainFolder.isOutput(folder)),
          all::add);
      files =
          all.stream()
              .map(root::relativize)
              .filter(it -> CODE.matcher(it.toString()).matches())
              .sorted(
                  Comparator.comparingInt(Path::getNameCount)
                      .thenComparing(Comparator.naturalOrder()))
              .toList();
    }
    return files;
  }
}
