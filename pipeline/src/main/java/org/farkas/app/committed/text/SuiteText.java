package org.farkas.app.committed.text;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The files of one suite, split into tests and the code that supports them. A test may have several
 * pieces, such as its body and a wrapper in the framework's runner.
 */
@NullMarked
public final class SuiteText {
  public static final SuiteText EMPTY = new SuiteText(Map.of());

  private static final String PREFIX = "test_";
  private static final Pattern MACRO =
      Pattern.compile("(TYPED_)?TEST(_[FPC]|_C_WRAPPER)?|farkas_test(_c_wrapper)?");
  private static final String[] ANNOTATIONS = {
    "Test", "ParameterizedTest", "RepeatedTest", "TestFactory"
  };

  final SortedMap<String, List<Piece>> files = new TreeMap<>();
  private final SequencedMap<String, List<Piece>> tests = new LinkedHashMap<>();
  private final Map<Piece, String> owners = new HashMap<>();
  private final Map<String, Piece> tables = new HashMap<>();

  /** The words in the lists of tests, and the names of the tests that register themselves. */
  private final Set<String> listed = new HashSet<>();

  /** Splits files, which are given by their names and have Unix line ends. */
  public SuiteText(Map<String, String> texts) {
    texts.forEach(
        (name, text) -> files.put(name, Splitter.declarations(text, name.endsWith(".java"))));
    pieces().filter(Piece::listsTests).flatMap(it -> it.tokens().texts()).forEach(listed::add);
    pieces().flatMap(it -> registered(it).stream()).forEach(listed::add);
    pieces()
        .forEach(
            piece ->
                registered(piece)
                    .or(() -> function(piece))
                    .ifPresent(
                        name -> {
                          owners.put(piece, name);
                          tests.computeIfAbsent(name, _ -> new ArrayList<>()).add(piece);
                        }));
    pieces().filter(Piece::isTable).forEach(it -> tables.put(it.name(), it));
    tests.values().removeIf(all -> all.stream().noneMatch(it -> it.mentions("{")));
  }

  boolean isJava() {
    return files.keySet().stream().anyMatch(it -> it.endsWith(".java"));
  }

  /** The name of a test that an annotation or a macro declares. */
  Optional<String> registered(Piece piece) {
    Tokens tokens = piece.tokens();
    if (isJava()) {
      int annotation = tokens.next(0, ANNOTATIONS);
      return Optional.of(piece.name())
          .filter(
              _ ->
                  annotation < tokens.size()
                      && tokens.is(annotation - 1, "@", ".")
                      && !tokens.is(0, "import", "package"));
    } else if (tokens.is(0, "START_TEST")) {
      return Optional.of(tokens.text(2));
    } else if (tokens.is(0, "TEST_CASE") && tokens.text(2).startsWith("\"")) {
      return Optional.of(tokens.text(2).replaceAll("^\"|\"$|\\\\", ""));
    }
    return MACRO.matcher(tokens.text(0)).matches() && tokens.is(3, ",")
        ? Optional.of(named(tokens.text(2), tokens.text(4)))
        : Optional.empty();
  }

  /** In a suite for C, the group is the file. In one for C++, it is the function. */
  private String named(String group, String label) {
    if (files.keySet().stream().anyMatch(it -> it.endsWith(".c"))) {
      return PREFIX + label;
    }
    return label.startsWith(PREFIX) ? label : PREFIX + group + "_" + label;
  }

  private Optional<String> function(Piece piece) {
    String name = piece.name();
    Tokens tokens = piece.tokens();
    int at = tokens.next(0, name);
    return isJava()
            || name.startsWith("farkas_")
            || !tokens.is(at - 1, "void")
            || !tokens.is(at + 1, "(")
        ? Optional.empty()
        : Stream.of(name, name.replaceFirst("^(test_.*)_call$", "$1"))
            .filter(listed::contains)
            .findFirst();
  }

  public Stream<Piece> pieces() {
    return files.values().stream().flatMap(List::stream);
  }

  public SortedMap<String, String> texts() {
    return mapped(Piece::text);
  }

  private SortedMap<String, String> mapped(Function<Piece, String> text) {
    SortedMap<String, String> texts = new TreeMap<>();
    files.forEach(
        (name, all) -> texts.put(name, all.stream().map(text).collect(Collectors.joining())));
    return texts;
  }

  /** The suite with another text for each piece. */
  public SuiteText map(Function<Piece, String> text) {
    return new SuiteText(mapped(text));
  }

  /** The names of the tests, in the order of the text. */
  public SequencedSet<String> tests() {
    return tests.sequencedKeySet();
  }

  /** The tests in the order of the lists that run them. */
  public List<String> listedTests() {
    return pieces()
        .filter(Piece::listsTests)
        .flatMap(it -> Splitter.rows(it).stream())
        .flatMap(it -> testOfRow(it).stream())
        .toList();
  }

  public List<Piece> piecesOf(String test) {
    return tests.getOrDefault(test, List.of());
  }

  /** The table that a test is a row of. */
  public Optional<Piece> tableOf(Piece test) {
    return !test.text().contains(Piece.TABLE) || test.isTable()
        ? Optional.empty()
        : test.tokens().texts().flatMap(it -> Stream.ofNullable(tables.get(it))).findFirst();
  }

  /** Empty for supporting code. */
  public Optional<String> testOf(Piece piece) {
    return Optional.ofNullable(owners.get(piece));
  }

