package org.farkas.app.project.library;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.committed.Backup;
import org.farkas.app.committed.text.SuiteText;
import org.farkas.app.project.buildsystem.BuildBlock;
import org.farkas.base.DebugLog;
import org.farkas.base.DiagnosticException;
import org.farkas.base.OwnedFiles;
import org.farkas.base.ProjectFiles;
import org.farkas.frontend.scan.IncludeGraph;
import org.farkas.library.text.InstalledText;
import org.farkas.library.text.LibraryCalls;
import org.farkas.library.text.RowFramework;
import org.farkas.library.text.RowPrinter;
import org.farkas.library.text.RowSheet;
import org.farkas.report.LibraryReport;
import org.farkas.report.ModuleReport;
import org.farkas.report.coverage.Printable;
import org.farkas.rows.Row;
import org.jspecify.annotations.NullMarked;

/** Writes the readable rows of a library into the project's test folder, and keeps them current. */
@NullMarked
final class RowInstaller {
  private static final String FAILED = "install-failed";

  /** What is installed has at most this share of the library's lines, and fits between these. */
  private static final double SHARE = 0.2;

  private static final int LEAST_LINES = 140;
  private static final int MOST_LINES = 2_000;

  /** A change of the library may add so many lines, or more if it is large. */
  private static final int LEAST_ADDED_LINES = 25;

  private final OpenLibrary library;
  private final LibraryContext context;
  private final LibrarySeeds seeds;
  private final InstallPlace place;
  private final InstalledText form;
  private final InstalledRuns runs;
  private final FunctionChecksums checksums;
  private final ProjectFormatter formatter;
  private final Source source;

  /** The rows that fail, and that the user does not accept. */
  final List<ModuleReport.Change> changes = new ArrayList<>();

  /**
   * The rows that a search offers, the best ones first. Their texts do not vary.
   *
   * @param hasKills whether they have met all mutants
   */
  record Offer(RowPrinter.Source source, List<Row> rows, boolean hasKills) {}

  /** Gives rows for some slots, and for the functions that need rows in any case. */
  interface Source {
    Offer rowsFor(BitSet slots, Predicate<String> functions) throws IOException;
  }

  RowInstaller(LibrarySeeds seeds, Source source) {
    this.library = seeds.library();
    this.context = library.context;
    this.seeds = seeds;
    this.source = source;
    this.place = InstallPlace.of(library, seeds.texts());
    this.form = library.installedText(place::spelling);
    this.runs = new InstalledRuns(library, place.folder());
    this.checksums = new FunctionChecksums(library);
    this.formatter = new ProjectFormatter(context);
  }

  static DiagnosticException failure(String cause) {
    return DiagnosticException.user(FAILED, cause, "");
  }

  /** The project is as before if this fails. */
  LibraryReport.Installed run() {
    try {
      for (Path each : List.of(place.file(), place.header())) {
        Path file = place.root().resolve(each);
        if (!ProjectFiles.real(file).startsWith(place.root())
            || (Files.exists(file) && !read(each).contains("ROW"))) {
          throw failure(each + " is not a file of rows inside the project; move it away");
        }
      }
      if (Files.exists(place.root().resolve(place.file()))) {
        return update();
      }
      return context.options().writesSuites() ? install() : LibraryReport.Installed.NONE;
    } catch (DiagnosticException e) {
      return failed(e.diagnostic().message());
    } catch (IOException e) {
      return failed("a file cannot be written: " + e.getMessage());
    }
  }

  private LibraryReport.Installed failed(String cause) {
    return new LibraryReport.Installed(
        place.file().toString(), 0, 0, 0, 0, "", "", context.layout().portable(cause));
  }

  private String read(Path file) {
    return ProjectFiles.text(place.root().resolve(file), StandardCharsets.ISO_8859_1)
        .replace("\r\n", "\n");
  }

  private String header(RowFramework framework) {
    return Files.exists(place.root().resolve(place.header()))
        ? read(place.header())
        : form.header(framework);
  }

