package org.farkas.app.project.library;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.farkas.app.committed.text.SuiteText;
import org.farkas.base.OwnedFiles;
import org.farkas.base.ProjectFiles;
import org.farkas.library.text.RowFramework;
import org.farkas.library.text.RowSheet;
import org.farkas.report.LibraryReport;
import org.farkas.report.ModuleReport;
import org.farkas.report.coverage.Printable;
import org.farkas.rows.Row;
import org.jspecify.annotations.NullMarked;

/** Runs an installed file, fills in and accepts its results, and adds rows for changed code. */
@NullMarked
final class RowUpdater {
  /** A change of the library may add so many lines, or more if it is large. */
  private static final int LEAST_ADDED_LINES = 25;

  private final OpenLibrary library;
  private final LibraryContext context;
  private final LibrarySeeds seeds;
  private final RowInstaller.Source source;
  private final RowFitting fitting;
  private final InstallPlace place;
  private final List<ModuleReport.Change> changes;

  /** The list gets the rows that fail, and that the user does not accept. */
  RowUpdater(
      LibrarySeeds seeds,
      RowInstaller.Source source,
      RowFitting fitting,
      List<ModuleReport.Change> changes) {
    this.library = seeds.library();
    this.context = library.context;
    this.seeds = seeds;
    this.source = source;
    this.fitting = fitting;
    this.place = fitting.place;
    this.changes = changes;
  }

  LibraryReport.Installed run() throws IOException {
    String before = fitting.read(place.file());
    InstalledFile file = new InstalledFile(fitting.form, place.name(), before);
    InstalledRuns.Result run = fitting.runs.run(file, fitting.header(RowFramework.NONE));
    if (!run.isBuilt()) {
      throw RowInstaller.failure(
          "its rows do not build; mend or delete those that the message names: "
              + RowDraft.firstError(run.messages(), place.name()));
    }
    file = judged(file, run);

    BitSet covered = run.covered();
    int rows = new RowLines(before).size();
    Set<String> changed = fitting.checksums.changedSince(before);
    boolean wantsMore = context.options().policy().polish();
    if (changes.isEmpty()
        && context.options().writesSuites()
        && (wantsMore || !changed.isEmpty())) {
      InstalledFile old = file.with(FunctionChecksums.withoutList(file.text()));
      int room =
          wantsMore
              ? fitting.room() / 2
              : Math.max(
                  LEAST_ADDED_LINES, fitting.room() * changed.size() / fitting.checksums.size());
      file = withRowsFor(wantsMore ? _ -> true : changed::contains, old, covered, room);
      file = file.with(fitting.checksums.listedIn(file.text()));
    }

    if (!file.text().equals(before)) {
      boolean hasWindowsEnds =
          ProjectFiles.text(place.root().resolve(place.file()), StandardCharsets.ISO_8859_1)
              .contains("\r\n");
      OwnedFiles.rewrite(
          place.root().resolve(place.file()),
          file.text()
              .replace("\n", hasWindowsEnds ? "\r\n" : "\n")
              .getBytes(StandardCharsets.ISO_8859_1));
    }
    int all = new RowLines(file.text()).size();
    return new LibraryReport.Installed(
        place.file().toString(), all, all - rows, library.targetsOf(covered), 0, "", "", "");
  }

  /** Fills in the open rows and rewrites the accepted ones. The others that differ are changes. */
  private InstalledFile judged(InstalledFile file, InstalledRuns.Result run) {
    RowLines rows = new RowLines(file.text());
    SuiteText suite = file.suite();
    Map<Integer, String> rewritten = new HashMap<>();
    for (int i = 0; i < rows.size(); i++) {
      String result = run.results().get(i);
      String test =
          suite.at(file.name(), rows.lineOf(i)).flatMap(suite::testOf).orElse(place.program());
      String function = test.replaceFirst("^test_", "");
      if (result == null) {
        // A row that the preprocessor or a condition skips has no result either.
        if (i == run.crashed()) {
          changes.add(
              ModuleReport.Change.failed(
                  function,
                  test,
                  "%s:%d: %s ends the program"
                      .formatted(place.file(), rows.lineOf(i), rows.callOf(i))));
        }
      } else if (!rows.expects(i, result)) {
        ModuleReport.Change change =
            ModuleReport.Change.failed(
                function, test, rows.difference(place.file().toString(), 1, i, result));
        if (context.options().writesSuites()
            && (rows.isOpen(i) || context.options().policy().accepts(change))) {
          rewritten.put(i, result);
          context
              .user()
              .note(
                  Printable.line(
                      rows.isOpen(i)
                          ? "%s:%d: filled in %s"
                              .formatted(place.file(), rows.lineOf(i), RowSheet.quoted(result))
                          : "accepted: " + change.difference()));
        } else {
          changes.add(change);
          run.alone().remove(i);
        }
      }
    }
    return file.with(rows.expecting(rewritten));
  }

  /**
   * Adds the rows that first call some functions, or that reach or kill something in their new
   * slots.
   */
  private InstalledFile withRowsFor(
      Predicate<String> functions, InstalledFile old, BitSet covered, int room) throws IOException {
    BitSet open = seeds.slotsOf(functions);
    open.andNot(covered);
    Set<String> words = old.suite().words();
    Set<String> uncalled =
        library
            .functions()
            .filter(functions)
            .filter(it -> !words.contains(it.replaceFirst(".*::", "")) && !it.contains("operator"))
            .collect(Collectors.toSet());
    if (open.isEmpty() && uncalled.isEmpty()) {
      return old;
    }

    BitSet wanted = (BitSet) open.clone();
    RowInstaller.Offer offer = source.rowsFor(wanted, Set.copyOf(uncalled)::contains);
    List<Row> rows = new ArrayList<>();
    for (Row each : offer.rows().stream().filter(it -> !bringsSetting(it, words)).toList()) {
      if (uncalled.remove(offer.source().functionOf(each))
          || each.probe().goals().stream()
              .anyMatch(each.kills().isEmpty() ? open::get : wanted::get)) {
        rows.add(each);
        each.probe().goals().stream().forEach(open::clear);
      }
    }
    RowDraft draft = fitting.draft(_ -> old, offer, rows, room);
    if (draft.sheet.tables().isEmpty()) {
      return old;
    }
    covered.or(draft.covered);
    boolean isFormatted =
        fitting.formatter.formatted(place.file(), old.text()).strip().equals(old.text().strip());
    return isFormatted
        ? old.with(fitting.formatter.formatted(place.file(), draft.file().text()))
        : draft.file();
  }

  /** Whether a row changes the library's variables, and starts with a call that a file lacks. */
  private boolean bringsSetting(Row row, Set<String> words) {
    return row.has(Row.Trait.KEEPS_STATE)
        && row.calls().stream()
            .limit(row.calls().size() - 1L)
            .map(it -> library.api().operations().get(it.operation()).name())
            .anyMatch(it -> !words.contains(it.replaceFirst(".*::", "")));
  }
}
