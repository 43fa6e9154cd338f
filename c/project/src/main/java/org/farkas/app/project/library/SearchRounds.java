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
import org.farkas.library.text.LibraryTest;
import org.farkas.source.language.Language;
import org.farkas.testcase.scenario.Scenario;
import org.jspecify.annotations.NullMarked;

/**
 * The searches for the new tests of a library.
 *
 * @param open removes the slots that the suite covers from a set
 * @param add tries the tests of a search, and adds them to the suite
 * @param added the tests that it has added so far
 * @param share its part of the slots of all libraries
 */
@NullMarked
record SearchRounds(
    OpenLibrary library,
    LibrarySeeds seeds,
    UnaryOperator<BitSet> open,
    Consumer<LibrarySearch.Result> add,
    Collection<LibraryTest> added,
    double share) {
  /** The direct searches of one file take longer than this to start. */
  private static final long LEAST_MILLIS = 4_000;

  /** Without a deadline, all searches are taken to have so many times this one's usual time. */
  private static final double FACTOR_WITHOUT_DEADLINE = 3.7;

  /** A search with a high yield gets this share of the time that is not reserved. */
  private static final double SHARE_OF_SPARE_TIME = 0.6;

  private static final long RESERVE_MILLIS_PER_SLOT = 10;
  private static final long MOST_RESERVE_MILLIS = 20_000;

  /**
   * What the searches leave.
   *
   * @param unseen the functions whose effects the new tests do not show well
   * @param first what the main search has found
   */
  record Result(List<String> unseen, LibraryKills kills, LibrarySearch.Result first) {}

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
                seeds.request(open.apply(wanted), mutants.unreached(), needsTest, stored, left)));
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
      Set<String> tested = added.stream().map(LibraryTest::function).collect(Collectors.toSet());
      found =
          LibrarySearch.run(
              engine,
              library.api(),
              seeds.request(
                  wanted,
                  mutants.unreached(),
                  needsTest.and(it -> !tested.contains(it)),
                  Stream.concat(solved.stream(), added.stream().map(LibraryTest::scenario)),
                  time.remainingMillis()));
      add.accept(found);
      mutants.take(found);
    }
    // The second search may have built what the first has lacked.
    first.unmade().retainAll(found.unmade());
    return new Result(unseen, mutants.kills(), first);
  }

  /** In C, a search gets less or more than its usual time, by what it finds. */
  private LibrarySearch.Request byYield(LibrarySearch.Request request) {
    if (library.language != Language.C) {
      return request;
    }
    LibraryContext context = library.context;
    LibrarySearch.Limits limits = request.limits();
    long usual = limits.searchMillis();
    long available =
        context.hasDeadline()
            ? (long) (share * context.remainingMillis())
            : (long) (FACTOR_WITHOUT_DEADLINE * usual);
    long spare =
        context.hasDeadline()
            ? available - limits.allMillis() - reserveMillis(request.wanted().cardinality())
            : available - usual;
    return request.with(
        limits.with(
            usual + (long) (SHARE_OF_SPARE_TIME * Math.max(0, spare)),
            new LibrarySearch.Yield(Math.max(usual / 2, LEAST_MILLIS), available)));
  }

  /**
   * What the direct searches keep in any case. Their builds and the trials take about as long as
   * the builds so far, and their first passes cover the most.
   */
  private long reserveMillis(int slots) {
    LibraryContext context = library.context;
    long elapsed = context.whole().nowMillis() - context.startMillis();
    return (long) (share * elapsed)
        + Math.min(MOST_RESERVE_MILLIS, RESERVE_MILLIS_PER_SLOT * slots);
  }
}
