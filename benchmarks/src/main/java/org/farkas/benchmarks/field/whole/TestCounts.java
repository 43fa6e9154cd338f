package org.farkas.benchmarks.field.whole;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.app.committed.text.Piece;
import org.farkas.app.committed.text.SuiteText;
import org.farkas.app.committed.text.Tokens;
import org.farkas.base.ProjectFiles;
import org.farkas.base.TestFlaw;
import org.farkas.base.json.RecordJson;
import org.jspecify.annotations.NullMarked;

/** Counts what makes the delivered tests hard to review. It reads them as a user gets them. */
@NullMarked
final class TestCounts {
  private static final String TESTS = "tests";
  private static final String HIDDEN = "names with a hidden word";
  private static final String NUMBERED = "names with a counter";
  private static final String UNPLANNED = "unplanned stub failures";
  private static final String IMPOSSIBLE = "impossible values";
  private static final String ZEROS = "only zeros checked";
  private static final String LONG = "over 25 lines";
  private static final String UNPOLISHED = "not polished";
  private static final List<String> COLUMNS =
      List.of(TESTS, HIDDEN, NUMBERED, UNPLANNED, IMPOSSIBLE, ZEROS, LONG, UNPOLISHED);

  private static final int MOST_LINES = 25;
  private static final Pattern WORD = Pattern.compile("[A-Z]+(?![a-z])|[A-Z]?[a-z]+");
  private static final Pattern HEXADECIMAL = Pattern.compile("0x[\\da-f]+");
  private static final Pattern SUITE = Pattern.compile("test_.*\\.(c|cpp)|.*Test\\.java");
  private static final Pattern CHECK =
      Pattern.compile("expect_.*|(EXPECT|ASSERT)_.*|assert.*|verify.*|ROW");
  private static final Pattern WITHOUT_VALUE = Pattern.compile(".*(no_leaks|unchanged)");
  private static final Pattern OF_ZERO = Pattern.compile("(?i).*(?<!not|not_)(null|false)");
  private static final Pattern ZERO = Pattern.compile("0[.0uUlLfF]*|NULL|nullptr|null|false");

  /** The words that a name may have although its test does not. */
  private static final Set<String> VOCABULARY =
      words(
              """
              test returns throws reports sets gives calls prints frees changes fails runs exits
              aborts nothing memory for when after and or not to is of with without size item text
              allocation argument constructor null empty valid large negative blank present true
              false fraction infinite nan one two three four first second third new other same
              space tab newline return comma dot colon semicolon minus plus star slash backslash
              quote apostrophe open close paren bracket brace less greater than equals percent
              dollar hash at ampersand bar question exclamation mark underscore nul tilde caret
              backtick differs most least assign divide add subtract increment decrement insert
              extract index call operator bytes pointer point times does throw value element entry
              zero keeps updates stores creates instance default itself agrees contents callback
              then
              """)
          .collect(Collectors.toSet());

  private TestCounts() {}

  /**
   * The counts of a run, by column.
   *
   * @param costs the file in which Farkas has counted what the text does not show
   */
  static Map<String, Long> of(Path clone, Path costs) throws IOException {
    Path out = clone.resolve("farkas-out");
    List<Path> files;
    try (Stream<Path> all = Files.walk(clone)) {
      files = all.filter(Files::isRegularFile).toList();
    }
    Set<String> declared =
        files.stream()
            .filter(it -> !it.startsWith(out))
            .flatMap(TestCounts::declarations)
            .flatMap(TestCounts::words)
            .collect(Collectors.toSet());
    Map<String, Long> counts = new TreeMap<>();
    for (Path file : files) {
      String name = file.getFileName().toString();
      // The checks of the suites have copied the tests folder.
      boolean delivered =
          file.startsWith(out.resolve("tests")) || (file.startsWith(out) && name.endsWith(".java"));
      if (delivered && SUITE.matcher(name).matches() && !name.contains("Findings")) {
        SuiteText suite = new SuiteText(Map.of(name, text(file)));
        suite.tests().stream()
            .flatMap(test -> columnsOf(suite, test, declared))
            .forEach(it -> counts.merge(it, 1L, Long::sum));
      }
    }
    Stream.of(TESTS, HIDDEN, NUMBERED, ZEROS, LONG).forEach(it -> counts.putIfAbsent(it, 0L));
    // A run that was cut, or that an earlier release made, has no such figures.
    JsonNode flaws = RecordJson.tree(costs).path("flawedTests");
    Map.of(
            UNPLANNED,
            TestFlaw.UNPLANNED_FAILURE,
            IMPOSSIBLE,
            TestFlaw.IMPOSSIBLE_VALUE,
            UNPOLISHED,
            TestFlaw.UNPOLISHED)
        .forEach(
            (column, flaw) ->
                flaws.optional(flaw.name()).ifPresent(it -> counts.put(column, it.asLong())));
    return counts;
  }

