package org.farkas.library.engine;

import java.io.IOException;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import org.farkas.base.SourceSpan;
import org.farkas.library.api.LibraryApi;
import org.farkas.library.api.PoolType;
import org.farkas.library.text.RowPrinter;
import org.farkas.rows.EarlyTrial;
import org.farkas.rows.RowFinder;
import org.farkas.rows.Step;
import org.farkas.testcase.scenario.Scenario;
import org.jspecify.annotations.NullMarked;

/** One native search over the scenarios of a library, in the sandbox. */
@NullMarked
public final class LibrarySearch {
  private LibrarySearch() {}

  /**
   * The time for the search and for the trial of its tests. The more tests it finds, the shorter
   * its phases are.
   */
  public record Allowance(long millis, long millisPerTest) {
    public static final Allowance UNLIMITED = new Allowance(Integer.MAX_VALUE, 0);
  }

  /**
   * After its least time, the search goes on only while it finds enough for the time that it takes
   * from the direct searches.
   *
   * @param rivalMillis what these would have without it
   */
  public record Yield(long leastMillis, long rivalMillis) {
    public static final Yield IGNORED = new Yield(Long.MAX_VALUE, 0);
  }

  /**
   * A file of the project that tests may read.
   *
   * @param path from the root
   * @param bytes one in each char
   */
  public record Sample(String path, String bytes) {}

  /**
   * What its tests may use.
   *
   * @param hasFolder whether the suite can give a test real files
   * @param samples the shorter ones first
   */
  public record Surroundings(
      Path root, boolean hasFolder, List<Sample> samples, List<FaultSite> tolerated) {
    List<String> samplePaths() {
      return samples.stream().map(Sample::path).toList();
    }
  }

  /**
   * The discarded runs with one cause.
   *
   * @param detail a name or a clause; may be empty
   * @param example the calls of one such run
   * @param slots those that only such runs have reached
   * @param functions most of their lost calls have this cause
   */
  public record Loss(
      LossCause cause,
      String detail,
      long runs,
      Optional<SourceSpan> where,
      Optional<FaultSite> passed,
      Optional<Scenario> example,
      BitSet slots,
      Set<String> functions) {}

  /**
   * How long it runs.
   *
   * @param counted whether times are counted work, so that one worker repeats its result
   * @param patienceMillis the least time without progress after which it stops
   */
  public record Limits(
      long seed,
      int workers,
      boolean counted,
      long searchMillis,
      long patienceMillis,
      long polishMillis,
      long strengthenMillis,
      Allowance allowance,
      Yield byYield) {
    /** The same with another most time for the search itself. */
    public Limits with(long mostMillis, Yield rule) {
      return new Limits(
          seed,
          workers,
          counted,
          mostMillis,
          patienceMillis,
          polishMillis,
          strengthenMillis,
          allowance,
          rule);
    }

    /** Those of a short search beside a compiler. */
    public Limits beside(long millis) {
      return new Limits(
          seed,
          Math.max(1, workers - 1),
          counted,
          millis,
          millis,
          0,
          0,
          Allowance.UNLIMITED,
          Yield.IGNORED);
    }

    /** The share of their times that the later phases keep if the trial gets so many rows. */
    double shareFor(long rows, long usedMillis) {
      long usable =
          Math.max(allowance.millis - rows * allowance.millisPerTest, allowance.millis / 3);
      double ofAll = usable / (double) (searchMillis + polishMillis + strengthenMillis);
      // The search knew fewer rows, so it may have taken more than its share.
      double ofRest = (usable - usedMillis) / (double) (polishMillis + strengthenMillis);
      return Math.min(1, Math.clamp(ofRest, ofAll / 2, ofAll));
    }
  }

  /**
   * What the project's texts offer. Texts have one byte in each char.
   *
   * @param words parts of inputs
   * @param samples whole inputs
   * @param numbers those in the sources
   * @param usedMembers the members of structures that tests and examples name
   * @param membersOfFunction those that the code of a function names
   */
  public record Material(
      Collection<String> words,
      Collection<String> samples,
      Collection<Long> numbers,
      Set<String> usedMembers,
      Function<String, Set<String>> membersOfFunction) {}

  /**
   * What it starts from.
   *
   * @param wanted the slots that need tests
   * @param mutants those that need tests
   * @param needsTest whether a function needs tests that show each of its outputs
   * @param favoured whether scenarios that call a function get more work
   * @param mayBeInView whether views may call a function
   * @param seeds may lack arguments, and the calls that make their objects
   * @param corpus what an earlier search with the same operations has found
   */
  public record Request(
      Limits limits,
      int slots,
      BitSet wanted,
      BitSet mutants,
      Predicate<String> needsTest,
      Predicate<String> favoured,
      Predicate<String> mayBeInView,
      Material material,
      List<Scenario> seeds,
      List<List<Step>> corpus,
      Surroundings surroundings,
      boolean compares) {
    public Request with(Limits other) {
      return new Request(
          other,
          slots,
          wanted,
          mutants,
          needsTest,
          favoured,
          mayBeInView,
          material,
          seeds,
          corpus,
          surroundings,
          compares);
    }

    /** Rows then call some getters themselves, so that a difference shows which one has changed. */
    public Request withoutViewsOf(Predicate<String> functions) {
      return new Request(
          limits,
          slots,
          wanted,
          mutants,
          needsTest,
          favoured,
          functions.negate(),
          material,
          seeds,
          corpus,
          surroundings,
          compares);
    }

    /** The same for a program with two versions, which returns the tests on which they differ. */
    public Request comparing(int allSlots, BitSet changed) {
      return new Request(
          limits,
          allSlots,
          changed,
          mutants,
          needsTest,
          favoured,
          mayBeInView,
          material,
          seeds,
          corpus,
          surroundings,
          true);
    }
  }

  /**
   * What it has found.
   *
   * @param faults their last calls have undefined behaviour
   * @param unmade the types of which no test has an object
   * @param builders the functions that have made an object
   * @param unseen the functions whose effects no test sees, or only with their default results
   * @param killed the mutants that a test kills, and those that were not wanted
   * @param survivors the other mutants that a scenario reaches
   * @param unfinished whether it has ended before it stalled
   */
  public record Result(
      RowPrinter.Source source,
      RowFinder.Result rows,
      List<Scenario> faults,
      List<PoolType> unmade,
      Set<String> builders,
      Set<String> unseen,
      BitSet killed,
      BitSet survivors,
      List<Loss> losses,
      boolean unfinished) {}

  /** Only searches, again and again until some work is done. Returns its corpus. */
  public static List<List<Step>> explore(
      Path engine, LibraryApi api, Request request, BooleanSupplier isDone) throws IOException {
    try (EngineProcess process = new EngineProcess(engine, EngineInput.of(api, request))) {
      return new SearchSession(engine, process, api, request).explore(isDone);
    }
  }

  /** Runs a program of {@link LibraryProgram#engine}. */
  public static Result run(Path engine, LibraryApi api, Request request) throws IOException {
    return run(engine, api, request, _ -> EarlyTrial.NONE);
  }

  /** The same with a trial of the first rows. */
  public static Result run(
      Path engine, LibraryApi api, Request request, Function<RowPrinter.Source, EarlyTrial> trials)
      throws IOException {
    try (EngineProcess process = new EngineProcess(engine, EngineInput.of(api, request))) {
      return new SearchSession(engine, process, api, request).run(trials);
    }
  }
}
