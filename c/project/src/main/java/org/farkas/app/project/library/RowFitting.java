package org.farkas.app.project.library;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.farkas.app.committed.text.SuiteText;
import org.farkas.base.DebugLog;
import org.farkas.base.ProjectFiles;
import org.farkas.frontend.scan.IncludeGraph;
import org.farkas.library.text.InstalledText;
import org.farkas.library.text.RowFramework;
import org.farkas.library.text.RowSheet;
import org.farkas.rows.Row;
import org.jspecify.annotations.NullMarked;

/** Finds how many rows fit into the installed file of a library, and records their results. */
@NullMarked
final class RowFitting {
  /** What is installed has at most this share of the library's lines, and fits between these. */
  private static final double SHARE = 0.2;

  private static final int LEAST_LINES = 140;
  private static final int MOST_LINES = 2_000;

  final InstallPlace place;
  final InstalledText form;
  final InstalledRuns runs;
  final FunctionChecksums checksums;
  final ProjectFormatter formatter;
  private final OpenLibrary library;
  private final LibrarySeeds seeds;

  RowFitting(LibrarySeeds seeds) {
    this.seeds = seeds;
    this.library = seeds.library();
    this.place = InstallPlace.of(library, seeds.texts());
    this.form = library.installedText(place::spelling);
    this.runs = new InstalledRuns(library, place.folder());
    this.checksums = new FunctionChecksums(library);
    this.formatter = new ProjectFormatter(library.context);
  }

  String read(Path file) {
    return ProjectFiles.text(place.root().resolve(file), StandardCharsets.ISO_8859_1)
        .replace("\r\n", "\n");
  }

  String header(RowFramework framework) {
    return Files.exists(place.root().resolve(place.header()))
        ? read(place.header())
        : form.header(framework);
  }

  /** The lines that a new file may have. */
  int room() throws IOException {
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

  /** As many of some rows as a new file may have. */
  RowDraft newFile(RowInstaller.Offer offer, List<Row> rows) throws IOException {
    Function<Set<String>, InstalledFile> empty =
        it -> InstalledFile.empty(form, place.name(), form.start(place.stem(), it));
    int room = room();
    RowDraft first = draft(empty, offer, rows, room);
    // Only now are the results and the project's layout known.
    int lines = InstalledFile.lines(formatter.formatted(place.file(), first.file().text()));
    return lines > room + room / 50 && room > LEAST_LINES
        ? draft(empty, offer, rows, room * room / lines)
        : first;
  }

  /** As many of some rows as add at most so many lines, with their results. */
  RowDraft draft(
      Function<Set<String>, InstalledFile> base, RowInstaller.Offer offer, List<Row> rows, int room)
      throws IOException {
    InstalledFile old = base.apply(Set.of());
    SuiteText suite = old.suite();
    // Beside the other rows of its search, a further row is more likely to get a body that the file
    // has.
    List<Row> others = suite.tests().isEmpty() ? List.of() : offer.rows();
    IntFunction<RowSheet> first =
        count -> {
          List<Row> taken = rows.subList(0, count);
          return NewRows.print(
                  offer.source(), others.isEmpty() ? taken : others, suite, true, library)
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
}
