package org.farkas.crosscheck;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.farkas.cli.Main;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.farkas.testing.Tools;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The coverage that Farkas claims is the coverage that gcov and clang count; {@code
 * benchmarks/benchmark crosscheck} compares all examples and subjects.
 */
@InTier(Tier.GATE)
class CrossCheckTest {
  private static final List<String> FUNCTIONS = List.of("choices", "shapes", "macros", "ends");

  @TempDir static Path folder;

  private static final Map<String, UnitCheck> CHECKS = new LinkedHashMap<>();

  @BeforeAll
  static void generate() throws IOException {
    Tools.require(UnitCheck.hasGcov() || UnitCheck.hasClang(), "gcov or clang-19");
    Path resources = Path.of("src/test/resources/org/farkas/crosscheck");
    for (String name : List.of("conditions.h", "conditions.c")) {
      Files.copy(resources.resolve(name), folder.resolve(name));
    }
    for (String name : FUNCTIONS) {
      Shell.Finished finished = Shell.run(folder, command(name));
      assertThat(module(name).resolve("result.json")).as(finished.errors()).exists();
      CHECKS.put(name, check(name, module(name)));
    }
  }

  /** Each function has its own output folder, so that its known differences can be told apart. */
  private static List<String> command(String function) {
    return List.of(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "--enable-native-access=ALL-UNNAMED",
        "-Dorg.bytedeco.javacpp.nopointergc=true",
        "-XX:TieredStopAtLevel=1",
        "-cp",
        System.getProperty("java.class.path"),
        Main.class.getName(),
        "generate",
        folder.resolve("conditions.c").toString(),
        "--function=" + function,
        "--criterion=branch",
        "--deterministic",
        "--budget=10s",
        "--format=none",
        "--out=" + folder.resolve(function));
  }

  private static Path module(String function) {
    return folder.resolve(function).resolve("modules/conditions");
  }

  private static UnitCheck check(String name, Path module) throws IOException {
    return UnitCheck.of(name, module, Files.createTempDirectory(folder, "check"));
  }

  @Test
  void gcovCountsInEachTestWhatTheLedgerSays() {
    Tools.require(UnitCheck.hasGcov(), "gcc and gcov");
    for (UnitCheck check : CHECKS.values()) {
      assertThat(check.gcov().orElseThrow().agreements()).as(check.name()).isGreaterThan(7);
      assertThat(check.gcov().orElseThrow().differences()).as(check.name()).isEmpty();
      check.findings().ifPresent(each -> assertThat(each.differences()).isEmpty());
    }
    assertThat(CHECKS.get("ends").gcov().orElseThrow().explained())
        .containsOnlyKeys(Known.CUT_SHORT);
    assertThat(CHECKS.get("shapes").gcov().orElseThrow().explained())
        .containsOnlyKeys(Known.FOLDED, Known.BRANCHLESS);
  }

  @Test
  void clangCountsOverTheSuiteWhatTheLedgerSays() {
    Tools.require(UnitCheck.hasClang(), "clang-19 and llvm-19");
    for (UnitCheck check : CHECKS.values()) {
      assertThat(check.branches().orElseThrow().agreements()).as(check.name()).isGreaterThan(7);
      assertThat(check.branches().orElseThrow().differences()).as(check.name()).isEmpty();
      assertThat(check.pairs().orElseThrow().differences()).as(check.name()).isEmpty();
    }
    assertThat(CHECKS.get("shapes").pairs().orElseThrow().decisions()).isGreaterThan(10);
    assertThat(CHECKS.get("shapes").pairs().orElseThrow().explained())
        .containsOnlyKeys(Known.NESTED);
  }

  @Test
  void theLedgersPairsFollowFromItsRows() {
    CHECKS.values().forEach(check -> assertThat(check.inconsistent()).isEmpty());
  }

  @Test
  void aWrongRowIsNoticedByBoth() throws IOException {
    Tools.require(UnitCheck.hasGcov() && UnitCheck.hasClang(), "gcov and clang-19");
    UnitCheck wrong =
        falsified("macros", text -> text.replaceFirst("\"values\" ?: ?\"F\"", "\"values\":\"T\""));
    assertThat(wrong.gcov().orElseThrow().differences()).isNotEmpty();
    assertThat(wrong.branches().orElseThrow().differences()).isNotEmpty();
  }

  @Test
  void aRowThatNoTestShowsIsNoticedByMcdc() throws IOException {
    Tools.require(UnitCheck.hasClang(), "clang-19");
    UnitCheck wrong =
        falsified("macros", text -> text.replaceAll("\"values\" ?: ?\"TT\"", "\"values\":\"TF\""));
    assertThat(wrong.pairs().orElseThrow().differences()).isNotEmpty();
  }

  private UnitCheck falsified(String name, Function<String, String> change) throws IOException {
    // At this depth, the wrong result refers to the same suite.
    Path wrong = Files.createDirectories(folder.resolve(name).resolve("wrong/conditions"));
    String result = Files.readString(module(name).resolve("result.json"));
    String changed = change.apply(result);
    assertThat(changed).isNotEqualTo(result);
    Files.writeString(wrong.resolve("result.json"), changed);
    return check(name, wrong);
  }
}