  /** The lines that a new file may have. */
  private int room() throws IOException {
    List<Path> sources =
        library.own.stream()
            .flatMap(it -> it.sources().stream())
            .map(it -> place.root().resolve(it.file()))
            .toList();
    Set<Path> included =
        new IncludeGraph(place.root(), seeds.texts().files().toList()).includedBy(sources);
    long lines =
        Stream.of(sources, included, library.headers())
            .<Path>flatMap(Collection::stream)
            .map(place.root()::resolve)
            .distinct()
            .mapToLong(
                it ->
                    ProjectFiles.text(it, StandardCharsets.ISO_8859_1)
                        .lines()
                        .filter(line -> !line.isBlank())
                        .count())
            .sum();
    int fixed =
        InstalledFile.lines(
            formatter.formatted(place.header(), form.header(RowFramework.NONE))
                + checksums.listedIn(""));
    return Math.clamp((long) (SHARE * lines) - fixed, LEAST_LINES, MOST_LINES);
  }

  private LibraryReport.Installed install() throws IOException {
    Offer offer = source.rowsFor(seeds.slotsOf(_ -> true), _ -> true);
    Function<Set<String>, InstalledFile> empty =
        it -> InstalledFile.empty(form, place.name(), form.start(place.stem(), it));
    int room = room();
    List<Row> offered = withoutSettings(offer.rows);
    RowDraft first = draft(empty, offer, offered, room);
    // Only now are the results and the project's layout known.
    int lines = InstalledFile.lines(formatter.formatted(place.file(), first.file().text()));
    RowDraft draft =
        lines > room + room / 50 && room > LEAST_LINES
            ? draft(empty, offer, offered, room * room / lines)
            : first;
    if (draft.sheet.tables().isEmpty()) {
      throw failure(
          "the search has found no row that is easy to read and needs no stub; samples or a larger"
              + " --total-budget may help");
    }

    long recorded = draft.sheet.entries().count();
    RowRegistration.Result registered =
        new RowRegistration(library, place, seeds.texts())
            .register(
                draft,
                framework -> {
                  SequencedMap<Path, String> files = new LinkedHashMap<>();
                  if (!Files.exists(place.root().resolve(place.header()))) {
                    files.put(
                        place.header(),
                        formatter.formatted(place.header(), form.header(framework)));
                  }
                  files.put(
                      place.file(),
                      checksums.listedIn(formatter.formatted(place.file(), draft.file().text())));
                  return files;
                });
    BitSet covered =
        draft.sheet.entries().count() == recorded
            ? draft.covered
            : runs.run(draft.file(), header(RowFramework.NONE)).covered();

    SequencedMap<Path, String> files = new LinkedHashMap<>(registered.files());
    registered
        .buildFile()
        .ifPresent(
            it ->
                files.put(
                    it,
                    BuildBlock.appended(
                        ProjectFiles.text(place.root().resolve(it), StandardCharsets.ISO_8859_1),
                        LibraryCalls.asBytes(registered.lines()))));
    write(files);
    int rows = (int) draft.sheet.entries().count();
    int killed = draft.sheet.entries().mapToInt(it -> it.row().kills().size()).sum();
    DebugLog.log("the %d installed rows kill at least %d mutants", rows, killed);
    return new LibraryReport.Installed(
        place.file().toString(),
        rows,
        rows,
        library.targetsOf(covered),
        offer.hasKills ? killed : 0,
        registered.buildFile().map(Path::toString).orElse(""),
        registered.lines(),
        "");
  }

  /**
   * A row that changes a global setting would change the rows after it, also those that the user
   * adds. If most rows change the library's variables, these are its state, and the rows stay.
   */
  private static List<Row> withoutSettings(List<Row> rows) {
    List<Row> others = rows.stream().filter(it -> !it.has(Row.Trait.KEEPS_STATE)).toList();
    return 2 * others.size() >= rows.size() ? others : rows;
  }

  /** Whether a row changes the library's variables, and starts with a call that a file lacks. */
  private boolean bringsSetting(Row row, Set<String> words) {
    return row.has(Row.Trait.KEEPS_STATE)
        && row.calls().stream()
            .limit(row.calls().size() - 1L)
            .map(it -> library.api().operations().get(it.operation()).name())
            .anyMatch(it -> !words.contains(it.replaceFirst(".*::", "")));
  }

