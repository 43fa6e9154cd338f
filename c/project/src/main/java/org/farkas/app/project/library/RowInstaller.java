package org.farkas.app.project.library;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.Predicate;
import org.farkas.app.committed.Backup;
import org.farkas.app.project.buildsystem.BuildBlock;
import org.farkas.base.DebugLog;
import org.farkas.base.DiagnosticException;
import org.farkas.base.OwnedFiles;
import org.farkas.base.ProjectFiles;
import org.farkas.library.text.LibraryCalls;
import org.farkas.library.text.RowFramework;
import org.farkas.library.text.RowPrinter;
import org.farkas.report.LibraryReport;
import org.farkas.report.ModuleReport;
import org.farkas.rows.Row;
import org.jspecify.annotations.NullMarked;

/** Writes the readable rows of a library into the project's test folder. */
@NullMarked
final class RowInstaller {
  private static final String FAILED = "install-failed";

  private final OpenLibrary library;
  private final LibraryContext context;
  private final LibrarySeeds seeds;
  private final InstallPlace place;
  private final RowFitting fitting;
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
    this.fitting = new RowFitting(seeds);
    this.place = fitting.place;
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
            || (Files.exists(file) && !fitting.read(each).contains("ROW"))) {
          throw failure(each + " is not a file of rows inside the project; move it away");
        }
      }
      if (Files.exists(place.root().resolve(place.file()))) {
        return new RowUpdater(seeds, source, fitting, changes).run();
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

  private LibraryReport.Installed install() throws IOException {
    Offer offer = source.rowsFor(seeds.slotsOf(_ -> true), _ -> true);
    RowDraft draft = fitting.newFile(offer, withoutSettings(offer.rows));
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
                        fitting.formatter.formatted(
                            place.header(), fitting.form.header(framework)));
                  }
                  files.put(
                      place.file(),
                      fitting.checksums.listedIn(
                          fitting.formatter.formatted(place.file(), draft.file().text())));
                  return files;
                });
    BitSet covered =
        draft.sheet.entries().count() == recorded
            ? draft.covered
            : fitting.runs.run(draft.file(), fitting.header(RowFramework.NONE)).covered();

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
}
