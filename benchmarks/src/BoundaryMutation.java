import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.app.SourceRequest;
import org.farkas.app.c.ClangEngine;
import org.farkas.app.delivery.InputsFile;
import org.farkas.exec.machine.Machine;
import org.farkas.exec.machine.MachineOptions;
import org.farkas.exec.machine.PathEnd;
import org.farkas.expr.simplify.Simplifications;
import org.farkas.replay.store.StoredTest;
import org.farkas.replay.store.SuiteStore;
import org.farkas.source.CType;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.NativeRun;
import org.farkas.testcase.NativeRunner;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.ScalarCell;
import org.jspecify.annotations.NullMarked;

/**
 * Counts the {@link ComparisonMutants} of {@code benchmarks/subjects} that the suites kill. A test
 * kills a mutant if the native run ends in another way, or has another result or final state.
 */
@NullMarked
final class BoundaryMutation {
  private static final int RANDOM_TESTS = 200;
  private static final long TIMEOUT_MILLIS = 100;

  private BoundaryMutation() {}

  static void table(Path root, Path scratch, StringBuilder text) throws Exception {
    Results.header(
        text,
        "subject | mutants | killed by any test | by `mcdc` | by `mcdc,boundary` | tests, `mcdc` |"
            + " tests, `mcdc,boundary`");
    int[] sums = new int[6];
    try (Stream<Path> folders = Files.list(root.resolve("benchmarks/subjects"))) {
      for (Path folder : folders.filter(Files::isDirectory).sorted().toList()) {
        int[] row = measure(root, scratch, folder);
        Results.row(
            text,
            Stream.concat(Stream.of(folder.getFileName()), Arrays.stream(row).boxed()).toArray());
        Arrays.setAll(sums, i -> sums[i] + row[i]);
      }
    }
    Results.row(text, Stream.concat(Stream.of("all"), Arrays.stream(sums).boxed()).toArray());
    text.append(
        "%nOf the mutants that any test kills, `mcdc` kills %.1f %% and `mcdc,boundary` %.1f %%.%n"
            .formatted(100.0 * sums[2] / sums[1], 100.0 * sums[3] / sums[1]));
  }

  private static int[] measure(Path root, Path scratch, Path folder) throws Exception {
    JsonNode subject = new ObjectMapper().readTree(folder.resolve("expected.json").toFile());
    Path file = folder.resolve(subject.required("file").asText());
    List<Generated> runs = new ArrayList<>();
    for (String criterion : List.of("mcdc", "mcdc,boundary")) {
      List<String> options =
          new ArrayList<>(List.of("--criterion=" + criterion, "--budget=3s", "--deterministic"));
      subject.path("arguments").forEach(each -> options.add(each.asText()));
      runs.add(Generated.of(root, scratch, file, subject.required("function").asText(), options));
    }
    ComparisonMutants mutants =
        ComparisonMutants.of(Files.readString(file), runs.getLast().result());
    Path mutated = Files.writeString(scratch.resolve("mutants.c"), mutants.text());
    List<InputVector> mcdc = tests(runs.getFirst());
    List<InputVector> boundary = tests(runs.getLast());
    try (ClangEngine engine =
            ClangEngine.open(new SourceRequest(mutated, List.of("-w"), Set.of(), false, false));
        NativeRunner runner = engine.runner()) {
      Set<Integer> all =
          IntStream.rangeClosed(1, mutants.count()).boxed().collect(Collectors.toSet());
      Set<Integer> byMcdc = killed(runner, mcdc, all);
      Set<Integer> byBoundary = killed(runner, boundary, all);
      Set<Integer> alive = new HashSet<>(all);
      alive.removeAll(byMcdc);
      alive.removeAll(byBoundary);
      alive.removeAll(killed(runner, random(engine, boundary), alive));
      return new int[] {
        all.size(),
        all.size() - alive.size(),
        byMcdc.size(),
        byBoundary.size(),
        mcdc.size(),
        boundary.size()
      };
    }
  }

