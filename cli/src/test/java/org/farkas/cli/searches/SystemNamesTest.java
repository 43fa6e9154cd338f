package org.farkas.cli.searches;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.farkas.app.jvm.JavaSettings;
import org.farkas.base.DiagnosticException;
import org.farkas.cli.fixtures.JavaFixture;
import org.farkas.cli.strategy.StrategyArguments;
import org.farkas.evolve.fitness.Adaptation;
import org.farkas.evolve.fitness.EvolutionOptions;
import org.farkas.evolve.fitness.FitnessFunction;
import org.farkas.evolve.fitness.Hybrid;
import org.farkas.job.options.Options;
import org.farkas.job.options.PublishedSystem;
import org.farkas.job.options.RunOptions;
import org.farkas.job.options.Setting;
import org.farkas.job.options.Settings;
import org.farkas.testing.InTier;
import org.farkas.testing.Tier;
import org.junit.jupiter.api.Test;

class SystemNamesTest extends JavaFixture {
  private static Settings named(String name, Setting... more) {
    return new Settings(List.of(new Setting(Options.STRATEGY, name)))
        .overriddenBy(new Settings(List.of(more)));
  }

  @Test
  void theHelpListsTenSystemsWithTheirOptions() {
    assertThat(farkas("help", "strategies")).isZero();
    assertThat(said().lines().filter(line -> line.startsWith("    --strategy "))).hasSize(10);
    assertThat(said()).contains("egaf-stdg", "--strategy evolve --algorithm egaf --fitness rr");
  }

  @Test
  void eachNameIsAcceptedForItsLanguagesOnly() {
    for (PublishedSystem system : PublishedSystem.ALL) {
      String name = system.name();
      assertThat(accepts(() -> StrategyArguments.parse(named(name))))
          .as(name)
          .isEqualTo(system.forC());
      assertThat(accepts(() -> JavaSettings.options(named(name))))
          .as(name)
          .isEqualTo(system.forJava());
    }
  }

  private static boolean accepts(Runnable conversion) {
    try {
      conversion.run();
      return true;
    } catch (DiagnosticException e) {
      assertThat(e.diagnostic().toString()).contains("farkas help strategies");
      return false;
    }
  }

  @Test
  void theUsersOptionsTakePrecedence() {
    Settings settings = named("EGAF-STDG", new Setting(Options.FITNESS, "dc"));
    assertThat(settings.get(Options.FITNESS)).isEqualTo("dc");
    assertThat(settings.get(Options.ALGORITHM)).isEqualTo("egaf");
  }

  @Test
  void aNameChoosesStrategyAndCriterion() throws IOException {
    generate("int unit(int x) { return x > 3 ? 1 : 2; }", "--function=unit", "--strategy=ARC");
    assertThat(result("unit").get("strategy").asText()).isEqualTo("refine");
    assertThat(result("unit").get("criterion").asText()).isEqualTo("branch");
  }

  @Test
  void arcNeedsTheProverForInvariantsForAGrowingCounter() throws IOException {
    String unit =
        """
        int unit(unsigned n) {
          unsigned even = 0;
          for (unsigned i = 0; i < n; i++) even += 2;
          return even == 7 ? 1 : 0;
        }
        """;
    generate(unit, "--function=unit", "--strategy=arc", "--budget=30s");
    assertThat(notCovered(result("unit"))).containsExactly("even == 7 true infeasible");
    generate(unit, "--function=unit", "--strategy=arc", "--budget=3s", "--disable=invariants");
    assertThat(notCovered(result("unit"))).containsExactly("even == 7 true open");
  }

  @Test
  void csbProvesDeadBranchesAndCbFfLeavesItsRange() throws IOException {
    String unit = "int unit(int a) { return a == 90210 ? (a < 9 ? 1 : 2) : 3; }";
    generate(unit, "--function=unit", "--strategy=csb-stdg", "--budget=3s");
    assertThat(notCovered(result("unit"))).containsExactly("a < 9 true infeasible");
    generate(unit, "--function=unit", "--strategy=cb-ff", "--budget=2s");
    assertThat(notCovered(result("unit"))).containsExactly("a < 9 true open");
    generate(
        unit,
        "--function=unit",
        "--strategy=cb-ff",
        "--evaluations=3000",
        "--disable=seeding,deep-cooling");
    assertThat(notCovered(result("unit"))).contains("a == 90210 true open");
  }

  @Test
  void jtExpertSetsInheritedStateAndGetsNoCreditForStrengthening() throws IOException {
    java(
        "Base",
        "class Base { boolean on; void start() { set(); } private void set() { on = true; } }");
    Path file =
        java(
            "Lamp",
            "class Lamp extends Base { int f(String s) { return s == null ? 3 : on ? 5 : 8; } }");
    generateFor(file, "--strategy=jtexpert", "--disable=seeding", "--strengthen=on", "--budget=1s");
    assertThat(notCovered(result("Lamp"))).containsExactly("s == null true open");
  }

  @Test
  @InTier(Tier.ALL)
  void thePlainGeneticSearchNeedsTheSolverForEqualities() throws IOException {
    Path file =
        java(
            "Pin",
            "class Pin { static int f(int a, int b) { return a == 4711 && b == 815 ? 1 : 2; } }");
    assertThat(generateFor(file, "--strategy=csb-stdg", "--hybrid=none", "--budget=1s"))
        .isEqualTo(ZERO_WITH_GAPS);
    assertThat(generateAnew(file, "--strategy=csb-stdg", "--budget=1s")).isZero();
  }

  @Test
  void aNameStandsForThePublishedOptions() {
    Set<Adaptation> own = Set.of(Adaptation.EXTRA_STEPS, Adaptation.SEEDING);
    assertThat(RunOptions.evolution(named("csb-stdg")))
        .isEqualTo(
            new EvolutionOptions(
                Optional.empty(), Optional.empty(), Optional.of(Hybrid.BOTH), Set.of()));
    assertThat(RunOptions.evolution(named("cb-ff")))
        .isEqualTo(
            new EvolutionOptions(
                Optional.of("annealing"),
                Optional.of(FitnessFunction.DIFFICULTY_LEVEL),
                Optional.empty(),
                own));
    assertThat(RunOptions.evolution(named("egaf-stdg")))
        .isEqualTo(
            new EvolutionOptions(
                Optional.of("egaf"),
                Optional.of(FitnessFunction.ROYAL_ROAD),
                Optional.empty(),
                own));
  }
}