  /** A header, or the lines of a Java file that declare something public. */
  private static Stream<String> declarations(Path file) {
    String name = file.getFileName().toString();
    if (name.endsWith(".java")) {
      return text(file).lines().filter(it -> it.matches("\\s*(public|protected) .*"));
    }
    return name.matches(".*\\.h(h|pp|xx)?") ? new Tokens(text(file)).texts() : Stream.empty();
  }

  private static Stream<String> columnsOf(SuiteText suite, String test, Set<String> declared) {
    Piece own = suite.piecesOf(test).getFirst();
    String body =
        own.tokens().withoutComments().strip() + suite.tableOf(own).map(Piece::text).orElse("");
    Set<String> shown =
        new Tokens(body)
            .texts()
            .filter(it -> !isNameOf(test, it))
            .flatMap(TestCounts::words)
            .collect(Collectors.toSet());
    String stem = test.replaceFirst("_?([2-9]|[1-9]\\d)$", "");
    return Map.of(
            TESTS,
            true,
            HIDDEN,
            words(HEXADECIMAL.matcher(test).replaceAll(""))
                .anyMatch(
                    it ->
                        !VOCABULARY.contains(it)
                            && !declared.contains(it)
                            && shown.stream().noneMatch(word -> word.contains(it))),
            NUMBERED,
            !stem.equals(test) && suite.tests().contains(stem),
            ZEROS,
            checksOnlyZeros(new Tokens(body)),
            LONG,
            body.lines().count() > MOST_LINES)
        .entrySet()
        .stream()
        .filter(Map.Entry::getValue)
        .map(Map.Entry::getKey);
  }

  /** In C++, the declaration has only the end of the name. */
  private static boolean isNameOf(String test, String token) {
    return test.equals(token)
        || (token.contains("_")
            && test.endsWith("_" + token)
            && 2 * token.length() > test.length());
  }

  private static boolean checksOnlyZeros(Tokens body) {
    return IntStream.range(0, body.size())
        .filter(i -> CHECK.matcher(body.text(i)).matches() && body.is(i + 1, "("))
        .filter(i -> !WITHOUT_VALUE.matcher(body.text(i)).matches())
        .allMatch(
            i -> {
              int end = body.next(i, ";");
              return OF_ZERO.matcher(body.text(i)).matches()
                  || (ZERO.matcher(body.text(i + 2)).matches() && body.is(i + 3, ","))
                  || (ZERO.matcher(body.text(end - 2)).matches() && body.is(end - 3, ","));
            });
  }

  private static Stream<String> words(String text) {
    return WORD.matcher(text).results().map(it -> it.group().toLowerCase(Locale.ROOT));
  }

  private static String text(Path file) {
    return ProjectFiles.text(file, StandardCharsets.ISO_8859_1).replace("\r", "");
  }

  /** Prints a row for each run that has counts. */
  static void print(Map<String, WholeResult> runs, PrintStream out) {
    out.println("\n| code base | " + String.join(" | ", COLUMNS) + " |");
    out.println("|---".repeat(COLUMNS.size() + 1) + "|");
    runs.forEach(
        (name, run) ->
            Stream.ofNullable(run.tests())
                .map(counts -> COLUMNS.stream().map(it -> Objects.toString(counts.get(it), "")))
                .map(cells -> cells.collect(Collectors.joining(" | ")))
                .forEach(row -> out.println("| " + name + " | " + row + " |")));
  }
}
