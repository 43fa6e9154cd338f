package org.farkas.cli.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.farkas.base.json.RecordJson;
import org.farkas.cli.CommandLineFixture;
import org.farkas.testing.Sampled;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * No target that a native run reaches in legal surroundings is infeasible. Farkas sees only the
 * units. {@code -Dfarkas.launcher=PATH} tests another build of Farkas.
 */
class SurroundingsOracleTest extends CommandLineFixture {
  private static final int PAIRS = 1_000;

  /** So many units share one file, because its compilation takes longer than their searches. */
  private static final int BATCH = 20;

  static IntStream batches() {
    return IntStream.range(0, PAIRS / BATCH);
  }

  @ParameterizedTest
  @MethodSource("batches")
  @Sampled(every = PAIRS / BATCH)
  void noReachableTargetIsInfeasible(int batch) throws Exception {
    List<UnitWithSurroundings> pairs =
        IntStream.range(batch * BATCH, (batch + 1) * BATCH)
            .mapToObj(UnitWithSurroundings::of)
            .toList();
    Path units = source(UnitWithSurroundings.PRELUDE + joined(pairs, UnitWithSurroundings::unit));
    Set<String> reached = reachedNatively(units, pairs);

    List<String> lines = Files.readAllLines(units);
    List<String> wrong = new ArrayList<>();
    int proofs = 0;
    int reachedConditionals = 0;
    for (JsonNode gap : gaps(units, pairs)) {
      int line = gap.get("line").asInt();
      String outcome = gap.get("outcome").asText();
      boolean reachable = reached.contains(line + " " + outcome);
      if (gap.get("verdict").asText().equals("infeasible")) {
        proofs++;
        if (reachable) {
          wrong.add(
              gap.get("function").asText() + ": " + lines.get(line - 1).strip() + " " + outcome);
        }
      } else if (reachable && gap.get("reason").asText().contains("dead only if")) {
        reachedConditionals++;
      }
    }
    System.out.printf(
        "surroundings %d: %d proofs, %d wrong, %d reached that are dead only in tests%n",
        batch, proofs, wrong.size(), reachedConditionals);

    assertThat(wrong).as("infeasible, but reached").isEmpty();
    assertThat(proofs).as("proofs").isPositive();
    assertThat(reachedConditionals).as("targets that only the surroundings reach").isPositive();
  }

  private JsonNode gaps(Path units, List<UnitWithSurroundings> pairs) throws Exception {
    List<String> command = new ArrayList<>(List.of("generate", units.toString()));
    command.addAll(List.of("--out", results().toString(), "--criterion=branch", "--format=none"));
    command.addAll(List.of("--strengthen=off", "--deterministic", "--budget=500ms", "--jobs=1"));
    command.add("--library=off");
    String launcher = System.getProperty("farkas.launcher", "");
    if (launcher.isEmpty()) {
      assertThat(farkas(command)).as(said()).isLessThan(2);
    } else {
      command.addFirst(launcher);
      run(command, 1);
    }
    JsonNode file = RecordJson.tree(results().resolve("project.json")).at("/files/0");
    assertThat(file.get("functions").findValuesAsText("name"))
        .containsAll(pairs.stream().map(UnitWithSurroundings::name).toList());
    return file.get("gaps");
  }

  private Set<String> reachedNatively(Path units, List<UnitWithSurroundings> pairs)
      throws Exception {
    Path build = Files.createDirectory(folder.resolve("native"));
    Path macros = Files.writeString(build.resolve("macros.h"), UnitWithSurroundings.NATIVE_MACROS);
    Path others =
        Files.writeString(
            build.resolve("surroundings.c"),
            UnitWithSurroundings.PRELUDE
                + UnitWithSurroundings.DRIVER
                + joined(pairs, UnitWithSurroundings::surroundings)
                + "static void run_all(void) { %s }\n"
                    .formatted(joined(pairs, each -> "run_" + each.name() + "(); ")));
    String program = build.resolve("program").toString();
    List<String> compile = new ArrayList<>(List.of("gcc", "-O0", "-include", macros.toString()));
    compile.addAll(List.of(units.toString(), others.toString(), "-o", program));
    run(compile, 0);
    return run(List.of(program), 0).lines().collect(Collectors.toSet());
  }

  private static String joined(
      List<UnitWithSurroundings> pairs, Function<UnitWithSurroundings, String> part) {
    return pairs.stream().map(part).collect(Collectors.joining());
  }

  private static String run(List<String> command, int highestExitCode) throws Exception {
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isLessThanOrEqualTo(highestExitCode);
    return output;
  }
}