  /** The tests that the delivered suite runs. */
  private static List<InputVector> tests(Generated run) {
    Set<String> delivered =
        run.result()
            .required("tests")
            .valueStream()
            .filter(test -> test.path("program").asText().equals("compared"))
            .map(test -> test.required("id").asText())
            .collect(Collectors.toSet());
    return SuiteStore.read(run.folder().resolve(InputsFile.PATH)).tests().stream()
        .filter(test -> delivered.contains(test.id()))
        .map(StoredTest::inputs)
        .toList();
  }

  private static Set<Integer> killed(
      NativeRunner runner, List<InputVector> tests, Set<Integer> mutants) {
    Set<Integer> killed = new HashSet<>();
    for (InputVector test : tests) {
      List<Object> expected = results(runner, test, 0);
      for (int mutant : mutants) {
        if (!killed.contains(mutant) && !results(runner, test, mutant).equals(expected)) {
          killed.add(mutant);
        }
      }
    }
    return killed;
  }

  private static List<Object> results(NativeRunner runner, InputVector test, int mutant) {
    CType type = new CType.Int("int", 32, true, CType.IntKind.OTHER, 4);
    InputObject selector =
        new InputObject(
            test.objectCount(),
            new InputObject.Global(ComparisonMutants.SELECTOR),
            ComparisonMutants.SELECTOR,
            type,
            1,
            false,
            false,
            false,
            List.of());
    NativeRun run =
        runner.run(
            new InputVector(
                test.layout(),
                Stream.concat(test.dynamicObjects().stream(), Stream.of(selector)).toList(),
                Stream.concat(
                        test.values().stream(),
                        Stream.of(ObjectValue.zero(4).withBits(0, 32, mutant)))
                    .toList(),
                test.stubCalls(),
                test.failingAllocations()),
            TIMEOUT_MILLIS);
    Map<String, ObjectValue> variables = new HashMap<>(run.variables());
    variables.remove(ComparisonMutants.SELECTOR);
    return List.of(
        run.end(),
        run.returned(),
        run.after().stream().limit(test.objectCount()).toList(),
        variables,
        run.stubCalls());
  }

  /** Tests of the suite's shapes, with random numbers in half of the cells, and without faults. */
  private static List<InputVector> random(ClangEngine engine, List<InputVector> shapes) {
    Machine machine =
        new Machine(
            engine.program().module(),
            engine.source(),
            Simplifications.newContext(),
            MachineOptions.DEFAULT);
    SplittableRandom random = new SplittableRandom(1);
    return Stream.generate(() -> randomised(shapes.get(random.nextInt(shapes.size())), random))
        .limit(5L * RANDOM_TESTS)
        .filter(test -> machine.course(test, 100_000).end() instanceof PathEnd.Returned)
        .limit(RANDOM_TESTS)
        .toList();
  }

  private static InputVector randomised(InputVector shape, SplittableRandom random) {
    InputVector test = shape;
    for (int id = 0; id < shape.objectCount(); id++) {
      InputObject object = shape.object(id);
      if (object.origin() instanceof InputObject.InitialVariable || object.holdsInput()) {
        continue;
      }
      byte[] bytes = shape.values().get(id).bytes();
      for (ScalarCell cell : ScalarCell.of(object)) {
        long value = random.nextLong() >> random.nextInt(40, 64);
        if (cell.type() instanceof CType.Floating) {
          value =
              cell.bitWidth() == 32
                  ? Float.floatToIntBits(value / 4f)
                  : Double.doubleToLongBits(value / 4.0);
        }
        if (random.nextBoolean()) {
          cell.put(bytes, cell.valueBits() >= 64 ? value : value & ((1L << cell.valueBits()) - 1));
        }
      }
      test = test.with(object, new ObjectValue(bytes, shape.values().get(id).pointers()));
    }
    return test;
  }
}
