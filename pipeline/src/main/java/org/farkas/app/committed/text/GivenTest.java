package org.farkas.app.committed.text;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.farkas.base.DiagnosticException;
import org.jspecify.annotations.NullMarked;

/**
 * The code of one test for a suite, or rows for one of its tests. Helpers and imports may stand
 * before a test.
 */
@NullMarked
public final class GivenTest {
  private static final Pattern IMPORT = Pattern.compile("(?m)^\\s*import\\s[\\w.*\\s]+;");

  private static final String ROW = "ROW";

  private final SuiteText suite;
  private final String imports;
  private final String code;
  private final String name;

  /**
   * Finds the test.
   *
   * @throws DiagnosticException if the code does not end with one
   */
  public GivenTest(SuiteText suite, String text) {
    String given = text.replace("\r\n", "\n");
    String plain = isRow(given) ? withRows(suite, given).orElse(given) : given;
    boolean java = suite.isJava();
    this.suite = suite;
    this.imports =
        IMPORT
            .matcher(java ? plain : "")
            .results()
            .map(it -> it.group().strip() + "\n")
            .filter(it -> suite.pieces().noneMatch(own -> own.text().contains(it)))
            .collect(Collectors.joining());
    this.code =
        (java ? IMPORT.matcher(plain).replaceAll("") : plain).replaceAll("^\\s*\\n|\\s+$", "")
            + "\n";
    List<Piece> bodies =
        Splitter.declarations(java ? "class Given {\n" + code + "}" : code, java).stream()
            .filter(it -> it.mentions("{") && !it.opensClass())
            .toList();
    List<String> names = bodies.stream().flatMap(it -> suite.registered(it).stream()).toList();
    boolean isFunction =
        !java
            && names.isEmpty()
            && !suite.listedTests().isEmpty()
            && !bodies.isEmpty()
            && bodies.getLast().mentions("void");
    if (names.size() != 1 && !isFunction) {
      throw DiagnosticException.user(
          "not-one-test",
          "the code must hold exactly one test, in the style of its suite",
          "write it like the tests that reach shows");
    }
    this.name = isFunction ? bodies.getLast().name() : names.getFirst();
  }

  private static boolean isRow(String text) {
    return new Tokens(text).is(0, ROW);
  }

  /** Whether a suite can take some code. Rows need one that has rows. */
  public static boolean fits(SuiteText suite, String text) {
    return !isRow(text) || withRows(suite, text).isPresent();
  }

  /**
   * The first test that uses the body of some rows, or else any test with rows, with them added.
   */
  private static Optional<String> withRows(SuiteText suite, String rows) {
    String body = new Tokens(rows).text(2);
    return suite
        .pieces()
        .filter(it -> suite.testOf(it).isPresent() && it.mentions(ROW))
        .min(Comparator.comparing(it -> !it.mentions(body)))
        .map(
            test -> {
              Tokens tokens = test.tokens();
              int end = tokens.end(tokens.next(tokens.texts().toList().lastIndexOf(ROW), ";"));
              String added =
                  ("\n" + rows.strip().replaceFirst("\\)$", ");").indent(4)).stripTrailing();
              return test.text().substring(0, end) + added + test.text().substring(end);
            });
  }

  public String name() {
    return name;
  }

  /** The suite with this test: in place of the one of the same name, or after its last test. */
  public SuiteText inSuite() {
    boolean replaces = suite.tests().contains(name);
    Piece place =
        replaces
            ? suite.piecesOf(name).getFirst()
            : suite.tests().isEmpty()
                ? beforeEnd()
                : suite.piecesOf(suite.tests().getLast()).getFirst();
    Optional<Piece> lastImport =
        suite.pieces().filter(it -> it.tokens().is(0, "import")).reduce((_, last) -> last);
    return suite.map(
        piece -> {
          if (piece.equals(place)) {
            return (replaces ? "" : piece.text()) + "\n" + indented();
          } else if (piece.listsTests() && !replaces) {
            return withRow(piece);
          }
          return piece.text() + (lastImport.equals(Optional.of(piece)) ? imports : "");
        });
  }

  private String indented() {
    return suite.isJava() && !code.startsWith(" ")
        ? code.indent(2).replaceAll("(?m)^ +$", "")
        : code;
  }

  /** The last piece before the list of tests, or before the end of the class. */
  private Piece beforeEnd() {
    return suite.files.firstEntry().getValue().stream()
        .takeWhile(it -> !it.listsTests() && !it.tokens().is(0, "}"))
        .toList()
        .getLast();
  }

  /** Its row is a copy of the shortest one, which expects no special end. */
  private String withRow(Piece list) {
    List<Piece> rows = new ArrayList<>(Splitter.rows(list));
    List<Piece> ofTests = rows.stream().filter(it -> suite.testOfRow(it).isPresent()).toList();
    if (!ofTests.isEmpty()) {
      Piece model = Collections.min(ofTests, Comparator.comparingInt(it -> it.tokens().size()));
      Piece row = model.renamed(Map.of(suite.testOfRow(model).orElseThrow(), name));
      rows.add(rows.indexOf(ofTests.getLast()) + 1, row);
    }
    return Piece.join(rows);
  }
}
