package org.farkas.app.project.library;

import java.io.IOException;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.farkas.app.committed.text.Piece;
import org.farkas.app.committed.text.SuiteText;
import org.farkas.app.committed.text.Tokens;
import org.farkas.base.DebugLog;
import org.farkas.library.text.RowSheet;
import org.farkas.rows.Row;
import org.jspecify.annotations.NullMarked;

/** New rows for an installed file, while builds and runs take away those that do not work. */
@NullMarked
final class RowDraft {
  private static final int MAX_ROUNDS = 6;
  private static final Pattern WARNING =
      Pattern.compile("(?:warning|error): .*\\[-W(?:error[=,](?:-W)?)?([\\w+-]+)=?]");
  private static final Pattern UNDEFINED =
      Pattern.compile(
          "(?:undefined (?:reference to .|symbol: )|nothing defines )(?:[^(']*::)?(\\w+)");

  private final Function<Set<String>, InstalledFile> base;
  private final SortedSet<String> warnings = new TreeSet<>();
  RowSheet sheet;

  /** The slots of all rows of the file, as their last run has shown them. */
  BitSet covered = new BitSet();

  /** The function gives the file without the rows, in which some warnings are off. */
  RowDraft(Function<Set<String>, InstalledFile> base, RowSheet sheet) {
    this.base = base;
    this.sheet = sheet;
  }

  InstalledFile file() {
    return base.apply(warnings).adding(sheet);
  }

  /** By the index of a row in a text, the new row that it is. Other layouts do not matter. */
  private Map<Integer, RowSheet.Entry> entriesIn(String text) {
    Map<String, RowSheet.Entry> byCall = new HashMap<>();
    sheet.entries().forEach(it -> byCall.put(code(it.call()), it));
    byCall.keySet().removeAll(oldCalls());

    RowLines rows = new RowLines(text);
    Map<Integer, RowSheet.Entry> all = new TreeMap<>();
    for (int i = 0; i < rows.size(); i++) {
      int row = i;
      Optional.ofNullable(byCall.remove(code(rows.callOf(i)))).ifPresent(it -> all.put(row, it));
    }
    return all;
  }

  private Set<String> oldCalls() {
    RowLines old = new RowLines(base.apply(warnings).text());
    return IntStream.range(0, old.size())
        .mapToObj(i -> code(old.callOf(i)))
        .collect(Collectors.toSet());
  }

  private static String code(String call) {
    return new Tokens(call).texts().collect(Collectors.joining("\n")).replace("\"\n\"", "");
  }

  /**
   * Gives the rows their results. A row stays if it shows the same after the others and alone.
   *
   * @throws DiagnosticException if the file does not build
   */
  void record(InstalledRuns runs, String header) throws IOException {
    for (int round = 1; !sheet.tables().isEmpty(); round++) {
      InstalledFile file = file();
      InstalledRuns.Result run = runs.run(file, header);
      boolean isQuieter = silence(file.name(), run.messages());
      if (!run.isBuilt()) {
        if (round >= MAX_ROUNDS || !(isQuieter || dropBlamed(file, run.messages()))) {
          throw RowInstaller.failure(
              "the rows do not build: " + firstError(run.messages(), file.name()));
        }
        continue;
      }

      Map<Integer, RowSheet.Entry> entries = entriesIn(file.text());
      if (dropDisturbing(new RowLines(file.text()), run)) {
        continue;
      }
      // The rows after a crash get another run.
      int end = run.crashed() < 0 || round >= MAX_ROUNDS ? Integer.MAX_VALUE : run.crashed();
      IdentityHashMap<RowSheet.Entry, RowSheet.Entry> kept = new IdentityHashMap<>();
      entries.forEach(
          (row, entry) ->
              Optional.ofNullable(run.alone().get(row))
                  .filter(it -> row > end || it.equals(run.results().get(row)))
                  .ifPresentOrElse(
                      it -> kept.put(entry, entry.expecting(Optional.of(it))),
                      () ->
                          DebugLog.log(
                              "the row %s is not installed: it shows %s, and alone %s",
                              entry.call(), run.results().get(row), run.alone().get(row))));
      boolean isWhole = kept.size() == sheet.entries().count();
      sheet = sheet.map(it -> Optional.ofNullable(kept.get(it)));
      covered = run.covered();
      if (isWhole) {
        return;
      } else if (round > MAX_ROUNDS) {
        throw RowInstaller.failure("the results of the rows depend on their order");
      }
    }
  }

