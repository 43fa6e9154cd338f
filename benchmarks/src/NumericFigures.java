import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.farkas.app.SourceRequest;
import org.farkas.app.c.ClangEngine;
import org.farkas.replay.store.StoredSuite;
import org.farkas.testcase.DistanceRunner;
import org.farkas.testcase.InputLayout;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.LayoutBuilder;
import org.farkas.testcase.NativeRunner;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.ShapeGuess;
import org.farkas.testcase.ShapeOptions;
import org.jspecify.annotations.NullMarked;

/** The figures of the search on C code, with the default strategy. */
@NullMarked
final class NumericFigures {
  private static final int BATCH = 2_000;

  private final Path root;
  private final Path scratch;

  NumericFigures(Path root) throws IOException {
    this.root = root;
    this.scratch = Files.createTempDirectory("farkas-numeric");
  }

  void cases(StringBuilder text) throws Exception {
    Results.header(text, "function | targets | covered | infeasible | open | seconds");
    for (String name :
        List.of(
            "libm_bands:square_band",
            "libm_bands:heading",
            "libm_bands:ntc",
            "libm_bands:dist",
            "libm_bands:clamp_sin",
            "many_fields:parse_record",
            "root:root_is")) {
      String[] parts = name.split(":", -1);
      Generated run = Generated.of(root, scratch, own(parts[0]), parts[1], List.of("--budget=5s"));
      Results.row(text, parts[1], run.verdicts(), run.seconds());
    }
    throughput(text);
  }

  private Path own(String name) {
    return root.resolve("benchmarks/numeric/" + name + ".c");
  }

  /** Runs {@code square_band} in batches and with one process each, for a second. */
  private void throughput(StringBuilder text) {
    try (ClangEngine engine =
            ClangEngine.open(
                new SourceRequest(own("libm_bands"), List.of(), Set.of(), false, false));
        NativeRunner single = engine.runner();
        DistanceRunner batches = single.distances().orElseThrow()) {
      InputLayout layout =
          LayoutBuilder.build(
              engine.source(),
              engine.source().function("square_band").orElseThrow(),
              Set.of(),
              ShapeOptions.DEFAULT,
              ShapeGuess.FIRST);
      InputVector base =
          new InputVector(
              layout, List.of(), List.of(ObjectValue.zero(Double.BYTES)), List.of(), List.of());
      DistanceRunner.Batch batch =
          new DistanceRunner.Batch(
              base,
              List.of(new DistanceRunner.Cell(0, 0, Double.BYTES)),
              List.of(
                  new DistanceRunner.OfCondition(engine.source().conditions().size() - 1, true)),
              Optional.empty(),
              false);
      List<long[]> candidates =
          IntStream.range(0, BATCH)
              .mapToObj(i -> new long[] {Double.doubleToLongBits(i / 7.0)})
              .toList();
      double batched = BATCH * perSecond(() -> batches.run(batch, candidates));
      double forked = perSecond(() -> single.run(base, 1_000));
      text.append(
          "%nBatches evaluate %,.0f candidates of `square_band` a second, %.0f times as many as one process for each.%n"
              .formatted(batched, batched / forked));
    }
  }

  private static double perSecond(Runnable work) {
    long start = System.nanoTime();
    int times = 0;
    for (; System.nanoTime() - start < 1e9; times++) {
      work.run();
    }
    return times * 1e9 / (System.nanoTime() - start);
  }

  /**
   * Runs the functions of {@code numeric.json}, whose repositories are in {@code
   * folder/owner/name}.
   */
  void publicCode(Path folder, StringBuilder text) throws Exception {
    Results.header(text, "function | targets | covered | infeasible | open | seconds");
    int all = 0;
    int open = 0;
    for (JsonNode unit :
        new ObjectMapper()
            .readTree(root.resolve("benchmarks/numeric.json").toFile())
            .required("units")) {
      Path file =
          folder
              .resolve(unit.required("repository").asText())
              .resolve(unit.required("path").asText());
      if (!StoredSuite.hashOf(file).equals(unit.required("sha256").asText())) {
        throw new IOException(file + " is not the version of the manifest");
      }
      String function = unit.required("function").asText();
      Generated run = Generated.of(root, scratch, file, function, List.of("--budget=10s"));
      Results.row(text, function, run.verdicts(), run.seconds());
      all += run.targets("total");
      open += run.targets("open");
    }
    text.append(
        "%n%d of %d MC/DC targets are decided: %.1f %%.%n"
            .formatted(all - open, all, 100.0 * (all - open) / all));
  }
}
