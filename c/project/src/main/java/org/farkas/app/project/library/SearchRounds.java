package org.farkas.app.project.library;

import java.io.IOException;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.project.module.LibraryKills;
import org.farkas.base.Budget;
import org.farkas.library.engine.LibrarySearch;
import org.farkas.rows.EarlyTrial;
import org.farkas.source.language.Language;
import org.farkas.testcase.scenario.Scenario;
import org.jspecify.annotations.NullMarked;

/**
 * The searches for the new tests of a library.
 *
 * @param open removes the slots that the suite covers from a set
 * @param add tries the tests of a search, and adds them to the suite
 * @param added the rows that it has added so far
 * @param share its part of the slots of all libraries
 */
@NullMarked
record SearchRounds(
    OpenLibrary library,
    LibrarySeeds seeds,
    UnaryOperator<BitSet> open,
    Consumer<LibrarySearch.Result> add,
    Collection<LibraryRun.Added> added,
    double share) {
  /** Without a deadline, all searches are taken to have so many times this one's usual time. */
  private static final int FACTOR_WITHOUT_DEADLINE = 3;

  /** The direct searches of one file take longer than this to start. */
  private static final long LEAST_MILLIS = 4_000;

  /** The yield of a shorter search says little, so it keeps its usual time. */
  private static final long SHORT_MILLIS = 10_000;

  /** A search that exceeds its usual time leaves this share of the remaining time. */
  private static final double LEAST_RESERVED_SHARE = 0.25;

  private static final long RESERVE_MILLIS_PER_SLOT = 15;
  private static final long MOST_RESERVE_MILLIS = 28_000;

  /**
   * What the searches leave.
   *
   * @param unseen the functions whose effects the new tests do not show well
   * @param mutants how many the searches have had
   * @param first what the main search has found
   */
  record Result(List<String> unseen, LibraryKills kills, int mutants, LibrarySearch.Result first) {}

  /**
   * If the search stalls before a constructor, it goes on with the arguments that a solver finds.
   */
  Result run(BitSet wanted, Stream<Scenario> stored, Predicate<String> needsTest, long millis)
      throws IOException {
    Budget time = library.context.time(millis);
    LibraryMutants mutants = LibraryMutants.build(library, needsTest, millis);
    Path engine = library.engine();
    // The time for these builds is a part of the search's.
    long left = Math.max(millis / 2, time.remainingMillis());
    LibrarySearch.Result found =
        LibrarySearch.run(
            engine,
            library.api(),
            byYield(
                seeds.request(open.apply(wanted), mutants.unreached(), needsTest, stored, left)),
            // In C, a second build of the whole suite takes no longer than this trial.
            it -> library.language == Language.C ? EarlyTrial.NONE : new FirstRows(library, it));
    LibrarySearch.Result first = found;
    add.accept(found);
    mutants.take(found);
    List<String> unseen = found.unseen().stream().filter(needsTest).sorted().toList();
    Set<String> builders = found.builders();
    ToIntFunction<String> openSlots = name -> open.apply(seeds.slotsOf(name::equals)).cardinality();
    List<Scenario> solved =
        !(library instanceof CLibrary ofC)
            ? List.of()
            : new ConstructorSolver(ofC)
                .solve(
                    name ->
                        needsTest.test(name)
                            && (!builders.contains(name)
                                || 4 * openSlots.applyAsInt(name)
                                    > seeds.slotsOf(name::equals).cardinality()),
                    time.slice(open.apply(wanted).isEmpty() ? 0 : time.remainingMillis() / 3));
    if (!solved.isEmpty()) {
      Set<String> tested =
          added.stream().map(LibraryRun.Added::function).collect(Collectors.toSet());
      found =
          LibrarySearch.run(
              engine,
              library.api(),
              seeds.request(
                  wanted,
                  mutants.unreached(),
                  needsTest.and(it -> !tested.contains(it)),
                  Stream.concat(solved.stream(), added.stream().map(it -> it.calls().scenario())),
                  time.remainingMillis()));
      add.accept(found);
      mutants.take(found);
    }
    // The second search may have built what the first has lacked.
    first.unmade().retainAll(found.unmade());
    return new Result(unseen, mutants.kills(), mutants.count(), first);
  }

  /** The time that the trial and the first passes of the direct searches need for some slots. */
  static long reserveMillis(int slots) {
    return Math.min(MOST_RESERVE_MILLIS, RESERVE_MILLIS_PER_SLOT * slots);
  }

  /** In C, a search gets less or more than its usual time, by what it finds. */
  private LibrarySearch.Request byYield(LibrarySearch.Request request) {
    if (library.language != Language.C) {
      return request;
    }
    LibraryContext context = library.context;
    LibrarySearch.Limits limits = request.limits();
    long usual = limits.searchMillis();
    long later = limits.polishMillis() + limits.strengthenMillis();
    long available =
        context.hasDeadline()
            ? (long) (share * context.remainingMillis())
            : FACTOR_WITHOUT_DEADLINE * (usual + later);
    long reserve =
        Math.max(
            (long) (LEAST_RESERVED_SHARE * available),
            reserveMillis(request.wanted().cardinality()));
    long certain = Math.max(usual / 2, Math.clamp(usual, LEAST_MILLIS, SHORT_MILLIS));
    return request.with(
        limits.with(
            Math.max(usual, available - later - reserve),
            new LibrarySearch.Yield(certain, available - later)));
  }
}
