package org.farkas.library.engine;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.base.Activity;
import org.farkas.base.DebugLog;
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
      Allowance allowance) {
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
      boolean compares) {
    /** The same for a program with two versions, which returns the tests on which they differ. */
    public Request comparing(int allSlots, BitSet changed) {
      return new Request(
          limits, allSlots, changed, mutants, needsTest, words, samples, seeds, true);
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
   */
  public record Result(
      List<LibraryTest> tests,
      List<Scenario> faults,
      List<PoolType> unmade,
      Set<String> builders,
      Set<String> unseen,
      BitSet killed,
      BitSet survivors,
      int unpolished) {}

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
    return result(api, run.output().lines().map(RecordJson::tree).toList());
  }

  private static Result result(LibraryApi api, List<JsonNode> lines) {
    Set<Integer> dropped =
        messages(lines, "dropped", EngineProtocol.Dropped.class)
            .map(EngineProtocol.Dropped::order)
            .collect(Collectors.toSet());
    List<EngineProtocol.Summary> summaries =
        messages(lines, "summary", EngineProtocol.Summary.class).toList();
    Result result =
        new Result(
            messages(lines, "test", EngineProtocol.Test.class)
                .filter(it -> !dropped.contains(it.order()))
                .sorted(Comparator.comparingInt(EngineProtocol.Test::order))
                .map(it -> EngineOutput.test(api, it))
                .collect(Collectors.toCollection(ArrayList::new)),
            messages(lines, "fault", EngineProtocol.Fault.class)
                .map(it -> EngineOutput.scenario(api, it))
                .collect(Collectors.toCollection(ArrayList::new)),
            new ArrayList<>(),
            new HashSet<>(),
            new HashSet<>(),
            new BitSet(),
            new BitSet(),
            summaries.stream().mapToInt(EngineProtocol.Summary::unpolished).sum());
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