  /** The test that a row of a list names, which may no longer be defined. */
  Optional<String> testOfRow(Piece row) {
    return row.tokens()
        .texts()
        .filter(it -> tests.containsKey(it) || it.startsWith(PREFIX))
        .findFirst()
        .filter(_ -> !row.isDirective());
  }

  /** The test that its framework reports under a title. */
  public Optional<String> titled(String title) {
    return titled(title, 0);
  }

  /**
   * The same where several tests may have one title.
   *
   * @param earlier how many tests the framework has already reported under that title
   */
  public Optional<String> titled(String title, long earlier) {
    int dot = title.indexOf('.');
    return Stream.of(title, named(title.substring(0, Math.max(0, dot)), title.substring(dot + 1)))
        .filter(tests::containsKey)
        .findFirst()
        .or(
            () ->
                titles().getOrDefault(title.replace("\\", ""), List.of()).stream()
                    .skip(earlier)
                    .findFirst());
  }

  private @Nullable Map<String, List<String>> titles;

  private synchronized Map<String, List<String>> titles() {
    if (titles == null) {
      titles = new HashMap<>();
      for (Piece row :
          pieces().filter(Piece::listsTests).flatMap(it -> Splitter.rows(it).stream()).toList()) {
        Optional<String> literal =
            row.tokens().code().lines().filter(it -> it.matches("\".+\"")).findFirst();
        if (literal.isPresent() && testOfRow(row).isPresent()) {
          titles
              .computeIfAbsent(literal.get().replaceAll("^\"|\"$|\\\\", ""), _ -> new ArrayList<>())
              .add(testOfRow(row).get());
        }
      }
    }
    return titles;
  }

  /** A hash of the code of a test, without its name. Layout and comments do not count. */
  public String codeOf(String test) {
    return Piece.hash(
        piecesOf(test).stream()
            .filter(it -> it.mentions("{"))
            .map(
                it ->
                    isJava()
                        ? it.renamed(Map.of(test, "test")).stamp()
                        : new Piece(
                                it.text().substring(it.tokens().start(it.tokens().next(0, "{"))))
                            .stamp())
            .collect(Collectors.joining()));
  }

  /** {@link #codeOf} a test, followed by a hash of its comments if it has any. */
  public String stampOf(String test) {
    String words = piecesOf(test).stream().map(Piece::commentWords).collect(Collectors.joining());
    return codeOf(test) + (words.isEmpty() ? "" : Piece.hash(words));
  }

  /** The stamp of supporting code. That of a list does not depend on the tests in it. */
  public String stampOf(Piece support) {
    return !support.listsTests()
        ? support.stamp()
        : new Piece(
                Piece.join(
                    Splitter.rows(support).stream().filter(it -> testOfRow(it).isEmpty()).toList()))
            .stamp();
  }

  /** The stamps of its statements if a merge may combine those of two branches; else its own. */
  public List<String> partsOf(Piece support) {
    return support.resetsState()
        ? Splitter.rows(support).stream().map(Piece::stamp).toList()
        : List.of(stampOf(support));
  }

  public Stream<Piece> support() {
    return pieces().filter(it -> !owners.containsKey(it) && !it.text().isBlank());
  }

  /** All identifiers, none of which a new test may have as its name. */
  public Set<String> words() {
    return Stream.concat(tests().stream(), pieces().flatMap(it -> it.tokens().texts()))
        .collect(Collectors.toSet());
  }

  /** The piece that holds a line of a file, counted from 1. */
  public Optional<Piece> at(String file, long line) {
    long next = 1;
    for (Piece piece : files.getOrDefault(file, List.of())) {
      next += piece.text().chars().filter(it -> it == '\n').count();
      if (line < next) {
        return Optional.of(piece);
      }
    }
    return Optional.empty();
  }

  /** The suite without some tests, and without their rows in the lists. */
  public SuiteText without(Set<String> names) {
    return names.isEmpty()
        ? this
        : map(
            piece -> {
              if (piece.listsTests()) {
                return Piece.join(
                    Splitter.rows(piece).stream()
                        .filter(row -> testOfRow(row).filter(names::contains).isEmpty())
                        .toList());
              }
              return testOf(piece).filter(names::contains).isPresent() ? "" : piece.text();
            });
  }

  public SuiteText renamed(Map<String, String> names) {
    return names.isEmpty() ? this : map(piece -> piece.renamed(names).text());
  }

  /** A freshly printed suite with the names that a committed one has for its stubs. */
  public SuiteText numberedLike(SuiteText committed) {
    return Helpers.withStubVariablesOf(committed, Helpers.numberedLike(committed, this));
  }

  /** Whether two suites differ only in layout and comments. */
  public boolean hasCodeOf(SuiteText other) {
    return code().equals(other.code());
  }

  private List<String> code() {
    return pieces().filter(it -> !it.isComment()).map(it -> it.tokens().code()).toList();
  }

  /** The same with statements at the start of each test, by its name. */
  public SuiteText startingTestsWith(UnaryOperator<String> statements) {
    return map(
        piece ->
            testOf(piece)
                .map(
                    test -> {
                      int open = piece.tokens().next(0, "{");
                      return piece
                          .tokens()
                          .replaced(
                              i ->
                                  i == open
                                      ? "{ " + statements.apply(test)
                                      : piece.tokens().text(i));
                    })
                .orElse(piece.text()));
  }
}