  /**
   * If an older row fails beside the new ones, it drops those that change the library's variables,
   * or else all. Returns whether it has dropped any.
   */
  private boolean dropDisturbing(RowLines rows, InstalledRuns.Result run) {
    Set<String> oldCalls = oldCalls();
    boolean breaksOld =
        IntStream.range(0, rows.size())
            .filter(i -> oldCalls.contains(code(rows.callOf(i))))
            .anyMatch(
                i ->
                    i == run.crashed()
                        || Optional.ofNullable(run.results().get(i))
                            .filter(it -> !rows.expects(i, it))
                            .isPresent());
    if (breaksOld) {
      RowSheet stateless =
          sheet.map(it -> Optional.of(it).filter(_ -> !it.row().has(Row.Trait.KEEPS_STATE)));
      sheet =
          stateless.entries().count() < sheet.entries().count() ? stateless : sheet.with(List.of());
    }
    return breaksOld;
  }

  /** Returns whether a build has warned of something new in the file or its helpers. */
  boolean silence(String name, String output) {
    return warnings.addAll(
        output
            .lines()
            .filter(it -> it.contains(name + ":") || it.contains("farkas_rows.h"))
            .flatMap(it -> WARNING.matcher(it).results())
            .map(it -> it.group(1))
            .toList());
  }

  /** Drops the rows at the lines and with the symbols that a failed build or test names. */
  boolean dropBlamed(InstalledFile file, String output) {
    RowLines rows = new RowLines(file.text());
    SuiteText suite = file.suite();
    Map<Integer, RowSheet.Entry> entries = entriesIn(file.text());
    Set<RowSheet.Entry> blamed = Collections.newSetFromMap(new IdentityHashMap<>());
    Set<String> names = new HashSet<>();
    UNDEFINED.matcher(output).results().forEach(it -> names.add(it.group(1)));
    Pattern place =
        Pattern.compile(
            Pattern.quote(file.name()) + "[:(](\\d{1,8})[:)](?!.*(?:warning|undefined))");
    for (long line :
        place.matcher(output).results().map(it -> Long.valueOf(it.group(1))).distinct().toList()) {
      Optional<Piece> piece = suite.at(file.name(), line);
      if (piece.flatMap(suite::testOf).isPresent()) {
        IntStream.range(0, rows.size()).filter(i -> rows.lineOf(i) <= line).max().stream()
            .mapToObj(entries::get)
            .forEach(blamed::add);
      } else {
        piece
            .map(Piece::name)
            .filter(it -> it.startsWith("show_") || it.startsWith("call_"))
            .ifPresent(names::add);
      }
    }

    long before = sheet.entries().count();
    RowSheet left =
        sheet.map(
            it ->
                Optional.of(it)
                    .filter(
                        _ ->
                            !blamed.contains(it)
                                && Collections.disjoint(
                                    names,
                                    sheet
                                        .with(List.of(new RowSheet.Table("", List.of(it))))
                                        .words())));
    long after = left.entries().count();
    DebugLog.log(
        "a build of the installed rows blames %d of %d, and %s", before - after, before, names);
    // If most of them fail, the cause lies in the build.
    if (after == before || 2 * after < before) {
      return false;
    }
    sheet = left;
    return true;
  }

  /** The first error of a build, without the scratch folder of a file. */
  static String firstError(String messages, String name) {
    return messages
        .lines()
        .filter(it -> it.contains("error"))
        .findFirst()
        .orElse(messages)
        .replaceFirst("^\\S*/(?=" + Pattern.quote(name) + ")", "");
  }
}
