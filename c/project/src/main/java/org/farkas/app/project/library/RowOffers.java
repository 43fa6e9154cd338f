package org.farkas.app.project.library;

import java.io.IOException;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.committed.text.SuiteText;
import org.farkas.library.api.ApiOperation;
import org.farkas.library.engine.LibrarySearch;
import org.farkas.library.text.RowSheet;
import org.farkas.rows.Argument;
import org.farkas.rows.Row;
import org.farkas.rows.Step;
import org.farkas.testcase.scenario.Scenario;
import org.jspecify.annotations.NullMarked;

/**
 * Gives the installer its rows: those of this run's search if that was for all slots, or new ones.
 */
@NullMarked
final class RowOffers implements RowInstaller.Source {
  private final LibrarySeeds seeds;
  private final OpenLibrary library;
  private final LongSupplier millis;
  private final Supplier<Stream<Scenario>> stored;
  private final Supplier<NewRows> trial;
  private Optional<RowInstaller.Offer> whole = Optional.empty();

  /**
   * Searches nothing yet.
   *
   * @param stored gives the scenarios of the suite in the output folder
   * @param trial gives a trial of rows in a suite of their own
   */
  RowOffers(
      LibrarySeeds seeds,
      LongSupplier millis,
      Supplier<Stream<Scenario>> stored,
      Supplier<NewRows> trial) {
    this.seeds = seeds;
    this.library = seeds.library();
    this.millis = millis;
    this.stored = stored;
    this.trial = trial;
  }

  /** Takes what a search for all slots has found, and those of its rows that have passed. */
  void take(LibrarySearch.Result found, RowSheet passed) {
    RowInstaller.Offer offer = offer(found, found.rows().worthy(), passed, true);
    whole = Optional.of(whole.filter(it -> it.rows().size() >= offer.rows().size()).orElse(offer));
  }

  private RowInstaller.Offer offer(
      LibrarySearch.Result found, List<Row> rows, RowSheet passed, boolean hasKills) {
    Set<List<Step>> stable =
        passed
            .entries()
            .filter(it -> it.expected().isPresent())
            .map(it -> it.row().steps())
            .collect(Collectors.toSet());
    return new RowInstaller.Offer(
        found.source(),
        installable(rows).stream().filter(it -> stable.contains(it.steps())).toList(),
        hasKills);
  }

  /** An installed test reads no file of the project, and is linked with nothing but the library. */
  private List<Row> installable(List<Row> rows) {
    Set<ApiOperation.Purpose> refused =
        Set.of(
            ApiOperation.Purpose.FIXTURE,
            ApiOperation.Purpose.PROGRAM,
            ApiOperation.Purpose.FAIL_ALLOCATION);
    return rows.stream()
        .filter(row -> !row.shows().isEmpty())
        .filter(
            row ->
                row.steps().stream()
                    .noneMatch(
                        it ->
                            refused.contains(
                                library.api().operations().get(it.operation()).purpose())))
        .filter(
            row ->
                row.steps().stream()
                    .flatMap(it -> it.arguments().stream())
                    .noneMatch(Argument::hasSample))
        .toList();
  }

  @Override
  public RowInstaller.Offer rowsFor(BitSet slots, Predicate<String> functions) throws IOException {
    boolean isWhole = slots.equals(seeds.slotsOf(_ -> true));
    if (whole.isPresent() && isWhole) {
      return whole.get();
    }
    long time = millis.getAsLong();
    LibraryMutants mutants = LibraryMutants.build(library, functions, time);
    LibrarySearch.Result found =
        LibrarySearch.run(
            library.engine(),
            library.api(),
            seeds.request(slots, mutants.unreached(), functions, stored.get(), time));
    List<Row> rows = isWhole ? found.rows().worthy() : found.rows().readable();
    RowSheet sheet =
        NewRows.print(found.source(), installable(rows), SuiteText.EMPTY, false, library);
    return offer(
        found, rows, sheet.tables().isEmpty() ? sheet : trial.get().deliver(sheet).sheet(), false);
  }
}
