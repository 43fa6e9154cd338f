package org.farkas.app.requirements;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.committed.text.Piece;
import org.farkas.app.committed.text.SuiteText;
import org.farkas.app.committed.text.Tokens;
import org.farkas.base.ProjectFiles;
import org.farkas.job.output.Manifest;
import org.jspecify.annotations.NullMarked;

/**
 * A test in a source file, with the requirements that its comments name.
 *
 * @param name as the file has it
 * @param words by which a framework would report it, such as its group and its label
 */
@NullMarked
public record TestLink(Path file, String name, List<String> words, Set<String> requirements) {
  private static final String TAG = "@requirement";
  private static final String ID = "[\\p{L}\\p{N}_](?:[\\p{L}\\p{N}_.:/#-]*[\\p{L}\\p{N}_])?";

  /** A further id has a digit or a hyphen, unlike the first word of a remark. */
  private static final Pattern LINK =
      Pattern.compile(
          TAG
              + "s?[:{(\\h]++(%1$s(?:(?:\\h*[,;]\\h*(?=[^\\s,]*[\\d_-])|\\h+(?=\\p{L}+[-_]\\S*\\d))%1$s)*+)"
                  .formatted(ID));

  private static final Pattern SOURCE = Pattern.compile(".*\\.(c|cc|cpp|cxx|h|hpp|java)");

  /** The tests of a suite of Farkas, whose files are given with the main one first. */
  public static List<TestLink> ofSuite(List<Path> files) {
    SuiteText text = read(files);
    Map<String, Set<String>> links = new HashMap<>();
    linked(text)
        .forEach(
            (piece, ids) ->
                links
                    .computeIfAbsent(text.testOf(piece).orElse(piece.name()), _ -> new TreeSet<>())
                    .addAll(ids));
    return Stream.concat(text.tests().stream(), links.keySet().stream().sorted())
        .distinct()
        .filter(it -> !it.isEmpty())
        .map(
            it -> new TestLink(files.getFirst(), it, List.of(it), links.getOrDefault(it, Set.of())))
        .toList();
  }

  /** The names of the tests of a suite that its framework reports under some titles. */
  public static Set<String> named(List<Path> files, List<String> titles) {
    SuiteText text = titles.isEmpty() ? SuiteText.EMPTY : read(files);
    return titles.stream()
        .map(it -> text.titled(it).orElse(it.replaceFirst(".*\\.", "")))
        .collect(Collectors.toSet());
  }

  public static boolean occursIn(Path file) {
    return ProjectFiles.text(file, StandardCharsets.ISO_8859_1).contains(TAG);
  }

  /**
   * The linked tests of the project itself: those in files with "test" or "spec" in their paths.
   */
  public static List<TestLink> below(Path root) {
    List<TestLink> all = new ArrayList<>();
    ProjectFiles.walk(
        root,
        it ->
            it.equals(root)
                || !(String.valueOf(it.getFileName()).matches("\\..*|target|node_modules")
                    || Stream.of(Manifest.OPTIONS_FILE, Manifest.FILE_NAME, "CMakeCache.txt")
                        .map(it::resolve)
                        .anyMatch(Files::exists)),
        file -> {
          String path = root.relativize(file).toString();
          if (SOURCE.matcher(path).matches()
              && path.matches("(?i).*(test|spec|check).*")
              && !path.matches(".*\\wFarkas(Tests?|TestCase|UnitTest|Spec)?\\.java")
              && occursIn(file)) {
            linked(read(List.of(file)))
                .forEach(
                    (piece, ids) -> {
                      List<String> words = words(file, piece);
                      all.add(new TestLink(file, String.join(".", words), words, ids));
                    });
          }
        });
    all.sort(Comparator.comparing(TestLink::file));
    return all;
  }

  private static SuiteText read(List<Path> files) {
    return new SuiteText(
        files.stream()
            .collect(
                Collectors.toMap(
                    Path::toString,
                    it -> ProjectFiles.text(it, StandardCharsets.UTF_8).replace("\r\n", "\n"))));
  }

  /** A comment that stands by itself belongs to the next declaration. */
  private static Map<Piece, Set<String>> linked(SuiteText text) {
    Map<Piece, Set<String>> links = new LinkedHashMap<>();
    Set<String> ids = new TreeSet<>();
    for (Piece piece : text.pieces().toList()) {
      LINK.matcher(piece.tokens().comments().replaceAll(",\\h*\\R[\\h*/]*", ", "))
          .results()
          .forEach(it -> ids.addAll(List.of(it.group(1).split("[,;\\h]+", -1))));
      if (piece.tokens().size() > 0 && !ids.isEmpty()) {
        links.put(piece, new TreeSet<>(ids));
        ids.clear();
      }
    }
    return links;
  }

  /** A comment on {@code main}, or before the includes, stands for the whole program. */
  private static List<String> words(Path file, Piece piece) {
    String stem = String.valueOf(file.getFileName()).replaceFirst("\\.\\w+$", "");
    Tokens tokens = piece.tokens();
    if (piece.name().isEmpty() || piece.name().equals("main") || piece.name().equals(stem)) {
      return List.of(stem);
    } else if (!tokens.is(1, "(")) {
      return file.toString().endsWith(".java")
          ? List.of(stem, piece.name())
          : List.of(piece.name());
    }
    return tokens.is(3, ",") && !tokens.text(2).startsWith("\"")
        ? List.of(tokens.text(2), tokens.text(4).replace("\"", ""))
        : List.of(tokens.text(2).replace("\"", ""));
  }

  /** Its names among those that a runner reports. Without a framework, that is its program. */
  public List<String> among(Set<String> reported) {
    List<String> own = reported.stream().filter(this::isCalled).toList();
    String program =
        "(.*/)?" + Pattern.quote(String.valueOf(file.getFileName()).replaceFirst("\\.\\w+$", ""));
    return own.isEmpty() ? reported.stream().filter(it -> it.matches(program)).toList() : own;
  }

  /** Whether a runner's name for a test means this one. */
  public boolean isCalled(String reported) {
    return words.stream().allMatch(reported::contains)
        && Pattern.compile(
                words.stream()
                    .map(Pattern::quote)
                    .collect(Collectors.joining("\\W+", "(?<!\\w)", "(?!\\w)")))
            .matcher(reported)
            .find();
  }
}
