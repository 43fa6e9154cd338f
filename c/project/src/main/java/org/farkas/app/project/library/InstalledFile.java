package org.farkas.app.project.library;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.committed.text.Piece;
import org.farkas.app.committed.text.SuiteText;
import org.farkas.library.text.InstalledText;
import org.farkas.library.text.RowSheet;
import org.jspecify.annotations.NullMarked;

/** Adds rows to the text of an installed file, and changes nothing else in it. */
@NullMarked
record InstalledFile(InstalledText form, String name, String text) {
  private static final Pattern FIRST_ROW = Pattern.compile("(?m)^([ \\t]+)ROW\\(");

  /** A file without rows, after its start. */
  static InstalledFile empty(InstalledText form, String name, String start) {
    return new InstalledFile(form, name, start + form.withoutRows());
  }

  SuiteText suite() {
    return new SuiteText(Map.of(name, text));
  }

  InstalledFile with(String other) {
    return new InstalledFile(form, name, other);
  }

  /** Its length for a reader: a long line counts for each hundred characters. */
  static int lines(String text) {
    return text.lines()
        .filter(it -> !it.isBlank())
        .mapToInt(it -> Math.ceilDiv(it.length(), 100))
        .sum();
  }

  int helperLines(RowSheet sheet) {
    return lines(newHelpers(sheet));
  }

  private String newHelpers(RowSheet sheet) {
    List<Piece> support = suite().support().toList();
    Set<String> stamps = support.stream().map(Piece::stamp).collect(Collectors.toSet());
    Set<String> names = names();
    return helpers(sheet)
        .filter(it -> !names.contains(it.name()) && !stamps.contains(it.stamp()))
        .map(Piece::text)
        .collect(Collectors.joining());
  }

  private Set<String> names() {
    return suite()
        .support()
        .map(Piece::name)
        .filter(it -> !it.isEmpty())
        .collect(Collectors.toSet());
  }

  /** Those that the rows need, in their order. */
  private Stream<Piece> helpers(RowSheet sheet) {
    List<Piece> all = new SuiteText(Map.of(name, form.helpersFor(sheet))).support().toList();
    Set<String> words = sheet.words();
    words.addAll(form.roots());
    Set<Piece> used = new HashSet<>();
    for (int count = -1; count < used.size(); ) {
      count = used.size();
      all.stream()
          .filter(
              it ->
                  (!form.prunesHelpers()
                          || words.contains(it.name())
                          || it.tokens().is(1, "include"))
                      && used.add(it))
          .forEach(it -> it.tokens().texts().forEach(words::add));
    }
    return all.stream().filter(used::contains);
  }

  /** A row goes to the end of the test of its function, or into a new test. */
  InstalledFile adding(RowSheet sheet) {
    SuiteText suite = suite();
    Set<String> names = names();
    String helpers = newHelpers(sheet);
    String pieces =
        sheet.usedPieces().stream()
            .filter(it -> !names.contains(it.name()))
            .map(it -> "\n" + it.text())
            .collect(Collectors.joining());

    Map<String, RowSheet.Table> tables = new LinkedHashMap<>();
    sheet.tables().forEach(it -> tables.put(form.nameOf(it), it));
    List<RowSheet.Table> fresh =
        sheet.tables().stream().filter(it -> !suite.tests().contains(form.nameOf(it))).toList();
    String tests = fresh.stream().map(it -> "\n" + form.test(it)).collect(Collectors.joining());

    StringBuilder out = new StringBuilder();
    boolean hasReset = suite.support().anyMatch(it -> it.name().equals(InstalledText.RESET));
    String waiting = (hasReset ? "" : helpers) + pieces;
    for (Piece piece : suite.pieces().toList()) {
      boolean isMain = piece.name().equals("main");
      if (isMain || suite.testOf(piece).isPresent()) {
        out.append(waiting);
        waiting = "";
      }
      if (isMain) {
        out.append(tests).append(withRuns(piece, fresh));
      } else if (piece.name().equals(InstalledText.RESET)) {
        out.append(helpers.isEmpty() ? "" : "\n" + helpers.strip() + "\n")
            .append(withResets(piece, text + helpers));
      } else {
        out.append(
            suite
                .testOf(piece)
                .map(tables::get)
                .map(it -> withRows(piece, it))
                .orElse(piece.text()));
      }
    }
    return with(out + waiting + (form.hasMain() ? "" : tests));
  }

  private static String inserted(Piece piece, int token, String lines) {
    int at = piece.text().lastIndexOf('\n', piece.tokens().start(token)) + 1;
    at = at > piece.tokens().end(token - 1) ? at : piece.tokens().start(token);
    return piece.text().substring(0, at) + lines + piece.text().substring(at);
  }

  private static int lastOf(Piece piece, String token) {
    return Math.max(0, piece.tokens().texts().toList().lastIndexOf(token));
  }

  private static String withRows(Piece test, RowSheet.Table table) {
    String indent =
        FIRST_ROW.matcher(test.text()).results().map(it -> it.group(1)).findFirst().orElse("    ");
    return inserted(
        test,
        lastOf(test, "}"),
        RowSheet.indented(table.statements()).replaceAll("(?m)^ {4}", indent));
  }

  private static String withRuns(Piece main, List<RowSheet.Table> tests) {
    return inserted(
        main,
        lastOf(main, "return"),
        RowSheet.indented(tests.stream().map(it -> "RUN_ROWS(%s);".formatted(it.name())).toList()));
  }

  private String withResets(Piece reset, String code) {
    String present = reset.text().replaceAll("\\s", "");
    return inserted(
        reset,
        lastOf(reset, "}"),
        form.resetsFor(code).stream()
            .filter(it -> !present.contains(it.replace(" ", "")))
            .map(it -> it + " ")
            .collect(Collectors.joining()));
  }
}
