package org.farkas.app.project.library;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.app.committed.Ownership;
import org.farkas.app.committed.text.SuiteMerge;
import org.farkas.app.committed.text.SuiteText;
import org.farkas.app.project.kept.Draft;
import org.farkas.base.DebugLog;
import org.farkas.library.text.RowPrinter;
import org.farkas.library.text.RowSheet;
import org.farkas.rows.Row;
import org.jspecify.annotations.NullMarked;

/**
 * Prints new rows, lets the real program give their expected texts, and merges them into a suite.
 */
@NullMarked
final class NewRows {
  /** Each round costs two builds of the suite. */
  private static final int MAX_ROUNDS = 4;

  private final OpenLibrary library;
  private final LibraryTrial trial;
  private final LibraryVariation variation;
  private final Draft old;
  private final Ownership team;

  /** Why each lost row has not passed, as the rest of a sentence. */
  final List<String> losses = new ArrayList<>();

  /** The rows that are left, and the trial of the suite with them. */
  record Delivery(RowSheet sheet, Draft suite, LibraryTrial.Result tried) {}

  NewRows(
      OpenLibrary library,
      LibraryTrial trial,
      LibraryVariation variation,
      Draft old,
      Ownership team) {
    this.library = library;
    this.trial = trial;
    this.variation = variation;
    this.old = old;
    this.team = team;
  }

  /** The rows in the words of a suite that may have some of their pieces already. */
  static RowSheet print(
      RowPrinter.Source source,
      List<Row> rows,
      SuiteText suite,
      boolean isInstalled,
      OpenLibrary library) {
    Set<String> words = suite.words();
    Set<String> codes = suite.support().map(suite::stampOf).collect(Collectors.toSet());
    return RowPrinter.print(
        source,
        rows,
        new RowPrinter.Target(
            isInstalled,
            !isInstalled && library.checksLeaks(),
            // Results name a test without its suite.
            library.isInternal() ? "internal_" : "",
            it -> !isInstalled && words.contains(it),
            it -> words.contains(it.name()) && !codes.containsAll(stampsOf(it))));
  }

  private static List<String> stampsOf(RowSheet.Piece piece) {
    SuiteText alone = new SuiteText(Map.of("piece.c", piece.text()));
    return alone.support().map(alone::stampOf).toList();
  }

  Draft printed(RowSheet sheet) {
    return library.print(sheet).laidOutLike(Optional.of(old), /* keepsSource= */ false);
  }

  private Draft merged(RowSheet sheet) {
    Draft printed = printed(sheet);
    return old.text().texts().isEmpty()
        ? printed
        : old.merged(
            printed,
            new SuiteMerge.Request(
                Set.copyOf(printed.text().tests()),
                Set.of(),
                Map.of(),
                team.code(),
                SuiteMerge.Support.UPDATE));
  }

  private static Set<String> names(RowSheet sheet) {
    return sheet.tables().stream().map(RowSheet.Table::name).collect(Collectors.toSet());
  }

  /** The slots of a test count only if it has run with exactly the rows that it keeps. */
  Delivery deliver(RowSheet first) {
    RowSheet sheet = first;
    Set<String> settled = new HashSet<>();
    LibraryTrial.Result tried = LibraryTrial.Result.empty();
    for (int round = 1; ; round++) {
      // A row that has varied in an earlier round would print no result.
      RowSheet open =
          sheet
              .with(sheet.tables().stream().filter(it -> !settled.contains(it.name())).toList())
              .map(it -> Optional.of(it.expecting(Optional.of(RowSheet.UNKNOWN))));
      RowRecording recording = RowRecording.of(trial, merged(open), names(open));
      tried = settled.isEmpty() ? recording.trial() : tried.updated(names(open), recording.trial());
      boolean isLast =
          round == MAX_ROUNDS || !tried.refused().isEmpty() || library.context.whole().cancelled();
      Set<String> taken = new HashSet<>(names(sheet));
      taken.addAll(old.text().words());
      List<RowSheet.Table> tables = new ArrayList<>();
      for (RowSheet.Table each : sheet.tables()) {
        tables.addAll(
            settled.contains(each.name())
                ? List.of(each)
                : recorded(each, recording, isLast, taken).toList());
      }
      sheet = sheet.with(tables);
      List<RowSheet.Table> passed =
          tables.stream()
              .filter(it -> settled.contains(it.name()) || hasPassedWhole(it, recording))
              .toList();
      if (passed.size() == tables.size()) {
        return stable(sheet, tried);
      }
      // Committed tests must pass beside all new ones, so only a new suite is built in parts.
      if (old.text().tests().isEmpty()) {
        passed.forEach(it -> settled.add(it.name()));
      }
    }
  }

  private static boolean hasPassedWhole(RowSheet.Table table, RowRecording recording) {
    return recording.trial().slots().containsKey(table.name())
        && recording.of(table.name()).size() == table.entries().size();
  }

  /** A test with its results. Of one that has failed, the rows that deserve another run. */
  private Stream<RowSheet.Table> recorded(
      RowSheet.Table table, RowRecording recording, boolean isLast, Set<String> taken) {
    List<Optional<String>> results = recording.of(table.name());
    List<RowSheet.Entry> entries = table.entries();
    String cause = recording.trial().causeOf(table.name());
    int end = recording.ends().getOrDefault(table.name(), 0);
    if (recording.trial().slots().containsKey(table.name()) && end == entries.size()) {
      return Stream.of(
          table.with(
              IntStream.range(0, end)
                  .mapToObj(i -> entries.get(i).expecting(results.get(i)))
                  .toList()));
    } else if (isLast || entries.size() == 1) {
      entries.forEach(it -> lose(it, cause));
      return Stream.empty();
    } else if (end < entries.size()
        && !recording.trial().notBuilt().containsKey(table.name())
        && recording.ends().containsKey(table.name())
        && end > 0) {
      lose(entries.get(end), cause);
      return Stream.concat(
          Stream.of(table.with(entries.subList(0, end))),
          singles(table, entries.subList(end + 1, entries.size()), taken));
    }
    return singles(table, entries, taken);
  }

  /** Each row gets a test of its own, so that it can cost only itself. */
  private static Stream<RowSheet.Table> singles(
      RowSheet.Table table, List<RowSheet.Entry> entries, Set<String> taken) {
    return entries.stream()
        .map(
            it ->
                new RowSheet.Table(
                    RowPrinter.freeId(table.id(), id -> !taken.add("test_" + id)), List.of(it)))
        .toList()
        .stream();
  }

  private void lose(RowSheet.Entry entry, String cause) {
    losses.add("A row of %s %s".formatted(entry.function(), cause));
    DebugLog.log("the row %s is lost, because its test %s", entry.call(), cause);
  }

  private Delivery stable(RowSheet recorded, LibraryTrial.Result tried) {
    RowSheet sheet = tried.refused().isEmpty() ? variation.stable(recorded) : recorded;
    Draft suite = merged(sheet);
    if (sheet.entries().count() == recorded.entries().count()) {
      tried.slots().keySet().retainAll(suite.text().tests());
      return new Delivery(sheet, suite, tried);
    }
    LibraryTrial.Result again = trial.runNew(suite);
    Map<Boolean, List<RowSheet.Table>> passed =
        sheet.tables().stream()
            .collect(Collectors.partitioningBy(it -> again.slots().containsKey(it.name())));
    passed
        .getOrDefault(false, List.of())
        .forEach(table -> table.entries().forEach(it -> lose(it, again.causeOf(table.name()))));
    RowSheet left = sheet.with(passed.getOrDefault(true, List.of()));
    return new Delivery(left, merged(left), again);
  }
}
