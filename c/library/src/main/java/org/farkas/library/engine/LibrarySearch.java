package org.farkas.library.engine;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.base.Activity;
import org.farkas.base.DebugLog;
import org.farkas.base.SourceSpan;
import org.farkas.base.ToolRun;
import org.farkas.base.json.RecordJson;
import org.farkas.library.api.LibraryApi;
import org.farkas.library.api.PoolType;
import org.farkas.library.text.LibraryTest;
import org.farkas.testcase.Stop;
import org.farkas.testcase.scenario.Scenario;
import org.farkas.testcase.scenario.ScenarioValue;
import org.jspecify.annotations.NullMarked;

/** One native search over the scenarios of a library, in the sandbox. */
@NullMarked
public final class LibrarySearch {
  private static final long MARGIN_MILLIS = 60_000;

  /** Counted work may take this many times as long as its nominal time. */
  private static final int SLOWEST = 20;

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
      Path root, boolean hasFolder, List<Sample> samples, List<FaultSite> tolerated) {}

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

    long allMillis() {
      return searchMillis + polishMillis + strengthenMillis;
    }
  }

  /**
   * What it starts from. Texts have one byte in each char.
   *
   * @param wanted the slots that need tests
   * @param mutants those that need tests
   * @param needsTest whether a function needs tests that show each of its outputs
   * @param words parts of inputs
   * @param samples whole inputs
   * @param seeds may lack arguments, and the calls that make their objects
   */
  public record Request(
      Limits limits,
      int slots,
      BitSet wanted,
      BitSet mutants,
      Predicate<String> needsTest,
      Collection<String> words,
      Collection<String> samples,
      List<Scenario> seeds,
      Surroundings surroundings,
      boolean compares) {
    public Request with(Limits other) {
      return new Request(
          other, slots, wanted, mutants, needsTest, words, samples, seeds, surroundings, compares);
    }

    /** The same for a program with two versions, which returns the tests on which they differ. */
    public Request comparing(int allSlots, BitSet changed) {
      return new Request(
          limits, allSlots, changed, mutants, needsTest, words, samples, seeds, surroundings, true);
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
   * @param unpolished the number of tests that lacked the time to shrink
   * @param successes for each test, the operations that it calls without an error
   * @param unfinished whether it has ended before it stalled
   */
  public record Result(
      List<LibraryTest> tests,
      List<Scenario> faults,
      List<PoolType> unmade,
      Set<String> builders,
      Set<String> unseen,
      BitSet killed,
      BitSet survivors,
      int unpolished,
      Map<Scenario, Set<String>> successes,
      List<Loss> losses,
      boolean unfinished) {}

  public static Scenario scenario(
      List<Scenario.Operation> steps, SequencedMap<String, ScenarioValue> objects) {
    return new Scenario(
        steps,
        new LinkedHashMap<>(),
        new LinkedHashMap<>(),
        objects,
        List.of(),
        List.of(),
        Stop.NONE);
  }

  /** Runs a program of {@link LibraryProgram#engine}. */
  public static Result run(Path engine, LibraryApi api, Request request) throws IOException {
    Path input =
        Files.writeString(
            engine.resolveSibling("input"), RecordJson.write(EngineInput.of(api, request)));
    Limits limits = request.limits();
    ToolRun run;
    try (var _ = Activity.SEARCH.start()) {
      run =
          ToolRun.run(
              List.of(engine.toString()),
              engine.resolveSibling(""),
              input,
              engine.resolveSibling("output"),
              limits.allMillis() * (limits.counted() ? SLOWEST : 1) + MARGIN_MILLIS);
    }
    LibraryProgram.require(run, "its search cannot run");
    List<JsonNode> lines = run.output().lines().map(RecordJson::tree).toList();
    return result(
        api, request.surroundings(), lines, losses(engine, api, request.surroundings(), lines));
  }

  private static List<Loss> losses(
      Path engine, LibraryApi api, Surroundings surroundings, List<JsonNode> lines)
      throws IOException {
    List<EngineProtocol.Loss> all = messages(lines, "loss", EngineProtocol.Loss.class).toList();
    List<Long> codes = all.stream().map(EngineProtocol.Loss::code).filter(it -> it != 0).toList();
    List<List<SourceSpan>> places = CodePlaces.of(engine, codes);
    List<Loss> losses = new ArrayList<>();
    for (EngineProtocol.Loss each : all) {
      int index = codes.indexOf(each.code());
      BitSet slots = new BitSet();
      each.slots().forEach(slots::set);
      losses.add(
          new Loss(
              each.cause(),
              EngineProtocol.text(each.detail()),
              each.runs(),
              index < 0 || index >= places.size()
                  ? Optional.empty()
                  : places.get(index).stream().findFirst(),
              each.passed().stream().map(it -> EngineOutput.site(it, surroundings)).findFirst(),
              Optional.of(each.steps())
                  .filter(it -> !it.isEmpty())
                  .map(it -> EngineOutput.scenario(api, surroundings, it)),
              slots,
              names(api, each.operations())));
    }
    return losses;
  }

  private static Set<String> names(LibraryApi api, List<Integer> operations) {
    return operations.stream()
        .map(it -> api.operations().get(it).name())
        .collect(Collectors.toSet());
  }

  private static Result result(
      LibraryApi api, Surroundings surroundings, List<JsonNode> lines, List<Loss> losses) {
    Set<Integer> dropped =
        messages(lines, "dropped", EngineProtocol.Dropped.class)
            .map(EngineProtocol.Dropped::order)
            .collect(Collectors.toSet());
    List<EngineProtocol.Summary> summaries =
        messages(lines, "summary", EngineProtocol.Summary.class).toList();
    List<LibraryTest> tests = new ArrayList<>();
    Map<Scenario, Set<String>> successes = new HashMap<>();
    messages(lines, "test", EngineProtocol.Test.class)
        .filter(it -> !dropped.contains(it.order()))
        .sorted(Comparator.comparingInt(EngineProtocol.Test::order))
        .forEach(
            it -> {
              tests.add(EngineOutput.test(api, surroundings, it));
              successes.put(tests.getLast().scenario(), names(api, it.successes()));
            });
    Result result =
        new Result(
            tests,
            messages(lines, "fault", EngineProtocol.Fault.class)
                .map(it -> EngineOutput.scenario(api, surroundings, it.steps()))
                .collect(Collectors.toCollection(ArrayList::new)),
            new ArrayList<>(),
            new HashSet<>(),
            new HashSet<>(),
            new BitSet(),
            new BitSet(),
            summaries.stream().mapToInt(EngineProtocol.Summary::unpolished).sum(),
            successes,
            losses,
            summaries.stream().anyMatch(EngineProtocol.Summary::unfinished));
    for (EngineProtocol.Summary summary : summaries) {
      DebugLog.log("library search: %s", summary.statistics());
      summary.killed().forEach(result.killed::set);
      summary.survivors().forEach(result.survivors::set);
      IntStream.range(0, api.types().size())
          .filter(i -> !summary.madeTypes().contains(i))
          .mapToObj(api.types()::get)
          .filter(it -> !it.isData())
          .forEach(result.unmade::add);
      summary.builders().forEach(i -> result.builders.add(api.operations().get(i).name()));
      summary.unseen().forEach(i -> result.unseen.add(api.operations().get(i).name()));
    }
    return result;
  }

  /** The messages of one kind. Other lines may be text that the library has printed. */
  private static <T extends Record> Stream<T> messages(
      List<JsonNode> lines, String kind, Class<T> type) {
    return lines.stream()
        .filter(it -> it.has(kind))
        .map(it -> RecordJson.parse(it.path(kind).toString(), type));
  }
}
