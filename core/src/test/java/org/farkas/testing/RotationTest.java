package org.farkas.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.farkas.testing.Rotation.Shares;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.platform.engine.UniqueId;

/** Which tests and cases the gate runs with a seed. */
class RotationTest {
  private static final UniqueId METHOD = UniqueId.forEngine("junit-jupiter");

  /** Abstract, so that JUnit does not run it. */
  @SuppressWarnings("UnusedMethod") // found by reflection
  private abstract static class Examples {
    @ParameterizedTest
    @Sampled(every = 3)
    abstract void sampled();

    @ParameterizedTest
    @InTier(Tier.ALL)
    abstract void slowCases();

    @InTier(Tier.ALL)
    abstract void slow();

    @InTier(value = Tier.ALL, rotates = false)
    abstract void dependsOnLoad();

    abstract void plain();
  }

  @InTier(Tier.ALL)
  private interface SlowClass {}

  @InTier(value = Tier.ALL, rotates = false)
  private interface ClassThatDependsOnLoad {}

  private static Method method(String name) throws NoSuchMethodException {
    return Examples.class.getDeclaredMethod(name);
  }

  private static List<Rotation> cases(String name, int count) throws NoSuchMethodException {
    Method method = method(name);
    return IntStream.rangeClosed(1, count)
        .mapToObj(number -> METHOD.append("test-template-invocation", "#" + number))
        .map(id -> Rotation.of(Examples.class, method, id).orElseThrow())
        .toList();
  }

  /** Each seed runs an equal part, and successive seeds run each test once. */
  private static void assertRotates(List<Rotation> tests, int period) {
    List<List<Rotation>> parts =
        LongStream.range(4711, 4711 + period)
            .mapToObj(
                seed ->
                    tests.stream()
                        .filter(each -> RotationCondition.runs(each, Tier.GATE, false, seed))
                        .toList())
            .toList();
    assertThat(parts).allSatisfy(part -> assertThat(part).hasSize(tests.size() / period));
    assertThat(parts.stream().flatMap(List::stream)).containsExactlyInAnyOrderElementsOf(tests);
  }

  @Test
  void theCasesOfASampledTestRotate() throws Exception {
    assertRotates(cases("sampled", 9), 3);
  }

  @Test
  void theCasesOfASlowTestAreSpreadOverTheShares() throws Exception {
    int shares = Rotation.of(SlowClass.class).orElseThrow().period();
    assertRotates(cases("slowCases", 2 * shares), shares);
  }

  @Test
  void aSlowTestRotatesButNoPlainOneAndNoParentOfCases() throws Exception {
    assertThat(Rotation.of(Examples.class, method("slow"), METHOD)).isPresent();
    assertThat(Rotation.of(Examples.class, method("plain"), METHOD)).isEmpty();
    assertThat(Rotation.of(Examples.class, method("slowCases"), METHOD)).isEmpty();
    assertThat(Rotation.of(Examples.class)).isEmpty();
  }

  @Test
  void noSeedRunsATestThatDoesNotRotate() throws Exception {
    Rotation test = Rotation.of(Examples.class, method("dependsOnLoad"), METHOD).orElseThrow();
    assertThat(LongStream.range(0, 100)).noneMatch(test::runsWith);
  }

  @Test
  void noSeedRunsAClassThatDoesNotRotate() {
    Rotation test = Rotation.of(ClassThatDependsOnLoad.class).orElseThrow();
    assertThat(LongStream.range(0, 100)).noneMatch(test::runsWith);
    assertThat(RotationCondition.runs(test, Tier.ALL, false, 0)).isTrue();
  }

  @Test
  void theLastTierRunsEverythingAndANamedTestIsOnlySampled() throws Exception {
    assertThat(cases("sampled", 3))
        .allMatch(each -> RotationCondition.runs(each, Tier.ALL, false, 0))
        .filteredOn(each -> RotationCondition.runs(each, Tier.GATE, true, 0))
        .hasSize(1);
    assertThat(cases("slowCases", 3))
        .allMatch(each -> RotationCondition.runs(each, Tier.GATE, true, 0));
  }

  @Test
  void recordedTimesGiveSharesOfEqualTime(@TempDir Path folder) throws Exception {
    Path times =
        Files.writeString(
            folder.resolve("times"),
            """
            600.00 CLASS A
            200.00 ALL A#never -1
            60.00 ALL A#b[1] 0
            150.00 ALL A#a 0
            80.00 ALL A#b[2] 0
            20.00 GATE A#c[1] 0
            30.00 GATE A#c[2] 1
            20.00 GATE A#c[3] 0
            """);
    Path file = folder.resolve("shares");
    Process script =
        new ProcessBuilder("../scripts/test-times", "--write", times.toString(), file.toString())
            .redirectErrorStream(true)
            .start();

    assertThat(new String(script.getInputStream().readAllBytes(), UTF_8))
        .contains(
            "split this test: A#a (150 s)",
            "always run: 40 s",
            "slowest seed: 40 s",
            "longest of 2 shares: 150 s");
    assertThat(script.waitFor()).isZero();
    Shares shares = Shares.read(file);
    assertThat(List.of("A#a", "A#b[1]", "A#b[2]", "A#unmeasured"))
        .map(name -> shares.of(name, 4).remainder())
        .containsExactly(0, 1, 1, 0);
  }
}