  /** Writes all files or none. */
  private void write(SequencedMap<Path, String> files) throws IOException {
    if (context.whole().cancelled()) {
      throw failure("the run was interrupted");
    }
    Backup backup = new Backup(files.keySet().stream().map(place.root()::resolve).toList());
    try {
      for (Map.Entry<Path, String> each : files.entrySet()) {
        OwnedFiles.rewrite(
            place.root().resolve(each.getKey()),
            each.getValue().getBytes(StandardCharsets.ISO_8859_1));
      }
    } catch (IOException | DiagnosticException e) {
      backup.restore();
      throw e;
    }
  }

  /** As many of some rows as add at most so many lines, with their results. */
  private RowDraft draft(
      Function<Set<String>, InstalledFile> base, Offer offer, List<Row> rows, int room)
      throws IOException {
    InstalledFile old = base.apply(Set.of());
    SuiteText suite = old.suite();
    // Beside the other rows of its search, a further row is more likely to get a body that the file
    // has.
    List<Row> others = suite.tests().isEmpty() ? List.of() : offer.rows;
    IntFunction<RowSheet> first =
        count -> {
          List<Row> taken = rows.subList(0, count);
          return NewRows.print(offer.source, others.isEmpty() ? taken : others, suite, true, false)
              .map(
                  it ->
                      Optional.of(
                              it.expecting(
                                  Optional.of("x ".repeat((int) it.row().probe().textSize() / 2))))
                          .filter(_ -> others.isEmpty() || taken.contains(it.row())));
        };
    int most = room + (suite.tests().isEmpty() ? 0 : InstalledFile.lines(old.text()));
    // In a small file, the helpers would leave no room for rows.
    ToIntFunction<RowSheet> size =
        it ->
            InstalledFile.lines(old.adding(it).text())
                - (room <= LEAST_LINES ? old.helperLines(it) : 0);
    int fitting = 0;
    for (int step = Integer.highestOneBit(Math.min(rows.size(), room / 2)); step > 0; step /= 2) {
      if (fitting + step <= rows.size() && size.applyAsInt(first.apply(fitting + step)) <= most) {
        fitting += step;
      }
    }
    DebugLog.log("%d of %d readable rows fit into %d lines", fitting, rows.size(), room);
    RowDraft draft = new RowDraft(base, first.apply(Math.max(fitting, Math.min(1, rows.size()))));
    draft.record(runs, header(RowFramework.NONE));
    return draft;
  }

  private LibraryReport.Installed update() throws IOException {
    String before = read(place.file());
    InstalledFile file = new InstalledFile(form, place.name(), before);
    InstalledRuns.Result run = runs.run(file, header(RowFramework.NONE));
    if (!run.isBuilt()) {
      throw failure(
          "its rows do not build; mend or delete those that the message names: "
              + RowDraft.firstError(run.messages(), place.name()));
    }
    file = judged(file, run);

    BitSet covered = run.covered();
    int rows = new RowLines(before).size();
    Set<String> changed = checksums.changedSince(before);
    boolean wantsMore = context.options().policy().polish();
    if (changes.isEmpty()
        && context.options().writesSuites()
        && (wantsMore || !changed.isEmpty())) {
      InstalledFile old = file.with(FunctionChecksums.withoutList(file.text()));
      int room =
          wantsMore
              ? room() / 2
              : Math.max(LEAST_ADDED_LINES, room() * changed.size() / checksums.size());
      file = withRowsFor(wantsMore ? _ -> true : changed::contains, old, covered, room);
      file = file.with(checksums.listedIn(file.text()));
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
    Offer offer = source.rowsFor(wanted, Set.copyOf(uncalled)::contains);
    List<Row> rows = new ArrayList<>();
    for (Row each : offer.rows.stream().filter(it -> !bringsSetting(it, words)).toList()) {
      if (uncalled.remove(offer.source.functionOf(each))
          || each.probe().goals().stream()
              .anyMatch(each.kills().isEmpty() ? open::get : wanted::get)) {
        rows.add(each);
        each.probe().goals().stream().forEach(open::clear);
      }
    }
    RowDraft draft = draft(_ -> old, offer, rows, room);
    if (draft.sheet.tables().isEmpty()) {
      return old;
    }
    covered.or(draft.covered);
    boolean isFormatted =
        formatter.formatted(place.file(), old.text()).strip().equals(old.text().strip());
    return isFormatted
        ? old.with(formatter.formatted(place.file(), draft.file().text()))
        : draft.file();
  }
}
